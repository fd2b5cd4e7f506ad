package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.product.Clusters;
import safekit.lab.product.Node;

/** The nodes talk over a network of their own, while clients are on another one. */
class PublicNetworkTest extends OnServers {
    private static final String CONFIG =
            """
            <safe><service mode="mirror">%s<heartbeat name="private"/></heart>
            <vip><interface_list><interface check="on"><real_interface>
            <virtual_addr addr="%s" where="one_side_alias" check="on"/>
            </real_interface></interface></interface_list></vip>
            <user/></service></safe>
            """;

    private Node node2;

    PublicNetworkTest() {
        super(2, "public", "default", "private");
    }

    @BeforeAll
    void configure() {
        node2 = nodes.getLast();
        String all = Clusters.of(servers.lab(), nodes);
        Clusters.apply(nodes, all.replaceFirst("(?s) <lan name=\"default\">.*?</lan>\n", ""));
        servers.configure(CONFIG.formatted(SOON, servers.virtualAddress()), Map.of());
    }

    private void paired() {
        for (Node node : List.of(node1, node2)) {
            node.boot();
            node.attempt("stop");
            node.becomes("STOP NotReady");
        }
        node1.prim().becomes("ALONE Ready");
        node2.second().becomes("SECOND Ready");
        node1.becomes("PRIM Ready");
    }

    /**
     * A dead primary's network cards may go on answering for the address, and nobody removes it
     * there.
     */
    @Test
    void the_address_of_a_dead_primary_is_taken() {
        paired();
        Await.until(
                "node2 knows the cards of node1",
                PROGRESS,
                () -> node2.sh("test -s var/modules/public/peer.hardware").succeeded());
        long process = node1.moduleProcess();
        node1.killDaemon();
        node1.host().kill(process);
        node2.becomes("ALONE Ready");
        String present = "ip -o address show to " + servers.virtualAddress();
        assertThat(node2.sh(present).out()).isNotEmpty();
        assertThat(node1.sh(present).out()).as("still there").isNotEmpty();
    }

    @Test
    void a_module_that_is_configured_beside_another_watches_the_address_of_its_node() {
        paired();
        Node other = node1.with("other");
        other.safekit("module", "install", "-m", "other", "farm.safe").orThrow();
        String address = servers.lab().lans().getFirst().address(201);
        String file = "safekit/modules/other/conf/userconfig.xml";
        other.sh(
                        "rm safekit/modules/other/bin/*; echo '%s' >%s"
                                .formatted(CONFIG.formatted(SOON, address), file))
                .orThrow();
        other.order("config");
        String own = node1.host().address(servers.lab().lans().getFirst());
        assertThat(other.sh("cat safekit/private/modules/other/conf/safeconf.xml").out())
                .contains("local_addr=\"" + own + "\"");
    }
}
