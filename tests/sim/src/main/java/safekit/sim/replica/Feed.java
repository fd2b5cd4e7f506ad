package safekit.sim.replica;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.Extents;
import safekit.core.replication.LogRecord;
import safekit.core.replication.replica.CatchUp;
import safekit.core.replication.replica.FeedKind;
import safekit.core.replication.replica.ReplicaLog;

/** A primary's session with the store. Anything can happen between two of its steps. */
final class Feed {
    private enum Step {
        ATTACH,
        PLAN,
        COPY,
        ANNOUNCE,
        REQUEST,
        AWAIT_STORED,
        CONFIRM
    }

    private final Node node;
    private final Store store;
    private final Set<Rule> rules;
    private final Store.Connection connection = new Store.Connection();
    private final Queue<Integer> toCopy = new ArrayDeque<>();
    private final CatchUp catchUp;
    private Step next = Step.ATTACH;
    private Node.@Nullable PairStream announcedIn;
    private long awaitedChange;
    private long point;
    private long stored;
    private long requests;

    Feed(Node node, Store store, Set<Rule> rules) {
        this.node = node;
        this.store = store;
        this.rules = rules;
        catchUp = store.accept(node, connection);
    }

    boolean isAttached() {
        return next != Step.ATTACH;
    }

    boolean isConnected() {
        return connection.isOpen;
    }

    void send(int extent, long value) {
        connection.frames.add(() -> store.write(extent, value));
    }

    /** Takes the next step if it can. {@code now} is unique, so it also identifies a point. */
    void advance(long now) {
        if (node.hasEndedUpTo(awaitedChange)) {
            next =
                    switch (next) {
                        case ATTACH -> attach();
                        case PLAN -> plan();
                        case COPY -> copy();
                        case ANNOUNCE -> announce(now);
                        case REQUEST -> request(now);
                        case AWAIT_STORED ->
                                stored == point || !rules.contains(Rule.AWAIT_STORED)
                                        ? drain(Rule.DRAIN_BEFORE_CONFIRMATION, Step.CONFIRM)
                                        : Step.AWAIT_STORED;
                        case CONFIRM -> confirm(point);
                    };
        }
    }

    private Step attach() {
        if (catchUp == CatchUp.FULL && rules.contains(Rule.FORGET_MISSING_BASE)) {
            node.log.add(new LogRecord.Everything());
        }
        return drain(Rule.DRAIN_BEFORE_CATCH_UP, Step.PLAN);
    }

    private Step plan() {
        Extents changes = node.log.changes();
        if (changes.everything()) {
            store.fullComparisons++;
        }
        for (int extent = 0; extent < Node.EXTENTS; extent++) {
            if (changes.contains(Node.FILE.number(), Node.FILE.generation(), extent)) {
                toCopy.add(extent);
            }
        }
        return Step.COPY;
    }

    private Step copy() {
        if (!toCopy.isEmpty() && !node.isLocked(toCopy.element())) {
            int extent = toCopy.remove();
            send(extent, node.data[extent]);
        }
        return toCopy.isEmpty() ? Step.ANNOUNCE : Step.COPY;
    }

    private Step announce(long id) {
        boolean isPaired = node.stream != null && node.stream.isPaired;
        Node.PairStream session = isPaired ? node.stream : null;
        requests = node.requestedPoints;
        if (store.kind == FeedKind.HISTORY && node.log.isUnchanged() && !isNeeded(session)) {
            if (isConnected()) {
                store.skipPoint(node.states());
            }
            return Step.ANNOUNCE;
        }
        point = id;
        announcedIn = session;
        publish(log -> log.begin(id));
        return drain(Rule.DRAIN_BEFORE_POINT, Step.REQUEST);
    }

    /** A session begins with a point, because the newest one may be another primary's. */
    private boolean isNeeded(Node.@Nullable PairStream session) {
        return requests > node.completedPoints
                || point == ReplicaLog.NONE
                || (!Objects.equals(session, announcedIn)
                        && rules.contains(Rule.POINT_FOR_NEW_SECONDARY));
    }

    private Step request(long now) {
        long id = point;
        List<long[]> expected = node.states();
        connection.frames.add(() -> {
            store.addPoint(id, now, expected);
            stored = id;
        });
        return Step.AWAIT_STORED;
    }

    private Step confirm(long id) {
        publish(log -> log.confirm(id));
        node.storedPoint = id;
        node.completedPoints = requests;
        return Step.ANNOUNCE;
    }

    /** The frames of a session with the secondary that has ended are never delivered. */
    private void publish(Consumer<ReplicaLog> signal) {
        signal.accept(node.log);
        if (announcedIn != null && rules.contains(Rule.TELL_SECONDARY)) {
            announcedIn.frames.add(peer -> signal.accept(peer.log));
        }
    }

    private Step drain(Rule rule, Step then) {
        if (rules.contains(rule)) {
            awaitedChange = node.begun();
        }
        return then;
    }
}
