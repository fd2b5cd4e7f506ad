package safekit.node.cluster;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.farm.MemberTable;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.TableCodec;
import safekit.core.protocol.wire.TableCodec.Part;

/**
 * Exchanges the nodes' module tables. Each node sends its table to all others on every change and
 * once a second. Each message also lists the tables that its sender lacks, so that other nodes can
 * relay those of a node that is not directly reachable. Not thread-safe.
 */
final class TableExchange {
    private static final long RESEND_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A table that has not been confirmed for this long may be outdated. */
    private static final long STALE_NANOS = 3 * RESEND_NANOS;

    interface Sender {
        void sendToAll(Part part);

        void sendTo(int node, Part part);

        /** This node's heartbeat counter, by which receivers detect replayed parts. */
        long counter();
    }

    private final List<String> nodes;
    private final int self;
    private final Sender sender;
    private final Map<Integer, TableState> states = new TreeMap<>();
    private long version;
    private long alive;
    private long sendAt;

    /**
     * @param incarnation the initial table version, so that versions increase across restarts
     */
    TableExchange(List<String> nodes, int self, long incarnation, Sender sender) {
        this.nodes = nodes;
        this.self = self;
        this.sender = sender;
        version = incarnation;
    }

    /** The newest table of one node, with the parts of it that have arrived. */
    private static final class TableState {
        private final long version;
        private final @Nullable Bytes[] parts;
        private @Nullable MemberTable table;
        private long confirmedAt;

        TableState(long version, int parts, @Nullable MemberTable before, long now) {
            this.version = version;
            this.parts = new Bytes[parts];
            table = before;
            confirmedAt = now;
        }

        boolean complete() {
            return !Arrays.asList(parts).contains(null);
        }
    }

    void publish(MemberTable own, long now) {
        List<Bytes> parts = TableCodec.split(own);
        var state = new TableState(++version, parts.size(), own, now);
        Arrays.setAll(state.parts, parts::get);
        states.put(self, state);
        sendAt = now;
    }

    /** Discards the tables of dead nodes, and sends this node's table when it is due. */
    void onTick(long liveNodes, long now, long pulseNanos) {
        for (int node = 0; node < nodes.size(); node++) {
            boolean isAlive = ((liveNodes >>> node) & 1) != 0;
            if (!isAlive && node != self) {
                states.remove(node);
            } else if (((alive >>> node) & 1) == 0 && node != self) {
                states.put(node, new TableState(0, 1, null, now));
                // A newly seen node accepts our messages only after our next pulse.
                sendAt = Math.min(sendAt, now + pulseNanos);
            }
        }
        alive = liveNodes;
        if (now - sendAt >= 0) {
            sendAt = now + RESEND_NANOS;
            parts(self, wanted(now)).forEach(sender::sendToAll);
        }
    }

    private long wanted(long now) {
        long wanted = 0;
        for (Map.Entry<Integer, TableState> each : states.entrySet()) {
            boolean stale = now - each.getValue().confirmedAt >= STALE_NANOS;
            wanted |= stale && each.getKey() != self ? 1L << each.getKey() : 0;
        }
        return wanted;
    }

    private List<Part> parts(int about, long wanted) {
        TableState state = states.get(about);
        var result = new ArrayList<Part>();
        if (state != null && state.complete()) {
            for (int number = 0; number < state.parts.length; number++) {
                Bytes content = state.parts[number];
                if (content != null) {
                    result.add(
                            new Part(
                                    sender.counter(),
                                    wanted,
                                    about,
                                    state.version,
                                    number,
                                    state.parts.length,
                                    content));
                }
            }
        }
        return result;
    }

    /** Handles a part from a live node. Returns true if it completes a new table. */
    boolean onMessage(int from, Part part, long now) throws Refused {
        for (int about = 0; part.number() == 0 && about < nodes.size(); about++) {
            if (about != self && ((part.wanted() >>> about) & 1) != 0) {
                parts(about, 0).forEach(each -> sender.sendTo(from, each));
            }
        }
        int about = part.about();
        TableState state = states.get(about);
        if (about == self || state == null || part.version() < state.version) {
            return false;
        }
        if (part.version() > state.version) {
            state = new TableState(part.version(), part.parts(), state.table, now);
            states.put(about, state);
        }
        if (part.parts() != state.parts.length) {
            return false;
        }
        state.confirmedAt = now;
        if (state.complete()) {
            return false;
        }
        state.parts[part.number()] = part.content();
        if (!state.complete()) {
            return false;
        }
        var content = new ArrayList<Bytes>();
        Collections.addAll(content, state.parts);
        try {
            state.table = TableCodec.join(nodes.get(about), content);
        } catch (Refused refused) {
            // Discard the parts, so that each retransmission is refused too.
            Arrays.fill(state.parts, null);
            throw refused;
        }
        return true;
    }

    /** The tables received from the other live nodes, by node index. */
    Map<Integer, MemberTable> others() {
        var tables = new TreeMap<Integer, MemberTable>();
        states.forEach((node, state) -> {
            if (node != self && state.table != null) {
                tables.put(node, state.table);
            }
        });
        return tables;
    }
}
