package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Cut;
import safekit.lab.product.Node;
import safekit.lab.product.Servers;

/** {@code cluster join} finds the networks, and the set-up opens an active firewall by itself. */
@Tag("lab")
class JoinTest {
    static final String ESTABLISHED =
            "iptables -A INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT";

    private static String join(Node member, Node invited) {
        String shown = invited.safekit("cluster", "invite").orThrow().out();
        String line =
                shown.lines().filter(each -> each.contains(" 10.77.0.")).findFirst().orElseThrow();
        return member.safekit(line.strip().split(" ", 2)[1].split(" ")).orThrow().out();
    }

    private static String rules(Node node) {
        return node.sh("iptables -S").orThrow().out();
    }

    @Test
    void servers_behind_firewalls_are_set_up_without_a_firewall_command() {
        try (Servers servers = Servers.installed(3, "app", (_, _) -> {}, "default", "b", "c")) {
            Node node1 = servers.nodes().get(0);
            Node node2 = servers.nodes().get(1);
            Node node3 = servers.nodes().get(2);
            for (Node node : List.of(node1, node2)) {
                node.sh(FirewallTest.REFUSE + " && " + ESTABLISHED).orThrow();
            }
            servers.lab().cut(Cut.oneWay("node1", "node2").on("b"));
            node3.sh("ip address flush dev eth2").orThrow();

            assertThat(node2.safekit("cluster", "invite", "-t", "3").orThrow().err())
                    .contains("Opened 4800/tcp in iptables for all addresses while the code is");
            Await.until(
                    "the expired invitation's port is closed",
                    OnServers.PROGRESS,
                    () -> !rules(node2).contains("SAFEKIT"));

            assertThat(join(node1, node2))
                    .contains("Opened 4800/tcp, 4800/udp, 9010/tcp in iptables for the cluster's")
                    .contains("node2 has the address 10.77.2.2 in the lan lan2")
                    .doesNotContain("10.77.1.")
                    .endsWith("node2 is in the cluster\n");
            assertThat(rules(node2)).doesNotContain("-A SAFEKIT -p");

            Services.install(node1, "127.0.0.1", List.of(80), List.of());
            Services.install(node2, "127.0.0.1", List.of(80), List.of());
            node1.sh("mkdir data").orThrow();
            String init =
                    "init mirror.safe -m app --ip %s --services service1 --directory %s --source node1 --start --yes"
                            .formatted(
                                    servers.virtualAddress(), node1.host().disk().resolve("data"));
            assertThat(node1.safekit(init.split(" ")).orThrow().out())
                    .contains("Opened 8888/udp, 5600/tcp in iptables for the cluster's nodes");
            node1.becomes("PRIM Ready");
            node2.becomes("SECOND Ready");

            assertThat(join(node1, node3))
                    .contains("node3 is not reachable in the lan lan2", "node3 is in the cluster");
            assertThat(rules(node2)).contains("-s 10.77.0.3/32 -p udp -m udp --dport 4800 ");
            assertThat(rules(node3)).doesNotContain("SAFEKIT");

            assertThat(node1.safekit("webservercfg", "-passwd", "a long password").orThrow().out())
                    .contains("Opened 9453/tcp in iptables for all addresses");
            Await.until(
                    "node2 has opened the web service's port",
                    OnServers.PROGRESS,
                    () -> rules(node2).contains("-A SAFEKIT -p tcp -m tcp --dport 9453 "));
        }
    }
}
