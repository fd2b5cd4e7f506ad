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
import safekit.core.protocol.wire.PinnedConnectionCodec.Said;

/** Three nodes exchange connections on a network that loses a fifth of the messages. */
@Tag("extended")
class PinnedConnectionExchangeTest {
    private static final int MANY = 10_000;
    private static final int PATIENCE = 20;
    private static final IpAddress SHARED = new IpAddress(32, 0, 0x0a4d0064L);

    /** A message on its way. */
    private record Letter(int from, int to, Said said) {}

    private final Random random = new Random(7);
    private final Queue<Letter> wire = new ArrayDeque<>();
    private final List<PinnedConnectionExchange> nodes = new ArrayList<>();
    private final List<List<PinnedConnection>> heard = new ArrayList<>();

    private void node(int self) {
        heard.add(List.of());
        nodes.add(
                new PinnedConnectionExchange(
                        (to, said) -> {
                            if (random.nextInt(5) > 0) {
                                wire.add(new Letter(self, to, said));
                            }
                        },
                        PATIENCE));
    }

    private static List<PinnedConnection> connections(int node, int count) {
        return IntStream.range(0, count)
                .mapToObj(
                        i ->
                                new PinnedConnection(
                                        SHARED, 80, new IpAddress(32, 0, i), 1024 + node, node))
                .toList();
    }

    private void deliver() throws Refused {
        for (Letter each = wire.poll(); each != null; each = wire.poll()) {
            nodes.get(each.to()).heard(each.from(), each.said());
        }
    }

    @Test
    void everybody_learns_what_all_others_keep() throws Refused {
        List<List<PinnedConnection>> own =
                List.of(connections(0, MANY), connections(1, 0), connections(2, MANY / 3));
        for (int node = 0; node < 3; node++) {
            int self = node;
            node(self);
            nodes.get(node).begin(5, own.get(node), all -> heard.set(self, all));
        }
        for (int turn = 0; turn < 1000 && heard.contains(List.<PinnedConnection>of()); turn++) {
            nodes.get(0).turn(List.of(1, 2));
            nodes.get(1).turn(List.of(0, 2));
            nodes.get(2).turn(List.of(0, 1));
            deliver();
        }
        assertThat(heard.get(0)).isEqualTo(own.get(2));
        assertThat(heard.get(1)).hasSize(MANY + MANY / 3).containsAll(own.get(2));
        assertThat(heard.get(2)).isEqualTo(own.get(0));
    }

    @Test
    void who_dies_meanwhile_is_not_waited_for() throws Refused {
        node(0);
        nodes.getFirst().begin(5, List.of(), all -> heard.set(0, List.copyOf(connections(0, 1))));
        nodes.getFirst().turn(List.of(1));
        assertThat(heard.getFirst()).isEmpty();
        nodes.getFirst().turn(List.of());
        assertThat(heard.getFirst()).isNotEmpty();
    }

    @Test
    void who_lives_but_is_heard_by_others_only_is_not_waited_for_longer_than_that() throws Refused {
        node(0);
        node(1);
        node(2); // This node sends nothing.
        nodes.getFirst().begin(5, List.of(), all -> heard.set(0, all));
        nodes.get(1).begin(5, connections(1, MANY), _ -> {});
        for (int turn = 0; heard.getFirst().isEmpty(); turn++) {
            assertThat(turn).isLessThan(200);
            nodes.getFirst().turn(List.of(1, 2));
            deliver();
        }
        assertThat(heard.getFirst()).isEqualTo(connections(1, MANY));
    }
}
