package safekit.core.ha.recovery;

/**
 * Whether a farm node leaves its share of the traffic to the others. The last node keeps its
 * clients, because a part of the application may still work.
 *
 * @param notBefore the earliest time of the next withdrawal
 */
public record Withdrawal(boolean active, long notBefore) {
    public static final Withdrawal NONE = new Withdrawal(false, Long.MIN_VALUE);

    private static final long STAGGER_MILLIS = 5_000;

    /**
     * Nodes that fail together all withdraw and all return. After that they withdraw one by one.
     *
     * @param position of this node in the farm, from 0
     */
    public Withdrawal next(boolean works, boolean othersHaveTraffic, int position, long now) {
        if (works) {
            return NONE;
        }
        if (active && !othersHaveTraffic) {
            return new Withdrawal(false, now + (position + 1) * STAGGER_MILLIS);
        }
        return new Withdrawal(othersHaveTraffic && now >= notBefore, notBefore);
    }
}
