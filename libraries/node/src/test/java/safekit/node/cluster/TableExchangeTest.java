package safekit.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.Test;
import safekit.core.config.module.service.Mode;
import safekit.core.ha.farm.MemberTable;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.TableCodec.Part;

/** Exchanges multi-part tables on a lossy network that is not fully connected. */
class TableExchangeTest {
    private static final long PULSE = 100_000_000;
    private static final List<String> NODES = List.of("node1", "node2", "node3", "node4");

    private final Random random = new Random(7);
    private final List<TableExchange> exchanges = new ArrayList<>();
    private final Queue<InFlight> wire = new ArrayDeque<>();
    private int lossPercent;
    private long now;

    private record InFlight(int from, int to, Part part) {}

    TableExchangeTest() {
        for (int node = 0; node < NODES.size(); node++) {
            exchanges.add(new TableExchange(NODES, node, 1000, new Sender(node)));
        }
    }

    /** The network is a chain: each node reaches only its neighbours. */
    private final class Sender implements TableExchange.Sender {
        private final int node;

        Sender(int node) {
            this.node = node;
        }

        @Override
        public void sendToAll(Part part) {
            sendTo(node - 1, part);
            sendTo(node + 1, part);
        }

        @Override
        public void sendTo(int to, Part part) {
            if (to >= 0 && to < NODES.size() && random.nextInt(100) >= lossPercent) {
                wire.add(new InFlight(node, to, part));
            }
        }

        @Override
        public long counter() {
            return 1 + now / PULSE;
        }
    }

    private void run(int pulses) throws Refused {
        for (int i = 0; i < pulses; i++) {
            now += PULSE;
            for (TableExchange exchange : exchanges) {
                exchange.onTick(0b1111, now, PULSE);
            }
            for (InFlight message = wire.poll(); message != null; message = wire.poll()) {
                boolean _ =
                        exchanges.get(message.to()).onMessage(message.from(), message.part(), now);
            }
        }
    }

    private static MemberTable table(int node, int modules) {
        String signature = "0123456789abcdef".repeat(4);
        var all = new ArrayList<MemberTable.Module>();
        for (int i = 1; i <= modules; i++) {
            all.add(new MemberTable.Module("module" + i, Mode.MIRROR, i, 98, signature));
        }
        var confinfo = new MemberTable.Confinfo(NODES.get(node), signature, 99, true);
        return MemberTable.of(confinfo, all, Map.of(), Map.of());
    }

    private void assertAllHave(int modules) {
        for (int self = 0; self < NODES.size(); self++) {
            for (int node = 0; node < NODES.size(); node++) {
                if (node != self) {
                    assertThat(exchanges.get(self).others())
                            .containsEntry(node, table(node, modules));
                }
            }
        }
    }

    @Test
    void every_node_eventually_has_all_tables() throws Refused {
        lossPercent = 50;
        for (int modules : new int[] {0, 90, 3}) {
            for (int node = 0; node < NODES.size(); node++) {
                exchanges.get(node).publish(table(node, modules), now);
            }
            run(600);
            assertAllHave(modules);
        }
    }

    @Test
    void malformed_table_is_refused_on_each_retransmission() throws Refused {
        exchanges.get(1).onTick(0b1111, now, PULSE);
        for (int time = 0; time < 2; time++) {
            var part = new Part(1, 0, 0, 1001, 0, 1, Bytes.copyOf(new byte[] {1, 2, 3}));
            assertThatThrownBy(() -> exchanges.get(1).onMessage(0, part, now))
                    .isInstanceOf(Refused.class);
        }
        exchanges.getFirst().publish(table(0, 1), now);
        exchanges.getFirst().publish(table(0, 2), now);
        run(1);
        assertThat(exchanges.get(1).others()).containsEntry(0, table(0, 2));
    }

    @Test
    void change_reaches_neighbours_immediately_and_a_dead_node_is_removed() throws Refused {
        exchanges.getFirst().publish(table(0, 1), now);
        run(3);
        exchanges.getFirst().publish(table(0, 2), now);
        run(1);
        assertThat(exchanges.get(1).others()).containsEntry(0, table(0, 2));
        exchanges.get(1).onTick(0b1110, now, PULSE);
        assertThat(exchanges.get(1).others()).isEmpty();
    }
}
