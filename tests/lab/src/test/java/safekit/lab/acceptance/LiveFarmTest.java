package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.product.Clusters;
import safekit.lab.product.Node;

/** `safekit cluster config` changes the cluster while a farm runs. */
class LiveFarmTest extends OnServers {
    private static final String SHARED = "farm membership: node1 node2 (group FarmProto_0)";
    private static final int FAILURE_LIMIT = 5;

    LiveFarmTest() {
        super(3, FarmModule.NAME);
    }

    @BeforeAll
    void configure() {
        // No node fails in these tests, so a stall of a second must not count as a failure.
        String longTimeouts = "<farm mlost_count=\"50\" slost_count=\"50\">";
        servers.configure(
                FarmModule.config(servers.virtualAddress()).replace("<farm>", longTimeouts),
                FarmModule.scripts());
    }

    private void awaitShares(String... expected) {
        Await.until(
                "the shares are " + List.of(expected),
                PROGRESS,
                () ->
                        nodes.subList(0, expected.length).stream()
                                .map(node -> node.resource("farm.FarmProto_0"))
                                .toList()
                                .equals(List.of(expected)));
    }

    @Test
    void node_is_added_to_a_running_farm() {
        servers.allStopped();
        List<Node> two = nodes.subList(0, 2);
        Clusters.apply(two, Clusters.of(servers.lab(), two));
        two.forEach(Node::start);
        two.forEach(node -> node.becomes("UP Ready"));
        awaitShares("50%", "50%");
        List<Long> processes = two.stream().map(Node::moduleProcess).toList();
        two.forEach(Node::mark);
        try (var clients = new FarmClients(servers)) {
            clients.awaitProgress();
            Clusters.apply(nodes, Clusters.of(servers.lab(), nodes));
            two.forEach(node -> node.loggedVerbosely(LiveClusterTest.IN_USE, SHARED));
            clients.awaitProgress();
            // A connection that begins at the moment of the change may break (docs/decisions/031).
            int broken = clients.failures().size();
            assertThat(broken).isLessThan(FAILURE_LIMIT);
            nodes.getLast().start().becomes("UP Ready");
            awaitShares("34%", "33%", "33%");
            clients.awaitProgress();
            assertThat(clients.failures()).hasSize(broken);
        }
        two.forEach(node -> node.neverLogged("Local state <state>"));
        assertThat(two.stream().map(Node::moduleProcess).toList()).isEqualTo(processes);
    }

    /** Such a node would receive no heartbeats, and compete with the others for all clients. */
    @Test
    void start_waits_while_the_node_name_resolves_to_loopback() {
        servers.allStopped();
        Node last = nodes.getLast();
        String cluster = Clusters.of(servers.lab(), nodes);
        String address = last.host().address(servers.lab().lans().getFirst());
        nodes.forEach(node -> node.sh("echo " + address + " web3 >> /etc/hosts").orThrow());
        Clusters.apply(nodes, cluster.replace('"' + address + '"', "\"web3\""));
        last.sh("cp /etc/hosts right && sed 's/.* web3/127.0.1.1 web3/' right > /etc/hosts")
                .orThrow();
        try {
            last.start()
                    .becomes("WAIT NotReady")
                    .logged(
                            "The start waits: node3 cannot be reached by node1: <why> is '127.0.1.1 web3'. <advice>")
                    .neverLogged("Script start_both<any>");
            last.sh("cat right > /etc/hosts").orThrow();
            last.becomes("UP Ready");
        } finally {
            servers.allStopped();
            Clusters.apply(nodes, cluster);
        }
    }

    @Test
    void every_node_reports_differing_rules() {
        servers.allStopped();
        Node other = nodes.getLast();
        other.sh("sed -i s/on_port/on_addr/ safekit/modules/farm/conf/userconfig.xml").orThrow();
        other.order("config");
        try {
            nodes.forEach(Node::start);
            for (Node node : nodes) {
                assertThat(node.message("The module farm has different <what>"))
                        .contains("rules", other.name());
            }
            Node first = nodes.getFirst();
            String line = first.message("The module farm has different <what>");
            assertThat(line).endsWith("run on node1: safekit -H node1,node2,node3 -E farm");
            servers.allStopped();
            first.safekit("-H", "node1,node2,node3", "-E", "farm").orThrow();
            other.sh("grep on_port safekit/modules/farm/conf/userconfig.xml").orThrow();
        } finally {
            servers.allStopped();
            configure();
        }
    }
}
