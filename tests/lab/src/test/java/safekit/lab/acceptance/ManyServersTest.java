package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Cut;
import safekit.lab.product.Node;

/** A farm of more servers; the property {@code farm.servers} sets how many, usually 3. */
class ManyServersTest extends OnServers {
    ManyServersTest() {
        super(Integer.getInteger("farm.servers", 3), FarmModule.NAME);
    }

    @BeforeAll
    void configure() {
        servers.configure(FarmModule.config(servers.virtualAddress()), FarmModule.scripts());
    }

    /** Waits until these nodes share the traffic, and all of them know it. */
    private void share(List<Node> members) {
        var numbers = members.stream().map(node -> node.name().substring("node".length()));
        var wanted = numbers.collect(Collectors.toCollection(TreeSet::new));
        for (Node node : members) {
            Await.until(
                    node.name() + " knows that " + wanted + " share the traffic",
                    PROGRESS,
                    () -> new TreeSet<>(Arrays.asList(owners(node).split(",", -1))).equals(wanted));
        }
    }

    @Test
    void starts_parts_merges_and_is_restarted_node_by_node_without_a_failed_connection() {
        servers.allUp();
        share(nodes);

        List<Node> some = nodes.subList(0, nodes.size() / 2);
        List<Node> others = nodes.subList(nodes.size() / 2, nodes.size());
        servers.lab()
                .cut(
                        some.stream()
                                .flatMap(one -> others.stream().map(two -> List.of(one, two)))
                                .flatMap(two ->
                                        Cut.between(two.getFirst().name(), two.getLast().name())
                                                .stream())
                                .toList());
        share(some);
        share(others);
        servers.lab().heal();
        share(nodes);
        assertThat(nodes.stream().map(OnServers::owners).distinct()).hasSize(1);

        try (var clients = new FarmClients(servers)) {
            for (Node node : nodes) {
                clients.awaitProgress();
                node.stop().becomes("STOP NotReady");
                clients.awaitProgress();
                node.start().becomes("UP Ready");
            }
            clients.awaitProgress();
            assertThat(clients.failures()).isEmpty();
        }
    }
}
