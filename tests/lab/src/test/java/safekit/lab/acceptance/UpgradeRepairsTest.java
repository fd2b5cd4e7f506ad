package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.product.Node;

/** {@code upgrade run} brings safer defaults to a set-up that looks like an earlier release's. */
class UpgradeRepairsTest extends OnServers {
    private static final String EARLIER_TEMPLATE =
            """
            cd safekit/modules/app &&
            sed -i 's/ async="none" stalltimeout="6s"//' conf/userconfig.xml conf/template.origin &&
            sed -i 's/<witness[^>]*>//' conf/userconfig.xml &&
            sed -i '1a # earlier' bin/stop_prim &&
            sed -i '/^bin.stop_prim:#!/a bin/stop_prim:# earlier' conf/template.origin
            """;
    private static final String EARLIER_NODE =
            "safekit/private/bin/firewallcfg open && rm var/firewall/open var/webservice/port-9010-on-demand";

    UpgradeRepairsTest() {
        super(2, "farm");
    }

    private static String rules(Node node) {
        return node.sh("iptables -S SAFEKIT | grep -e '-A SAFEKIT -p' | awk '{ print $8 }' | xargs")
                .orThrow()
                .out()
                .strip();
    }

    private void editScript(String command) {
        node1.sh("sed -i '%s' safekit/modules/app/bin/start_prim".formatted(command)).orThrow();
        node1.safekit("-H", "*", "-E", "app").orThrow();
    }

    private String plan() {
        return node1.safekit("upgrade", "plan", "-o", "json").orThrow().out();
    }

    @Test
    void what_interrupts_no_client_is_applied_and_the_rest_is_named() {
        nodes = nodes.stream().map(node -> node.with("app")).toList();
        node1 = nodes.getFirst();
        Node node2 = nodes.getLast();
        nodes.forEach(node -> Services.install(node, "127.0.0.1", List.of(80), List.of()));
        node1.sh("mkdir data").orThrow();
        String init =
                "init mirror.safe -m app --ip %s --services service1 --directory %s --yes"
                        .formatted(servers.virtualAddress(), node1.host().disk().resolve("data"));
        node1.safekit(init.split(" ")).orThrow();
        node1.sh(EARLIER_TEMPLATE).orThrow();
        editScript("1a # edited");
        assertThat(node1.sh("ss -Hltn 'sport = 9010'").orThrow().out())
                .contains("127.0.0.1")
                .hasLineCount(1);
        for (Node node : nodes) {
            node.sh(FirewallTest.REFUSE + " && " + JoinTest.ESTABLISHED + " && " + EARLIER_NODE)
                    .orThrow();
            node.endDaemon();
            node.boot();
        }
        node1.prim().becomes("ALONE Ready");
        node2.second().becomes("SECOND Ready");
        node1.becomes("PRIM Ready");
        assertThat(servers.isReady(node1)).isTrue();
        String process = node1.sh("cat /run/service1.pid").orThrow().out();

        assertThat(plan()).containsPattern("\"manual\":.*safekit module update -m app");
        editScript("/^# edited/d");
        assertThat(plan())
                .doesNotContain("safekit module update")
                .containsPattern("\"manual\":.*port-9010-open");
        assertThat(node1.safekit("upgrade", "run", "--yes").orThrow().err()).isEmpty();

        assertThat(plan()).contains("\"steps\":[]");
        assertThat(node1.sh("cat /run/service1.pid").out()).isEqualTo(process);
        assertThat(servers.isReady(node1)).isTrue();
        for (Node node : nodes) {
            assertThat(
                            node.sh(
                                            "cd safekit/private/modules/app && cat conf/safeconf.xml bin/stop_prim")
                                    .out())
                    .contains("async=\"none\"", "<witness")
                    .doesNotContain("# earlier");
            assertThat(rules(node)).isEqualTo("9010");
        }
        node1.swap();
        node2.becomes("PRIM Ready");
        node1.becomes("SECOND Ready");

        node2.sh("rm var/webservice/port-9010-open").orThrow();
        Await.until("port 9010 is closed", PROGRESS, () -> rules(node2).isEmpty());
        assertThat(node2.sh("ss -Hltn 'sport = 9010'").out()).contains("127.0.0.1");
        node2.sh(
                        "sed -i 's|</user>|<var name=\"HEALTH_PROBE\" value=\"yes\"/>&|' safekit/modules/app/conf/userconfig.xml")
                .orThrow();
        node2.safekit("-H", "*", "-E", "app").orThrow();
        Await.until("the probe answers again", PROGRESS, () -> servers.isReady(node2));
    }
}
