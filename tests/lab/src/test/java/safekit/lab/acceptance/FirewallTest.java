package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.product.Node;

/**
 * The product opens its ports itself on hosts whose firewall refuses everything that nobody opened.
 */
class FirewallTest extends OnServers {
    static final String REFUSE =
            "iptables -F && iptables -X && iptables -A INPUT -i lo -j ACCEPT"
                    + " && iptables -P INPUT DROP";

    FirewallTest() {
        super(2, FarmModule.NAME);
    }

    @BeforeAll
    void refuse() {
        nodes.forEach(node -> node.sh(REFUSE).orThrow());
        servers.configure(FarmModule.config(servers.virtualAddress()), FarmModule.scripts());
    }

    private static void firewall(Node node, String deed) {
        node.sh(node.safe().resolve("private/bin/firewallcfg") + " " + deed).orThrow();
    }

    private static String rules(Node node) {
        return node.sh("iptables -S").orThrow().out();
    }

    @Test
    void servers_meet_once_their_ports_are_open() {
        servers.allStopped();
        for (Node node : nodes) {
            node.start().becomes("UP Ready");
            node.loggedVerbosely("farm membership: " + node.name() + " (group FarmProto_0)");
        }
        nodes.forEach(node -> firewall(node, "add"));
        for (Node node : nodes) {
            node.loggedVerbosely("farm membership: node1 node2 (group FarmProto_0)");
        }
        nodes.forEach(node -> firewall(node, "del"));
        assertThat(rules(node1)).doesNotContain("SAFEKIT");
    }

    @Test
    void the_ports_of_a_module_follow_its_configuration() {
        servers.allStopped();
        firewall(node1, "add");
        Await.until(
                "only the other node is admitted",
                PROGRESS,
                () -> rules(node1).contains("-s 10.77.0.2/32 -p udp -m udp --dport 4803 "));
        node1.order("deconfig");
        assertThat(rules(node1)).contains("--dport 4800 ").doesNotContain("--dport 4803 ");
        node1.order("config");
        assertThat(rules(node1)).contains("--dport 4803 ");
        node1.endDaemon();
        node1.sh(REFUSE).orThrow();
        node1.boot();
        Await.until("open again", PROGRESS, () -> rules(node1).contains("-A INPUT -j SAFEKIT"));
        node1.sh(
                        "printf '*filter\\n:INPUT DROP\\n-A INPUT -i lo -j ACCEPT\\nCOMMIT\\n' | iptables-restore")
                .orThrow();
        Await.until("open after a reload", PROGRESS, () -> rules(node1).contains("--dport 4803 "));
        firewall(node1, "del");
    }
}
