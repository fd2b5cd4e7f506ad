package safekit.core.config.module.replication;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A time of day such as 02:30, or the five time fields of a crontab line. */
public record Schedule(String text) {
    /** What is wrong with the text; null if nothing is. */
    public @Nullable String problem() {
        String problem = Crontab.problem(crontab());
        return problem == null
                        && CronSchedule.parse(crontab()).next(LocalDate.EPOCH.atStartOfDay())
                                == null
                ? "that date never occurs"
                : problem;
    }

    /**
     * The first scheduled time after this one. A time that daylight saving skips comes an hour
     * later.
     */
    public ZonedDateTime next(ZonedDateTime after) {
        LocalDateTime local =
                Objects.requireNonNull(CronSchedule.parse(crontab()).next(after.toLocalDateTime()));
        return ZonedDateTime.ofLocal(local, after.getZone(), after.getOffset());
    }

    private String crontab() {
        return text.replaceFirst("^([0-9]{1,2}):([0-9]{2})$", "$2 $1 * * *");
    }
}
