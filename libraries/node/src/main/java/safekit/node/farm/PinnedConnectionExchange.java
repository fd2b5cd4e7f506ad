package safekit.node.farm;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.balance.PinnedConnection;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.PinnedConnectionCodec;
import safekit.core.protocol.wire.PinnedConnectionCodec.Message;
import safekit.core.protocol.wire.PinnedConnectionCodec.Part;
import safekit.core.protocol.wire.PinnedConnectionCodec.Request;

/**
 * Collects the other nodes' pinned connections while buckets move. The receiver requests parts
 * until it has them all, which provides both retransmission and flow control. Not thread-safe.
 */
final class PinnedConnectionExchange {
    /** The maximum number of parts in flight from one node; they fit into a socket buffer. */
    private static final int WINDOW = 32;

    interface Sender {
        void sendTo(int node, Message message);
    }

    private final Sender sender;
    private final int timeoutTicks;
    private final Map<Integer, Transfer> transfers = new TreeMap<>();
    private List<Bytes> ownParts = List.of();
    private long view;
    private @Nullable Consumer<List<PinnedConnection>> onComplete;

    /**
     * @param timeoutTicks when to give up on a live node that is not directly reachable
     */
    PinnedConnectionExchange(Sender sender, int timeoutTicks) {
        this.sender = sender;
        this.timeoutTicks = timeoutTicks;
    }

    /** What one node has sent so far. */
    private static final class Transfer {
        private final List<PinnedConnection> connections = new ArrayList<>();
        private int next;
        private int requestedUpTo;
        private int parts = 1;
        private int idleTicks;

        boolean complete() {
            return next == parts;
        }
    }

    /**
     * Offers this node's connections for a view, and starts collecting those of the others.
     *
     * @param done receives them once every live node has answered or timed out
     */
    void begin(
            long newView,
            List<PinnedConnection> connections,
            Consumer<List<PinnedConnection>> done) {
        offer(newView, connections);
        onComplete = done;
    }

    /** Sets the connections with which this node answers requests for a view. */
    void offer(long newView, List<PinnedConnection> connections) {
        view = newView;
        ownParts = PinnedConnectionCodec.parts(connections);
        transfers.clear();
        onComplete = null;
    }

    /** Repeats the outstanding requests to the other live nodes, or completes the collection. */
    void onTick(List<Integer> alive) {
        Consumer<List<PinnedConnection>> callback = onComplete;
        if (callback == null) {
            return;
        }
        transfers.keySet().retainAll(alive);
        boolean finished = true;
        for (int node : alive) {
            Transfer transfer = transfers.computeIfAbsent(node, _ -> new Transfer());
            if (!transfer.complete() && transfer.idleTicks < timeoutTicks) {
                transfer.idleTicks++;
                finished = false;
                request(node, transfer);
            }
        }
        if (finished) {
            onComplete = null;
            var connections = new ArrayList<PinnedConnection>();
            transfers.values().forEach(each -> connections.addAll(each.connections));
            callback.accept(connections);
        }
    }

    void onMessage(int node, Message message) throws Refused {
        if (message.view() != view) {
            return;
        }
        switch (message) {
            case Request request -> {
                int end =
                        Math.min(
                                ownParts.size(),
                                request.from() + Math.min(request.count(), WINDOW));
                for (int number = request.from(); number < end; number++) {
                    sender.sendTo(
                            node, new Part(view, number, ownParts.size(), ownParts.get(number)));
                }
            }
            case Part part -> onPart(node, part);
        }
    }

    /** Accepts parts only in order; after a loss, the rest are requested again. */
    private void onPart(int node, Part part) throws Refused {
        Transfer transfer = transfers.get(node);
        if (transfer == null || transfer.complete() || part.number() != transfer.next) {
            return;
        }
        transfer.connections.addAll(PinnedConnectionCodec.connections(part.content(), node));
        transfer.parts = part.parts();
        transfer.next++;
        transfer.idleTicks = 0;
        if (!transfer.complete() && transfer.next == transfer.requestedUpTo) {
            request(node, transfer);
        }
    }

    private void request(int node, Transfer transfer) {
        transfer.requestedUpTo = transfer.next + WINDOW;
        sender.sendTo(node, new Request(view, transfer.next, WINDOW));
    }
}
