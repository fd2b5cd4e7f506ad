package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Failover rules in userconfig.xml, in both languages, take effect on a running module. */
class FailoverRulesTest extends OnServers {
    private static final String UP = "Local state UP Ready";
    private static final String CONFIG =
            """
            <safe><service mode="light" maxloop="100"><user nicestoptimeout="10s" forcestoptimeout="10s"/>
            <failover period="500ms" handle_time="1000ms"><![CDATA[--Lua Rules
            Rules = Rules + { x_down=if_then("custom.x","down",Action.restart) }
            ]]><![CDATA[ y_down: if( custom.y == down && custom.x == up )then stopstart(); ]]>
            </failover></service></safe>
            """;

    FailoverRulesTest() {
        super(1, "light");
    }

    @BeforeAll
    void configure() {
        servers.configure(CONFIG, FarmModule.scripts());
    }

    @Test
    void a_resource_that_is_set_down_leads_to_the_action() {
        servers.allUp();
        node1.order("set", "-r", "custom.x", "-v", "down", "-i", "probe");
        node1.logged(
                "Resource custom.x set to down by probe",
                "Action restart from failover rule x_down",
                STOP_BOTH,
                START_BOTH,
                UP);
        node1.mark().order("set", "-r", "custom.x", "-v", "up");
        node1.order("set", "-r", "custom.y", "-v", "down");
        node1.logged(
                "Action stopstart from failover rule y_down",
                STOP_BOTH,
                "Action start called automatically",
                START_BOTH,
                UP);
        node1.order("set", "-r", "custom.y", "-v", "up");
    }

    @Test
    void what_would_happen_is_told_without_doing_it() {
        String[] question = {"whatif", "--set", "custom.x=down"};
        String action = "After 1 s: Action restart from failover rule x_down.";
        servers.allUp();
        assertThat(node1.attempt(question).out()).startsWith(action);
        assertThat(node1.attempt("whatif", "--set", "custom.y=down").out())
                .contains("No failover rule acts.", "The rule y_down is not true");
        node1.neverLogged("Action restart from failover rule x_down");
        servers.allStopped();
        assertThat(node1.attempt(question).out())
                .startsWith("The module is stopped. If it were UP Ready")
                .contains(action);
        assertThat(node1.attempt("whatif", "--set", "custom.x").err())
                .contains("not an assignment");
    }

    @Test
    void a_rule_that_cannot_be_read_is_refused_with_its_place() {
        servers.allStopped();
        String file = "safekit/modules/light/conf/userconfig.xml";
        node1.sh(
                        "cp %1$s kept && sed -i 's/custom.y == down/custom.y == dwon/' %1$s"
                                .formatted(file))
                .orThrow();
        assertThat(node1.attempt("config").err())
                .contains("userconfig.xml:4:", "failover rules: found 'dwon'");
        node1.sh("mv kept " + file).orThrow();
        node1.order("config");
    }
}
