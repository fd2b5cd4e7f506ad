package safekit.core.ha.protection;

import java.util.List;
import safekit.core.ha.generation.SafetyRule;

/**
 * What an arbiter stores about one module: which of its two nodes has the right to continue alone.
 * The lock has no lease; only its holder can release it.
 *
 * @param epoch a random number, never 0, that tells this record from earlier ones that were lost
 */
public record ArbiterLock(long epoch, Side first, Side second) {
    /**
     * What is stored about one node.
     *
     * @param request the last request that was granted
     * @param released requests up to this number are ignored
     * @param steps the most steps of the node that either node has reported
     */
    public record Side(Hold hold, long request, long released, long steps) {
        private Side withSteps(long known) {
            return new Side(hold, request, released, known);
        }
    }

    /** If {@code next} differs from the record before, it must be on disk before the answer. */
    public record Step(ArbiterLock next, LockAnswer answer) {}

    /**
     * A new record. It may replace one that was lost, so both nodes count as holders until they
     * have released it.
     */
    public static ArbiterLock fresh(long epoch) {
        return fresh(epoch, List.of());
    }

    /** As {@link #fresh(long)}, without some rules. Only the simulator removes any. */
    public static ArbiterLock fresh(long epoch, List<SafetyRule> removed) {
        boolean locked = !removed.contains(SafetyRule.NEW_LOCK_IS_HELD);
        var side = new Side(locked ? Hold.UNKNOWN : Hold.FREE, 0, 0, 0);
        return new ArbiterLock(epoch, side, side);
    }

    public Step handle(LockRequest request) {
        return handle(request, List.of());
    }

    /** As {@link #handle(LockRequest)}, without some rules. Only the simulator removes any. */
    public Step handle(LockRequest request, List<SafetyRule> removed) {
        boolean fromFirst = request.node() == 0;
        Side own = fromFirst ? first : second;
        Side peer = fromFirst ? second : first;
        LockRequest.Steps steps = request.steps();
        own = own.withSteps(steps.verified() ? steps.own() : Math.max(own.steps(), steps.own()));
        peer = peer.withSteps(Math.max(peer.steps(), steps.peer()));
        boolean restored =
                steps.own() != 0
                        && steps.own() < own.steps()
                        && !removed.contains(SafetyRule.ARBITER_COUNTS_STEPS);
        long answered = 0;
        if (request.type() == LockRequest.Type.RELEASE) {
            own = release(own, request, removed);
        } else if (request.number() > own.released() && !restored) {
            answered = request.number();
            if (peer.hold() == Hold.FREE && own.hold() != Hold.UNKNOWN) {
                long granted = Math.max(own.request(), answered);
                own = new Side(Hold.HELD, granted, own.released(), own.steps());
            }
        }
        long highest = Math.max(own.request(), own.released());
        return new Step(
                new ArbiterLock(epoch, fromFirst ? own : peer, fromFirst ? peer : own),
                new LockAnswer(epoch, answered, own.hold(), peer.hold(), highest, own.steps()));
    }

    private Side release(Side side, LockRequest request, List<SafetyRule> removed) {
        if (request.epoch() != epoch && !removed.contains(SafetyRule.RELEASE_NAMES_EPOCH)) {
            return side;
        }
        boolean frees =
                side.request() <= request.number()
                        || removed.contains(SafetyRule.RELEASE_NAMES_REQUEST);
        long released = Math.max(side.released(), request.number());
        return new Side(frees ? Hold.FREE : side.hold(), side.request(), released, side.steps());
    }
}
