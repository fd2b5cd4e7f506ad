package safekit.core.ha.protection;

/**
 * The arbiter's answer to a {@link LockRequest}.
 *
 * @param request the number that asked for the lock; 0 for a release, and for a request that was
 *     released already or comes from a restored disk
 * @param own whether the node that gets the answer holds the lock
 * @param peer whether the other node does
 * @param highest the highest number of this node that the arbiter has stored
 * @param steps the most steps of this node that the arbiter knows of
 */
public record LockAnswer(long epoch, long request, Hold own, Hold peer, long highest, long steps) {
    public static final String FREE = "free";
    public static final String UNCONFIRMED = "unconfirmed";

    /** Whether {@link #request} has got the lock. */
    public boolean grants() {
        return request != 0 && own == Hold.HELD;
    }

    /** The value of the resource {@link Protection#ARBITER_LOCK}. */
    public String shown() {
        if (own == Hold.UNKNOWN || peer == Hold.UNKNOWN) {
            return UNCONFIRMED;
        }
        if (own == Hold.HELD) {
            return "local";
        }
        return peer == Hold.HELD ? "remote" : FREE;
    }
}
