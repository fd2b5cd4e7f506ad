package safekit.core.ha.protection;

/**
 * A message from a node of a mirror to its arbiter. It may be lost, repeated or late.
 *
 * @param node the sender's position in the pair, 0 or 1
 * @param number the request that asks for the lock, or the last one that is released. A node's
 *     numbers grow, over restarts too
 * @param epoch the arbiter's epoch as the node last heard it; 0 before the first answer
 */
public record LockRequest(Type type, int node, long number, long epoch, Steps steps) {
    /** What the node wants. */
    public enum Type {
        ASK,
        /** Gives up all requests up to the number. */
        RELEASE
    }

    /**
     * The step counters of the sender's generation record, by which the arbiter detects a restored
     * disk.
     *
     * @param verified whether the sender's data is known to be current, because it has met its peer
     *     or was forced since its process started
     */
    public record Steps(long own, long peer, boolean verified) {
        /** Those of a node that has no data yet. */
        public static final Steps NONE = new Steps(0, 0, false);
    }

    /** The same request without an epoch: the arbiter answers a release, but does not apply it. */
    public LockRequest withoutRelease() {
        return new LockRequest(type, node, number, 0, steps);
    }
}
