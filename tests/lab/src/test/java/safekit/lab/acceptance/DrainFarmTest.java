package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.product.Node;

/** {@code safekit node drain} takes a node out of a farm until {@code resume}. */
class DrainFarmTest extends OnServers {
    DrainFarmTest() {
        super(2, FarmModule.NAME);
    }

    private void answeredBy(String... names) {
        Await.until(
                "clients are answered by " + Set.of(names),
                PROGRESS,
                () -> servers.isAnsweredBy(Set.of(names), servers.virtualAddress(), 20));
    }

    @Test
    void a_drained_node_gets_no_clients_even_after_a_reboot() {
        Node node2 = nodes.getLast();
        servers.configure(FarmModule.config(servers.virtualAddress()), FarmModule.scripts());
        servers.allUp();
        node1.safekit("node", "drain").orThrow();
        answeredBy("node2");
        assertThat(node2.safekit("node", "drain").err()).contains("no other node serves the farm");

        node1.host().powerOff();
        node1.boot();
        assertThat(node1.safekit("node", "resume").orThrow().out())
                .contains("started on this node");
        node1.neverLogged("Action start called at boot time");
        answeredBy("node1", "node2");
    }
}
