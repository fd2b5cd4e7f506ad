package safekit.core.config.module.replication;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * Fires once for each minute of a schedule. As in cron, a small jump of the clock neither skips nor
 * repeats a minute, and after a large one the schedule simply follows the new time.
 */
public final class CronTimer {
    private static final Duration SMALL_JUMP = Duration.ofHours(3);

    private final CronSchedule schedule;
    private @Nullable LocalDateTime reached;

    public CronTimer(CronSchedule schedule) {
        this.schedule = schedule;
    }

    /** The minute of the first call does not count. */
    public boolean fires(LocalDateTime now) {
        LocalDateTime minute = now.truncatedTo(ChronoUnit.MINUTES);
        LocalDateTime from = reached == null ? minute : reached;
        if (Duration.between(from, minute).abs().compareTo(SMALL_JUMP) > 0) {
            from = minute.minusMinutes(1);
        }
        if (!minute.isAfter(from)) {
            reached = from;
            return false;
        }
        reached = minute;
        LocalDateTime next = schedule.next(from);
        return next != null && !next.isAfter(minute);
    }
}
