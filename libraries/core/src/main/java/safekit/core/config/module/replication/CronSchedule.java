package safekit.core.config.module.replication;

import java.time.LocalDateTime;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Check;

/**
 * The minutes that a crontab line means. Each set has one bit for each minute, hour, day of the
 * month, month or day of the week. As in cron, a line that restricts both kinds of day means the
 * days that at least one of them allows.
 */
public record CronSchedule(
        long minutes, long hours, long days, long months, long weekdays, boolean eitherDay) {
    private static final int SUNDAY_TOO = 7;
    private static final int CALENDAR_CYCLE_YEARS = 28;

    /** Reads the five fields of a valid line. */
    public static CronSchedule parse(String text) {
        String problem = Crontab.problem(text);
        Check.that(problem == null, "a crontab line is checked when it is configured");
        String[] fields = text.strip().split("\\s+", -1);
        long weekdays = Crontab.mask(fields[4], 4);
        boolean sunday = (weekdays & 1L << SUNDAY_TOO) != 0;
        return new CronSchedule(
                Crontab.mask(fields[0], 0),
                Crontab.mask(fields[1], 1),
                Crontab.mask(fields[2], 2),
                Crontab.mask(fields[3], 3),
                sunday ? weekdays | 1 : weekdays,
                !fields[2].startsWith("*") && !fields[4].startsWith("*"));
    }

    /**
     * The first minute after this time that the line means; null if it names a day that never
     * comes.
     */
    public @Nullable LocalDateTime next(LocalDateTime after) {
        LocalDateTime time = after.withSecond(0).withNano(0).plusMinutes(1);
        while (time.getYear() <= after.getYear() + CALENDAR_CYCLE_YEARS) {
            if (!matchesDate(
                    time.getMonthValue(),
                    time.getDayOfMonth(),
                    time.getDayOfWeek().getValue() % SUNDAY_TOO)) {
                time = time.toLocalDate().plusDays(1).atStartOfDay();
            } else if (has(hours, time.getHour()) && has(minutes, time.getMinute())) {
                return time;
            } else {
                time = time.plusMinutes(1);
            }
        }
        return null;
    }

    private boolean matchesDate(int month, int dayOfMonth, int weekday) {
        boolean day = has(days, dayOfMonth);
        boolean dayOfWeek = has(weekdays, weekday);
        return has(months, month) && (eitherDay ? day || dayOfWeek : day && dayOfWeek);
    }

    private static boolean has(long mask, int bit) {
        return (mask & 1L << bit) != 0;
    }
}
