package safekit.core.base;

import java.time.Duration;

/**
 * Rules for times from a wall clock, which may have been wrong, and may be wrong now. Times are in
 * milliseconds since 1970.
 */
public final class WallClock {
    /** The clocks of two nodes may differ this much without either counting as wrong. */
    public static final Duration TOLERANCE = Duration.ofHours(1);

    private WallClock() {}

    /** Whether something is dated so late that the clock was wrong then, or is now. */
    public static boolean isFuture(long time, long now) {
        return time - now > TOLERANCE.toMillis();
    }

    /** Whether an interval is over. One that began in the future is, or it might last for years. */
    public static boolean hasPassed(Duration interval, long since, long now) {
        return now - since >= interval.toMillis() || isFuture(since, now);
    }

    /** A number that orders things by their creation: the time, but always above the last one. */
    public static long nextSerial(long last, long now) {
        return Math.max(last + 1, now);
    }

    /**
     * Estimates when events really happened. The longest series of times that never goes back is
     * believed, and the other events are placed between or beside those.
     *
     * @param times in the order in which the events happened
     * @return times that never go back
     */
    public static long[] corrected(long[] times) {
        long[] result = times.clone();
        int[] previous = new int[times.length];
        int later = -1;
        for (int trusted = linkLongestSeries(times, previous);
                trusted >= 0;
                trusted = previous[trusted]) {
            for (int i = trusted + 1; i < (later < 0 ? times.length : later); i++) {
                result[i] =
                        later < 0
                                ? result[i - 1] + Math.max(0, times[i] - times[i - 1])
                                : times[trusted]
                                        + (times[later] - times[trusted])
                                                / (later - trusted)
                                                * (i - trusted);
            }
            later = trusted;
        }
        for (int i = later - 1; i >= 0; i--) {
            result[i] = result[i + 1] - Math.max(0, times[i + 1] - times[i]);
        }
        return result;
    }

    /** Gives each index its predecessor in a series, or -1, and returns the end of the longest. */
    private static int linkLongestSeries(long[] times, int[] previous) {
        int[] ends = new int[times.length]; // For each length, the end with the earliest time.
        int longest = 0;
        for (int i = 0; i < times.length; i++) {
            int length = longest;
            while (length > 0 && times[ends[length - 1]] > times[i]) {
                length--;
            }
            previous[i] = length == 0 ? -1 : ends[length - 1];
            ends[length] = i;
            longest = Math.max(longest, length + 1);
        }
        return longest == 0 ? -1 : ends[longest - 1];
    }
}
