package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.product.Node;

/** farm.safe as it is delivered, with only its address changed, when a service stops. */
class StoppedServiceTest extends OnServers {
    StoppedServiceTest() {
        super(2, "farm");
    }

    @BeforeAll
    void configure() {
        for (Node node : nodes) {
            Services.install(node, "127.0.0.1", List.of(80), List.of());
            node.sh(
                            "sed -i 's/10.1.0.126/%s/' safekit/modules/farm/conf/userconfig.xml"
                                    .formatted(servers.virtualAddress()))
                    .orThrow();
            node.order("config");
        }
    }

    private void mosaicIsAnsweredBy(String... names) {
        Await.until(
                "the mosaic page is answered by " + List.of(names),
                PROGRESS,
                () -> servers.isAnsweredBy(Set.of(names), servers.virtualAddress(), 30));
    }

    @Test
    void status_reports_it_on_all_nodes_and_the_node_loses_its_share() {
        Node node2 = nodes.getLast();
        String problem = "the service service1 is not running on node2";
        servers.allServe();
        mosaicIsAnsweredBy("node1", "node2");

        node2.order("errd", "off");
        node2.sh("systemctl kill service1 && printf '#!/bin/false\\n' >commands/service1")
                .orThrow();
        assertThat(node1.safekit("status").out()).doesNotContain("All is well.");
        assertThat(node2.safekit("status").out()).contains(problem).doesNotContain("All is well.");
        Await.until(
                "node1 reports it",
                PROGRESS,
                () -> node1.safekit("status").out().contains(problem));

        node2.order("errd", "on");
        node2.logged("Service service1 not running", "Action restart called by errd");
        Await.until(
                "node2 keeps retrying",
                PROGRESS,
                () -> node1.safekit("status").out().contains("service1 keeps failing on node2"));
        node2.becomes("UP Ready");
        mosaicIsAnsweredBy("node1");
    }
}
