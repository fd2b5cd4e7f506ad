package safekit.core.base;

/**
 * Something that keeps a node from running the application and may be temporary: a missing
 * interface, an address that another machine has, a mount that fails, a full disk. The node tries
 * again until it succeeds. Times are nanoseconds of any clock.
 *
 * @param why the cause as it is logged; empty when there is no obstacle
 * @param failures how many attempts in a row have failed, up to the number where the pause stops
 *     growing
 * @param triesAt when the next attempt begins
 */
public record Obstacle(String why, int failures, long triesAt) {
    /** There is no obstacle. */
    public static final Obstacle NONE = new Obstacle("", 0, 0);

    /** The resource whose value says in a word what a node waits for before it can serve. */
    public static final String RESOURCE = "state.obstacle";

    /** The value of {@link #RESOURCE} while there is no obstacle. */
    public static final String NOTHING = "none";

    private static final long FIRST_PAUSE = 250_000_000L;
    private static final int DOUBLINGS = 4;

    /** Whether something keeps the node from serving. */
    public boolean isPresent() {
        return !why.isEmpty();
    }

    /** Whether it is too early for the next attempt. */
    public boolean isTooEarly(long now) {
        return isPresent() && now < triesAt;
    }

    /**
     * The obstacle after one more failed attempt. Pauses between attempts grow up to four seconds.
     */
    public Obstacle failedAgain(String cause, long now) {
        long pause = FIRST_PAUSE << failures;
        return new Obstacle(cause, Math.min(failures + 1, DOUBLINGS), now + pause);
    }
}
