package safekit.core.config.module.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CronScheduleTest {
    /** This day is a Saturday. */
    private static final LocalDateTime DAY = LocalDateTime.of(2026, 11, 28, 0, 0);

    @Test
    void minutes_and_hours() {
        assertThat(times("01 0 * * *", DAY, 1)).containsExactly("28 00:01");
        assertThat(times("*/20 9-10 * * *", DAY, 1))
                .containsExactly(
                        "28 09:00", "28 09:20", "28 09:40", "28 10:00", "28 10:20", "28 10:40");
        assertThat(times("50/5,3 23 * * *", DAY, 1))
                .containsExactly("28 23:03", "28 23:50", "28 23:55");
    }

    @Test
    void days() {
        assertThat(times("0 1 1 * *", DAY, 7)).containsExactly("01 01:00");
        assertThat(times("0 1 * dec *", DAY, 4)).containsExactly("01 01:00");
        assertThat(times("0 1 * * sun", DAY, 7)).containsExactly("29 01:00");
        assertThat(times("0 1 * * 7", DAY, 7)).containsExactly("29 01:00");
        assertThat(times("0 1 * * 0", DAY, 7)).containsExactly("29 01:00");
        assertThat(times("0 1 * * mon-fri", DAY, 3)).containsExactly("30 01:00");
    }

    /** As in cron: when both kinds of day are restricted, one of them is enough. */
    @Test
    void either_day_when_both_are_restricted() {
        assertThat(times("0 1 1 * sun", DAY, 7)).containsExactly("29 01:00", "01 01:00");
    }

    @Test
    void only_a_small_jump_of_the_clock_is_made_up_for() {
        var timer = new CronTimer(CronSchedule.parse("0 1 * * *"));
        LocalDateTime due = DAY.plusHours(1);
        assertThat(
                        Stream.of(
                                        DAY,
                                        due.plusHours(1),
                                        DAY,
                                        due,
                                        DAY.plusYears(1),
                                        DAY.plusDays(1),
                                        due.plusDays(1))
                                .map(timer::fires))
                .containsExactly(false, true, false, false, false, false, true);
    }

    private static List<String> times(String line, LocalDateTime from, int days) {
        var timer = new CronTimer(CronSchedule.parse(line));
        var found = new ArrayList<String>();
        for (int minute = 0; minute < days * 24 * 60; minute++) {
            LocalDateTime at = from.plusMinutes(minute);
            if (timer.fires(at)) {
                found.add("%02d %tR".formatted(at.getDayOfMonth(), at));
            }
        }
        return found;
    }
}
