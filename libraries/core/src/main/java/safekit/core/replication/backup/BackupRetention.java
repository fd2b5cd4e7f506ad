package safekit.core.replication.backup;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import safekit.core.base.WallClock;

/**
 * Decides which backups are removed. restic's own policy goes by their dates, so it would remove a
 * new backup of a clock that is behind, and let those of a clock that is ahead displace good ones.
 */
public final class BackupRetention {
    /** A backup of damaged data must never displace the one before it. */
    private static final Duration RECENT = Duration.ofDays(1);

    /**
     * Whatever was kept before a jump of the dates stays for this long, and also while most other
     * dates contradict the newest one.
     */
    private static final Duration TIME_TO_NOTICE = Duration.ofDays(7);

    private static final Duration USUAL_GAP = Duration.ofDays(2);

    /** Retention itself leaves gaps of a month. */
    private static final Duration THINNED_GAP = Duration.ofDays(35);

    private BackupRetention() {}

    /**
     * @param backups in the order of {@link BackupOrder#newestFirst}
     * @param date in the time zone in which the backup was taken
     */
    public static <T> List<T> expired(
            List<T> backups, Function<T, OffsetDateTime> date, BackupPlan plan) {
        List<OffsetDateTime> dates = backups.reversed().stream().map(date).toList();
        long[] claimed =
                dates.stream().mapToLong(each -> each.toInstant().toEpochMilli()).toArray();
        long[] times = WallClock.corrected(claimed);
        List<LocalDate> days =
                IntStream.range(0, times.length)
                        .mapToObj(i ->
                                LocalDate.ofInstant(
                                        Instant.ofEpochMilli(times[i]), dates.get(i).getOffset()))
                        .toList();
        int last = times.length - 1;
        BitSet kept = kept(times, days, plan);
        boolean disputed = last > 0 && times[last] != claimed[last];
        for (int i = last;
                i > 0 && (disputed || times[last] - times[i] < TIME_TO_NOTICE.toMillis());
                i--) {
            long gap = claimed[i] - claimed[i - 1];
            if (gap < 0 || gap > (i == last ? USUAL_GAP : THINNED_GAP).toMillis()) {
                kept.or(kept(times, days.subList(0, i), plan));
            }
        }
        return IntStream.rangeClosed(0, last)
                .filter(i -> !kept.get(last - i))
                .mapToObj(backups::get)
                .toList();
    }

    /** What the plan keeps of the oldest backups, as many as there are days. */
    private static BitSet kept(long[] times, List<LocalDate> days, BackupPlan plan) {
        var kept = new BitSet();
        int last = days.size() - 1;
        for (int i = last; i >= 0 && times[last] - times[i] < RECENT.toMillis(); i--) {
            kept.set(i);
        }
        kept.or(lastOfEach(day -> day, plan.keepDaily(), days));
        kept.or(lastOfEach(day -> day.with(DayOfWeek.MONDAY), plan.keepWeekly(), days));
        kept.or(lastOfEach(day -> day.withDayOfMonth(1), plan.keepMonthly(), days));
        return kept;
    }

    /** Periods without a backup do not count. As in restic, a negative count means all. */
    private static BitSet lastOfEach(
            UnaryOperator<LocalDate> period, int count, List<LocalDate> days) {
        var kept = new BitSet();
        var periods = new HashSet<LocalDate>();
        for (int i = days.size() - 1; i >= 0 && periods.size() != count; i--) {
            kept.set(i, periods.add(period.apply(days.get(i))));
        }
        return kept;
    }
}
