package safekit.core.protection;

/**
 * A message from a node of a mirror to its arbiter. It may be lost, repeated or late.
 *
 * @param node the sender's position in the pair, 0 or 1
 * @param number the request that asks for the lock, or the last one that is released. A node's
 *     numbers grow, over restarts too
 * @param epoch the arbiter's epoch as the node last heard it; 0 before the first answer
 */
public record LockRequest(Type type, int node, long number, long epoch) {
    /** What the node wants. */
    public enum Type {
        ASK,
        /** Gives up all requests up to the number. */
        RELEASE
    }

    /** The same request without an epoch: the arbiter answers a release, but does not apply it. */
    public LockRequest withoutRelease() {
        return new LockRequest(type, node, number, 0);
    }
}
