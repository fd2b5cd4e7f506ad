package safekit.core.replication.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/**
 * Decides which recovery points a replica deletes. It counts points and never reads a clock, so
 * neither an outage nor a wrong time empties the history. All lists begin with the newest point.
 */
public final class PointRetention {
    /** The time between two recovery points. */
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final int RECENT = 60;
    private static final int MINUTES = 30;
    private static final int QUARTER_HOURS = 16;
    private static final long MIN_RESERVE_BYTES = 128L << 20;
    private static final long MAX_RESERVE_BYTES = 20L << 30;

    private PointRetention() {}

    /**
     * A full btrfs cannot even delete, so the replica stops receiving while it still has a reserve.
     */
    public enum Space {
        AMPLE,
        LOW,
        FULL;

        static long reserve(long totalBytes) {
            return Math.clamp(totalBytes / 10, MIN_RESERVE_BYTES, MAX_RESERVE_BYTES);
        }

        public static Space of(long totalBytes, long freeBytes) {
            long reserve = reserve(totalBytes);
            if (freeBytes < reserve) {
                return FULL;
            }
            return freeBytes < 2 * reserve ? LOW : AMPLE;
        }
    }

    /**
     * Lack of space takes only the older half of the hours, so a mass rewrite cannot push out the
     * points before it.
     */
    public static List<RecoveryPoint> expired(List<RecoveryPoint> points, int hours, Space space) {
        var kept = new HashSet<>(points.subList(0, Math.min(RECENT, points.size())));
        kept.addAll(lastOfEach(Duration.ofMinutes(1), MINUTES, points));
        kept.addAll(
                lastOfEach(
                        Duration.ofMinutes(15), (int) Math.min(QUARTER_HOURS, 4L * hours), points));
        kept.addAll(
                lastOfEach(
                        Duration.ofHours(1),
                        space == Space.AMPLE ? hours : Math.ceilDiv(hours, 2),
                        points));
        return points.stream().filter(each -> !kept.contains(each) && !each.isKept()).toList();
    }

    /**
     * The last point of the current period, of this many before it, and of the one that precedes
     * those.
     */
    private static List<RecoveryPoint> lastOfEach(
            Duration period, int count, List<RecoveryPoint> points) {
        var last = new ArrayList<RecoveryPoint>();
        long millis = period.toMillis();
        for (RecoveryPoint each : points) {
            // A period that comes again after the clock was set back is another one.
            if (last.isEmpty()
                    || last.getLast().epochMillis() / millis != each.epochMillis() / millis) {
                last.add(each);
            }
        }
        return last.stream().limit(count + 2L).toList();
    }
}
