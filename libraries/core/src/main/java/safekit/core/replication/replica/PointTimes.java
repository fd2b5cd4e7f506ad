package safekit.core.replication.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import safekit.core.base.WallClock;

/**
 * Finds the recovery points that a typed time means, although some may be dated by a wrong clock.
 * Lists begin with the newest point, and times are in milliseconds since 1970.
 */
public final class PointTimes {
    /** If the clock has shown a time twice, the later occasion is meant. */
    private static final Duration EQUALLY_CLOSE = Duration.ofMinutes(1);

    private PointTimes() {}

    /** The last point up to a time, and not a later one that a clock has dated long before it. */
    public static <T> Optional<T> upTo(long limit, List<T> points, ToLongFunction<T> time) {
        List<T> candidates =
                points.stream().filter(each -> time.applyAsLong(each) <= limit).toList();
        long closest = candidates.stream().mapToLong(time).max().orElse(0);
        return candidates.stream()
                .filter(each -> closest - time.applyAsLong(each) <= EQUALLY_CLOSE.toMillis())
                .findFirst();
    }

    /** The points before a time, except the newest one and those that follow a later point. */
    public static List<RecoveryPoint> before(long limit, List<RecoveryPoint> points, long now) {
        var old = new ArrayList<RecoveryPoint>();
        for (RecoveryPoint each : points.stream().skip(1).toList().reversed()) {
            if (each.epochMillis() < limit) {
                old.add(each);
            } else if (!WallClock.isFuture(each.epochMillis(), now)) {
                break;
            }
        }
        return old;
    }
}
