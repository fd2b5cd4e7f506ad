package safekit.core.ha.protection;

import org.jspecify.annotations.Nullable;

/**
 * What a node remembers of its exchange with the arbiter. Times are the process's running time.
 *
 * @param number the node's latest request
 * @param asking whether that request is open; otherwise the node releases it
 * @param answer the latest answer
 * @param answeredAt when it came; before the first one, when the exchange began
 * @param sent the latest message to the arbiter
 */
public record LockClient(
        long number,
        boolean asking,
        @Nullable LockAnswer answer,
        long answeredAt,
        @Nullable LockRequest sent,
        long sentAt) {

    /** Begins the exchange. The node has used no number above this one. */
    public static LockClient after(long number, long now) {
        return new LockClient(number, false, null, now, null, now);
    }

    /** Opens a new request, unless one is open. */
    public LockClient withOpenRequest() {
        return asking ? this : new LockClient(number + 1, true, answer, answeredAt, sent, sentAt);
    }

    /** Gives up the open request, and the lock if it was granted. */
    public LockClient withRelease() {
        return new LockClient(number, false, answer, answeredAt, sent, sentAt);
    }

    /**
     * Notes an answer. The arbiter knows higher numbers than this node if the node has replaced
     * another one; then the node continues above them.
     */
    public LockClient withAnswer(LockAnswer latest, long now) {
        long next = latest.highest() > number ? latest.highest() + 1 : number;
        return new LockClient(next, asking, latest, now, sent, sentAt);
    }

    /** What the node at this position of the pair has to tell the arbiter now. */
    public LockRequest message(int node, LockRequest.Steps steps) {
        var type = asking ? LockRequest.Type.ASK : LockRequest.Type.RELEASE;
        return new LockRequest(type, node, number, answer == null ? 0 : answer.epoch(), steps);
    }

    /** The most steps of this node that the arbiter knows of; 0 if it has not told any. */
    public long knownSteps() {
        return answer == null ? 0 : answer.steps();
    }

    public LockClient withSent(LockRequest message, long now) {
        return new LockClient(number, asking, answer, answeredAt, message, now);
    }
}
