package safekit.node.farm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.core.config.IpAddress;
import safekit.core.ha.balance.PinnedConnection;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.PinnedConnectionCodec.Message;

/** Three nodes exchange connections on a network that loses a fifth of the messages. */
@Tag("extended")
class PinnedConnectionExchangeTest {
    private static final int MANY = 10_000;
    private static final int TIMEOUT_TICKS = 20;
    private static final IpAddress VIP = new IpAddress(32, 0, 0x0a4d0064L);

    private record InFlight(int from, int to, Message message) {}

    private final Random random = new Random(7);
    private final Queue<InFlight> wire = new ArrayDeque<>();
    private final List<PinnedConnectionExchange> nodes = new ArrayList<>();
    private final List<List<PinnedConnection>> collected = new ArrayList<>();

    private void node(int self) {
        collected.add(List.of());
        nodes.add(
                new PinnedConnectionExchange(
                        (to, message) -> {
                            if (random.nextInt(5) > 0) {
                                wire.add(new InFlight(self, to, message));
                            }
                        },
                        TIMEOUT_TICKS));
    }

    private static List<PinnedConnection> connections(int node, int count) {
        return IntStream.range(0, count)
                .mapToObj(i ->
                        new PinnedConnection(VIP, 80, new IpAddress(32, 0, i), 1024 + node, node))
                .toList();
    }

    private void deliver() throws Refused {
        for (InFlight each = wire.poll(); each != null; each = wire.poll()) {
            nodes.get(each.to()).onMessage(each.from(), each.message());
        }
    }

    @Test
    void every_node_collects_the_connections_of_all_others() throws Refused {
        List<List<PinnedConnection>> own =
                List.of(connections(0, MANY), connections(1, 0), connections(2, MANY / 3));
        for (int node = 0; node < 3; node++) {
            int self = node;
            node(self);
            nodes.get(node).begin(5, own.get(node), all -> collected.set(self, all));
        }
        for (int tick = 0; tick < 1000 && collected.contains(List.<PinnedConnection>of()); tick++) {
            nodes.get(0).onTick(List.of(1, 2));
            nodes.get(1).onTick(List.of(0, 2));
            nodes.get(2).onTick(List.of(0, 1));
            deliver();
        }
        assertThat(collected.get(0)).isEqualTo(own.get(2));
        assertThat(collected.get(1)).hasSize(MANY + MANY / 3).containsAll(own.get(2));
        assertThat(collected.get(2)).isEqualTo(own.get(0));
    }

    @Test
    void collection_does_not_wait_for_a_dead_node() throws Refused {
        node(0);
        nodes.getFirst()
                .begin(5, List.of(), all -> collected.set(0, List.copyOf(connections(0, 1))));
        nodes.getFirst().onTick(List.of(1));
        assertThat(collected.getFirst()).isEmpty();
        nodes.getFirst().onTick(List.of());
        assertThat(collected.getFirst()).isNotEmpty();
    }

    @Test
    void collection_times_out_for_an_indirectly_reachable_node() throws Refused {
        node(0);
        node(1);
        node(2); // This node sends nothing.
        nodes.getFirst().begin(5, List.of(), all -> collected.set(0, all));
        nodes.get(1).begin(5, connections(1, MANY), _ -> {});
        for (int tick = 0; collected.getFirst().isEmpty(); tick++) {
            assertThat(tick).isLessThan(200);
            nodes.getFirst().onTick(List.of(1, 2));
            deliver();
        }
        assertThat(collected.getFirst()).isEqualTo(connections(1, MANY));
    }
}
