package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.product.Node;

/**
 * Several modules run on the same three servers: a farm on all of them, and mirrors on two each.
 */
class SeveralModulesTest extends OnServers {
    private List<Mirror> mirrors = List.of();

    SeveralModulesTest() {
        super(3, FarmModule.NAME);
    }

    @BeforeAll
    void configure() {
        SharedStandby.configure(servers);
        servers.configure(FarmModule.config(servers.virtualAddress()), FarmModule.scripts());
        Node node2 = nodes.get(1);
        Node node3 = nodes.get(2);
        mirrors =
                List.of(
                        new Mirror(2, node1, node3, SharedStandby.lan(node1)),
                        new Mirror(3, node2, node3, SharedStandby.lan(node2)),
                        new Mirror(4, node3, node1, SharedStandby.lan(node1)));
    }

    @BeforeEach
    void all_are_at_home() {
        servers.allServe();
        mirrors.forEach(Mirror::start);
        mirrors.forEach(Mirror::isAtHome);
    }

    /** A mirror that usually runs on one node, its home; the other node stands in. */
    private final class Mirror {
        private final Node home;
        private final Node other;
        private final String address;
        private final String directory;
        private int written;

        Mirror(int id, Node home, Node other, String lan) {
            String name = "mirror" + id;
            this.home = home.with(name);
            this.other = other.with(name);
            address = servers.lab().lans().getFirst().address(200 + id);
            directory = home.host().disk().resolve(name).toString();
            String text = userconfig(lan);
            for (Node node : List.of(this.home, this.other)) {
                node.safekit("module", "install", "-m", name, "-M", "" + id, "softerrd.safe")
                        .orThrow();
                node.sh("mkdir %s; rm safekit/modules/%s/bin/*".formatted(directory, name))
                        .orThrow();
                node.sh("echo '%s' >safekit/modules/%s/conf/userconfig.xml".formatted(text, name))
                        .orThrow();
                node.order("config");
            }
            this.home.prim().becomes("ALONE Ready");
            this.other.second().becomes("SECOND Ready");
        }

        private String userconfig(String lan) {
            long timeout = Await.patient(Duration.ofSeconds(3)).toMillis();
            return """
            <safe><service mode="mirror" defaultprim="%s">
            <heart pulse="200ms" timeout="%dms"><heartbeat name="%s"/></heart>
            <vip><interface_list><interface check="off"><real_interface>
            <virtual_addr addr="%s" where="one_side_alias" check="on"/>
            </real_interface></interface></interface_list></vip>
            <rfs><replicated dir="%s"/></rfs><user/></service></safe>
            """
                    .formatted(home.name(), timeout, lan, address, directory);
        }

        void start() {
            for (Node node : List.of(home, other)) {
                if (node.state().equals("STOP NotReady")) {
                    node.start();
                }
            }
        }

        /**
         * Checks that the mirror runs at home. When it was elsewhere, it comes back by itself with
         * what was written there.
         */
        void isAtHome() {
            home.becomes("PRIM Ready");
            other.becomes("SECOND Ready");
            written++;
            home.sh("echo %d >%s/file".formatted(written, directory)).orThrow();
            servesOn(home);
        }

        void isTakenOver() {
            other.becomes("ALONE Ready");
            servesOn(other);
        }

        private void servesOn(Node node) {
            assertThat(node.sh("ip -o address show to " + address).out()).isNotEmpty();
            assertThat(servers.lab().client().pings(address)).isTrue();
            assertThat(node.sh("cat " + directory + "/file").out()).isEqualTo(written + "\n");
        }
    }

    private void farmIsAnsweredBy(String... names) {
        Await.until(
                "the farm is " + List.of(names),
                PROGRESS,
                () -> servers.isAnsweredBy(Set.of(names), servers.virtualAddress(), 50));
    }

    /** Node3 also stands in for node1; see {@link #one_server_stands_in_for_all_others}. */
    @Test
    void of_two_servers_with_a_mirror_each_one_takes_both() {
        nodes.getLast().host().powerOff();
        mirrors.get(2).isTakenOver();
        mirrors.get(0).servesOn(mirrors.get(0).home);
        farmIsAnsweredBy("node1", "node2");
    }

    @Test
    void one_server_stands_in_for_all_others() {
        node1.host().powerOff();
        mirrors.get(0).isTakenOver();
        assertThat(mirrors.get(1).home.state()).isEqualTo("PRIM Ready");
        nodes.get(1).host().powerOff();
        mirrors.get(1).isTakenOver();
        mirrors.get(0).isTakenOver();
        farmIsAnsweredBy("node3");
    }
}
