package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Outcome;
import safekit.lab.observe.Traces;

/** The life of a light module: scripts, error detection and local restart on one node. */
class LightTest extends OnServers {
    private static final String CALLS = "var/modules/light/calls";
    private static final String TELL = "#!/bin/sh\necho $(basename $0) $* >> $SAFEUSERVAR/calls\n";
    private static final String STOPPED = "Local state STOP NotReady";
    private static final String UP = "Local state UP Ready";
    private static final String CONFIG =
            """
            <safe><service mode="light" boot="on"><user nicestoptimeout="10s" forcestoptimeout="10s"/>
            <check><intf ident="cable"><to local_addr="ADDRESS"/></intf></check>
            <failover period="500ms" handle_time="1000ms"/></service></safe>
            """;

    /** How many characters of the scripts' record were read already. */
    private int seen;

    LightTest() {
        super(1, "light");
    }

    @BeforeAll
    void configure() {
        String address = node1.host().address(servers.lab().lans().getFirst());
        servers.configure(
                CONFIG.replace("ADDRESS", address),
                Map.of(
                        "transition", TELL,
                        "prestart", TELL,
                        "start_both", TELL,
                        "stop_both", TELL,
                        "poststop", TELL,
                        "update", TELL));
    }

    /** The scripts that ran since the last call; they may be writing to the record now. */
    private String calls() {
        String all = node1.sh("cat " + CALLS).out();
        String since = all.substring(Math.min(seen, all.length())); // A power-off may shorten it.
        seen = all.length();
        return since;
    }

    @Test
    void it_starts_restarts_and_stops_with_its_scripts() {
        servers.allStopped();
        calls();
        node1.start().becomes("UP Ready");
        node1.logged("Action start called by root", "Local state WAIT Transient", START_BOTH, UP);
        assertThat(calls())
                .isEqualTo(
                        """
                        transition STOP WAIT start
                        prestart start
                        transition WAIT UP start
                        start_both WAIT UP start
                        """);
        Outcome state = node1.attempt("state", "-lq");
        assertThat(state.out()).isEqualTo("UP\n");
        assertThat(state.exit()).isEqualTo(2);

        node1.order("restart");
        node1.order("waitstate", "UP");
        node1.logged("Action restart called by root", "Local state UP Transient", STOP_BOTH, UP);
        assertThat(calls())
                .isEqualTo(
                        """
                        stop_both UP UP restart
                        stop_both force UP UP restart
                        start_both UP UP restart
                        """);

        node1.stop();
        node1.order("waitstop");
        node1.logged("Action stop called by root", STOP_BOTH, STOPPED);
        assertThat(calls())
                .isEqualTo(
                        """
                        stop_both UP WAIT stop
                        transition UP WAIT stop
                        stop_both force WAIT STOP stop
                        poststop WAIT STOP stop
                        transition WAIT STOP stop
                        """);
        assertThat(node1.attempt("state", "-v").out())
                .contains("state.local")
                .doesNotContain("state.remote", "usersetting.failover");
    }

    @Test
    void commands_of_mirrors_are_refused() {
        servers.allStopped();
        for (String command : new String[] {"prim", "second"}) {
            assertThat(node1.attempt(command).err())
                    .isEqualTo("Error: " + command + " is for mirror modules only\n");
        }
        node1.start().becomes("UP Ready");
        assertThat(node1.attempt("swap").err()).contains("swap is for mirror modules only");
        assertThat(node1.attempt("start").err()).contains("the module is already started");
    }

    @Test
    void a_stopstart_starts_again_and_maxloop_ends_it() {
        servers.allUp();
        for (int detected = 1; detected <= 3; detected++) {
            node1.mark().order("stopstart", "-i", "checker");
            node1.logged(
                    "Action stopstart called by checker",
                    STOPPED,
                    "Action start called automatically",
                    UP);
        }
        node1.order("stopstart", "-i", "checker");
        node1.logged("Action stop called by maxloop", STOPPED).becomes("STOP NotReady");
    }

    @Test
    void a_lost_cable_makes_it_wait() {
        servers.allUp();
        node1.sh("ip link set eth0 down").orThrow();
        node1.becomes("WAIT NotReady")
                .logged(
                        "Resource intf.cable set to down by intfcheck",
                        "Action wait from failover rule interface_failure",
                        STOP_BOTH,
                        "Local state WAIT NotReady");
        node1.sh("ip link set eth0 up").orThrow();
        node1.becomes("UP Ready").logged("Local state WAIT NotReady", START_BOTH, UP);
        node1.loggedVerbosely("Action wakeup from failover rule Implicit_wakeup");
    }

    @Test
    void after_the_death_of_its_process_the_application_is_stopped_and_started_again() {
        servers.allUp();
        calls();
        long dead = node1.moduleProcess();
        node1.host().kill(dead);
        node1.logged("Action start called automatically", START_BOTH, UP).becomes("UP Ready");
        assertThat(node1.moduleProcess()).isNotEqualTo(dead);
        assertThat(calls())
                .startsWith(
                        """
                        stop_both force WAIT STOP stop
                        poststop WAIT STOP stop
                        transition WAIT STOP stop
                        transition STOP WAIT start
                        """);
    }

    @Test
    void a_forced_stop_leaves_nothing() {
        servers.allStopped();
        var before = Traces.of(node1.host());
        node1.script("start_both", "#!/bin/sh\nexec sleep 4321\n");
        node1.order("config");
        node1.start();
        Await.until(
                "the script runs", PROGRESS, () -> !node1.host().processes("sleep 4321").isEmpty());
        node1.order("forcestop").becomes("STOP NotReady");
        assertThat(Traces.of(node1.host()).since(before)).isEmpty();
        node1.script("start_both", TELL);
        node1.order("config");
    }

    @Test
    void a_configuration_is_applied_while_it_runs() {
        servers.allUp();
        calls();
        long process = node1.moduleProcess();
        node1.sh("sed -i 's/boot=\"on\"/boot=\"auto\"/' safekit/modules/light/conf/userconfig.xml")
                .orThrow();
        node1.order("config");
        Await.until("the update runs", PROGRESS, () -> calls().equals("update UP UP update\n"));
        for (String value : new String[] {"off", "on"}) {
            node1.order("checker", value);
            Await.until("it runs again", PROGRESS, () -> calls().equals("update UP UP update\n"));
        }
        assertThat(node1.moduleProcess()).isEqualTo(process);
        node1.neverLogged("Local state <state>");
    }

    @Test
    void scripts_that_run_cannot_be_taken_from_it() {
        servers.allUp();
        String file = "safekit/modules/light/conf/userconfig.xml";
        node1.sh("cp " + file + " kept && sed -i 's/<user[^>]*>//' " + file).orThrow();
        assertThat(node1.attempt("config").err())
                .contains("<user> is removed: no script could stop the application any more")
                .contains("safekit module apply -m light");
        node1.sh("mv kept " + file).orThrow();
        calls();
        node1.stop().becomes("STOP NotReady");
        assertThat(calls()).startsWith("stop_both UP WAIT stop\n");
    }

    @Test
    void it_starts_at_boot() {
        servers.allUp();
        node1.host().powerOff();
        node1.boot();
        node1.logged("Action start called at boot time", START_BOTH, UP).becomes("UP Ready");
    }
}
