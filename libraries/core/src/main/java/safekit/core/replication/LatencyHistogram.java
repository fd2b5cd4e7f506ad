package safekit.core.replication;

import java.util.Arrays;
import safekit.core.base.Check;

/**
 * A fixed-size latency histogram. It has 32 buckets for each power of two, so a quantile is at most
 * 1/32 above the true value. Recording allocates nothing. Not thread-safe.
 */
public final class LatencyHistogram {
    private static final int STEP_BITS = 5;
    private static final int STEPS = 1 << STEP_BITS;

    /**
     * The longest time that is recorded, in microseconds: above an hour. Longer times count as
     * this.
     */
    private static final long MAX_MICROS = 1L << 32;

    private final long[] counts = new long[bucket(MAX_MICROS) + 1];
    private long count;

    public LatencyHistogram() {}

    /** Records one time. Negative values count as 0. */
    public void record(long micros) {
        counts[bucket(Math.clamp(micros, 0, MAX_MICROS))]++;
        count++;
    }

    /** How many times were recorded. */
    public long count() {
        return count;
    }

    /**
     * The value that this part of the times does not exceed; 0 when nothing was recorded.
     *
     * @param part from 0 to 1
     */
    public long quantile(double part) {
        Check.that(part >= 0 && part <= 1, "a quantile is a part");
        long wanted = Math.max(1, (long) Math.ceil(part * count));
        long seen = 0;
        for (int i = 0; i < counts.length && count > 0; i++) {
            seen += counts[i];
            if (seen >= wanted) {
                return greatest(i);
            }
        }
        return 0;
    }

    /** Forgets all times. */
    public void clear() {
        Arrays.fill(counts, 0);
        count = 0;
    }

    /**
     * Finds the place of a time in the histogram. Values below 32 have one each; then 32 places
     * cover each power of two.
     */
    private static int bucket(long micros) {
        int shift = Math.max(0, 63 - STEP_BITS - Long.numberOfLeadingZeros(micros | 1));
        return shift * STEPS + (int) (micros >>> shift);
    }

    private static long greatest(int bucket) {
        int shift = Math.max(0, bucket / STEPS - 1);
        long step = bucket - (long) shift * STEPS;
        return ((step + 1) << shift) - 1;
    }
}
