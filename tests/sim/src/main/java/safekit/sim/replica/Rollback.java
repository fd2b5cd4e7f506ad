package safekit.sim.replica;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.replica.ReplicaLog;

/** A model of safeadmin's job {@code point rollback}. Anything can happen between two steps. */
final class Rollback {
    private enum Step {
        TRY_STORE,
        WRITE_REQUEST,
        STOP_PEER,
        RESTART,
        TAKE_POINT,
        NAME,
        OFFER,
        AWAIT_PATCHED,
        FAILED,
        DONE
    }

    final Node node;

    private final Pair pair;
    private final Store store;
    private final Set<Rule> rules;
    private final long target;
    private Step next;
    private @Nullable Mount mount;

    /** The number of the request for a point that this step waits for; 0 before it has asked. */
    private long request;

    private long current = ReplicaLog.NONE;

    Rollback(Pair pair, Store store, Set<Rule> rules, long target) {
        this.pair = pair;
        this.store = store;
        this.rules = rules;
        this.target = target;
        node = pair.primary;
        next = node.isRunning() ? Step.TRY_STORE : Step.WRITE_REQUEST;
    }

    boolean hasEnded() {
        return next == Step.FAILED || next == Step.DONE;
    }

    /** As the job does when it ends, and the next safeadmin if it could not. */
    void deleteDrafts() {
        node.disk.isRequested = false;
        if (mount != null) {
            mount.deleteOffer();
        }
    }

    /** Returns false if it only waits. */
    boolean advance() {
        Step before = next;
        boolean hasLostMount = mount != null && !mount.equals(node.mount);
        if (!node.equals(pair.primary) || (hasLostMount && next != Step.AWAIT_PATCHED)) {
            next = Step.FAILED;
        }
        next =
                switch (next) {
                    case TRY_STORE -> takePoint() ? Step.WRITE_REQUEST : next;
                    case WRITE_REQUEST -> {
                        node.disk.isRequested = true;
                        yield Step.STOP_PEER;
                    }
                    case STOP_PEER -> {
                        pair.endPeer();
                        yield Step.RESTART;
                    }
                    case RESTART -> restart();
                    case TAKE_POINT -> takePoint() ? Step.NAME : next;
                    case NAME -> name();
                    case OFFER -> offer();
                    case AWAIT_PATCHED -> hasLostMount ? Step.DONE : next;
                    case FAILED, DONE -> next;
                };
        return next != before;
    }

    private boolean takePoint() {
        if (request == 0) {
            request = ++node.requestedPoints;
        }
        if (node.completedPoints < request) {
            return false;
        }
        request = 0;
        current = node.storedPoint;
        return true;
    }

    private Step restart() {
        pair.restartApplication();
        if (node.mount == null) {
            return Step.FAILED; // The job gives up on a module that does not wait.
        }
        if (!node.mount.isWaiting()) {
            return Step.RESTART; // It finishes an earlier rollback first.
        }
        mount = node.mount;
        boolean usesEarlier = !rules.contains(Rule.POINT_WHILE_HELD) && current != ReplicaLog.NONE;
        return usesEarlier ? Step.NAME : Step.TAKE_POINT;
    }

    private Step name() {
        long[] named = store.read(current);
        if (named == null) {
            return Step.FAILED;
        }
        if (!Arrays.equals(named, node.disk.wholeStates.getLast())) {
            throw new AssertionError("the named point is not the state before the rollback");
        }
        store.name(current, pair.now);
        return Step.OFFER;
    }

    /** The patch comes from two points of the store, and not from the node's files. */
    private Step offer() {
        long[] from = store.read(current);
        long[] wanted = store.read(target);
        if (from == null || wanted == null) {
            return Step.FAILED;
        }
        Map<Integer, Long> patch = new TreeMap<>();
        for (int extent = 0; extent < Node.EXTENTS; extent++) {
            if (from[extent] != wanted[extent]) {
                patch.put(extent, wanted[extent]);
            }
        }
        Objects.requireNonNull(mount).offer(patch, wanted);
        return Step.AWAIT_PATCHED;
    }
}
