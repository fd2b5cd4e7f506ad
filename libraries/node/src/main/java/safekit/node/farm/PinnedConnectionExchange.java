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
import safekit.core.protocol.wire.PinnedConnectionCodec.Ask;
import safekit.core.protocol.wire.PinnedConnectionCodec.Part;
import safekit.core.protocol.wire.PinnedConnectionCodec.Said;

/**
 * Collects from the other nodes which connections they keep while buckets move. This node asks for
 * the parts until it has them all, so nothing is lost and no node is flooded. Not thread-safe.
 */
final class PinnedConnectionExchange {
    /**
     * So many parts may be on their way from one node, because they fit into the receive buffer of
     * a socket.
     */
    private static final int WINDOW = 32;

    /** Sends a message to a node. */
    interface Sender {
        void sendTo(int node, Said message);
    }

    private final Sender sender;
    private final int timeoutTurns;
    private final Map<Integer, Gathered> others = new TreeMap<>();
    private List<Bytes> own = List.of();
    private long view;
    private @Nullable Consumer<List<PinnedConnection>> whenAll;

    /**
     * Asks nobody before {@link #begin}.
     *
     * @param timeoutTurns after so many turns without an answer a node is not waited for; it lives,
     *     but only others hear it
     */
    PinnedConnectionExchange(Sender sender, int timeoutTurns) {
        this.sender = sender;
        this.timeoutTurns = timeoutTurns;
    }

    /** What one node has sent so far. */
    private static final class Gathered {
        private final List<PinnedConnection> connections = new ArrayList<>();
        private int next;
        private int askedTo;
        private int parts = 1;
        private int silent;

        boolean complete() {
            return next == parts;
        }
    }

    /**
     * Begins to ask the other nodes which connections they keep in this view.
     *
     * @param connections those that this node keeps
     * @param done receives the connections of the others when all living nodes that are heard have
     *     sent them
     */
    void begin(
            long newView,
            List<PinnedConnection> connections,
            Consumer<List<PinnedConnection>> done) {
        offer(newView, connections);
        whenAll = done;
    }

    /** Sets what this node keeps in this view, for nodes that ask. It asks nobody itself. */
    void offer(long newView, List<PinnedConnection> connections) {
        view = newView;
        own = PinnedConnectionCodec.parts(connections);
        others.clear();
        whenAll = null;
    }

    /**
     * Asks silent nodes again.
     *
     * @param alive the other living nodes
     */
    void turn(List<Integer> alive) {
        Consumer<List<PinnedConnection>> waiting = whenAll;
        if (waiting == null) {
            return;
        }
        others.keySet().retainAll(alive);
        boolean all = true;
        for (int node : alive) {
            Gathered gathered = others.computeIfAbsent(node, _ -> new Gathered());
            if (!gathered.complete() && gathered.silent < timeoutTurns) {
                gathered.silent++;
                all = false;
                ask(node, gathered);
            }
        }
        if (all) {
            whenAll = null;
            var connections = new ArrayList<PinnedConnection>();
            others.values().forEach(each -> connections.addAll(each.connections));
            waiting.accept(connections);
        }
    }

    /** Takes a question or an answer. */
    void heard(int node, Said message) throws Refused {
        if (message.view() != view) {
            return;
        }
        switch (message) {
            case Ask ask -> {
                int end = Math.min(own.size(), ask.from() + Math.min(ask.count(), WINDOW));
                for (int number = ask.from(); number < end; number++) {
                    sender.sendTo(node, new Part(view, number, own.size(), own.get(number)));
                }
            }
            case Part part -> heard(node, part);
        }
    }

    /**
     * Takes a part of an answer. Parts must come in their order; after a lost one they are asked
     * for again.
     */
    private void heard(int node, Part part) throws Refused {
        Gathered gathered = others.get(node);
        if (gathered == null || gathered.complete() || part.number() != gathered.next) {
            return;
        }
        gathered.connections.addAll(PinnedConnectionCodec.connections(part.content(), node));
        gathered.parts = part.parts();
        gathered.next++;
        gathered.silent = 0;
        if (!gathered.complete() && gathered.next == gathered.askedTo) {
            ask(node, gathered);
        }
    }

    private void ask(int node, Gathered gathered) {
        gathered.askedTo = gathered.next + WINDOW;
        sender.sendTo(node, new Ask(view, gathered.next, WINDOW));
    }
}
