package safekit.core.protection;

/**
 * What a node of a mirror needs before it goes on alone without its peer's consent.
 *
 * @param nanos the timeout of the arbiter, or the delay after which a secondary fences
 */
public record Protection(Kind kind, long nanos) {
    /** The rule that holds a node in WAIT until it gets the arbiter's lock. */
    public static final String ARBITER_RULE = "arbiter";

    /** The rule that holds a node in WAIT until it has fenced its peer. */
    public static final String FENCING_RULE = "fencing";

    /**
     * The rule that holds a protected module without replicated directories, which has started and
     * does not hear its peer.
     */
    public static final String PEER_SILENT_RULE = "peer_silent";

    /** The resource that says whether the arbiter answers. */
    public static final String ARBITER_STATE = "arbiter.state";

    /** The resource that says who holds the lock. */
    public static final String ARBITER_LOCK = "arbiter.lock";

    /** The peer's silence is enough, together with a witness if there is one. */
    public static final Protection NONE = new Protection(Kind.NONE, 0);

    /** The ways to be sure that the peer does not go on too. */
    public enum Kind {
        NONE,
        ARBITER,
        FENCING
    }

    public static Protection arbiter(long timeoutNanos) {
        return new Protection(Kind.ARBITER, timeoutNanos);
    }

    public static Protection fencing(long delayNanos) {
        return new Protection(Kind.FENCING, delayNanos);
    }

    public boolean isOn() {
        return kind != Kind.NONE;
    }

    public boolean isArbiter() {
        return kind == Kind.ARBITER;
    }

    /** The rule that holds a node which waits for this protection. */
    public String rule() {
        return isArbiter() ? ARBITER_RULE : FENCING_RULE;
    }

    /** After how much silence a primary tries to go on alone. */
    public long primaryNanos(long heartTimeoutNanos) {
        return isArbiter() ? nanos : heartTimeoutNanos;
    }

    /**
     * After how much silence a secondary tries to take over. That is later, so that the primary
     * wins if only the link between the nodes has failed.
     */
    public long secondaryNanos(long heartTimeoutNanos) {
        return primaryNanos(heartTimeoutNanos) + nanos;
    }
}
