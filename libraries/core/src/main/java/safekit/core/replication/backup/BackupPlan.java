package safekit.core.replication.backup;

import java.time.ZonedDateTime;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.replication.Schedule;

/**
 * The settings of a module's scheduled backups, without the secrets.
 *
 * @param schedule a time of day, or the five time fields of a crontab line, in the secondary's time
 *     zone
 * @param seconds how long the files may stay frozen
 * @param verifyDays within how many days the whole repository is read back
 * @param drill the schedule of the drills; empty if they are off
 */
public record BackupPlan(
        String repository,
        String schedule,
        int keepDaily,
        int keepWeekly,
        int keepMonthly,
        int spoolMib,
        int seconds,
        int verifyDays,
        String drill) {
    /** restic divides a repository into at most this many parts. */
    public static final int MAX_VERIFY_DAYS = 256;

    private static final int VERIFY_DAYS = 7;
    private static final String MONTHLY = "30 4 1 * *";

    /** 16 TiB, the largest file of ext4. It must be a valid value of {@code --spool}. */
    public static final int NO_LIMIT_MIB = 16 << 20;

    public static final BackupPlan DEFAULTS =
            new BackupPlan("", "02:30", 7, 4, 12, NO_LIMIT_MIB, 14_400, VERIFY_DAYS, MONTHLY);

    public BackupPlan {
        // The settings of earlier versions lack these.
        verifyDays = verifyDays == 0 ? VERIFY_DAYS : verifyDays;
        drill = Objects.requireNonNullElse(drill, MONTHLY);
    }

    /** What is wrong with the schedule; null if nothing is. */
    public @Nullable String scheduleProblem() {
        return new Schedule(schedule).problem();
    }

    /** The first scheduled time after this one. */
    public ZonedDateTime next(ZonedDateTime after) {
        return new Schedule(schedule).next(after);
    }
}
