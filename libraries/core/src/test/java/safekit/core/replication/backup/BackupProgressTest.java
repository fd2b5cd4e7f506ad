package safekit.core.replication.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;

/** When a backup is due, and what status reports. */
class BackupProgressTest {
    private static final BackupPlan NIGHTLY = BackupPlan.DEFAULTS;
    private static final ZonedDateTime DUE =
            ZonedDateTime.parse("2027-01-05T02:30+01:00[Europe/Paris]");
    private static final BackupProgress SET_UP =
            BackupProgress.setUpAt(DUE.minusHours(9).toEpochSecond());
    private static final BackupProgress RUNNING = SET_UP.begun("node2", DUE.toEpochSecond());

    private static BackupPlan plan(String schedule) {
        return new BackupPlan("", schedule, 1, 1, 1, 1, 1, 1, "");
    }

    private static List<ProblemCode> problems(BackupProgress progress, int hoursLate) {
        return progress.problems("db", NIGHTLY, false, DUE.plusHours(hoursLate)).stream()
                .map(Problem::code)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "2:30, 2027-03-27T02:30, 2027-03-28T03:30",
        "02:30, 2027-10-31T02:30, 2027-11-01T02:30",
        "0 */6 * * sun, 2027-01-03T18:00, 2027-01-10T00:00",
        "0 0 29 2 *, 2027-01-01T00:00, 2028-02-29T00:00"
    })
    void each_scheduled_time_comes_once(String schedule, LocalDateTime after, LocalDateTime next) {
        assertThat(plan(schedule).next(after.atZone(DUE.getZone())).toLocalDateTime())
                .isEqualTo(next);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "daily", "24:00", "0 0 30 2 *"})
    void a_schedule_that_never_applies_is_refused(String schedule) {
        assertThat(plan(schedule).scheduleProblem()).isNotNull();
    }

    @Test
    void a_missed_backup_is_overdue_until_it_is_made_up() {
        assertThat(SET_UP.shouldBegin(NIGHTLY, DUE.minusSeconds(1))).isFalse();
        assertThat(SET_UP.shouldBegin(NIGHTLY, DUE.plusHours(9))).isTrue();
        assertThat(problems(SET_UP, 2)).containsExactly(ProblemCode.BACKUP_OVERDUE);
        assertThat(problems(RUNNING, 2)).isEmpty();
        assertThat(problems(RUNNING, 6)).containsExactly(ProblemCode.BACKUP_OVERDUE);
        assertThat(RUNNING.stored().due(NIGHTLY, DUE)).isEqualTo(DUE.plusDays(1));
    }

    @Test
    void a_failure_is_retried_after_a_pause_and_stays_visible_meanwhile() {
        BackupProgress failed = RUNNING.ended(DUE.toEpochSecond(), "full");
        assertThat(failed.shouldBegin(NIGHTLY, DUE.plusMinutes(14))).isFalse();
        assertThat(failed.shouldBegin(NIGHTLY, DUE.plusMinutes(15))).isTrue();
        assertThat(problems(failed.begun("node1", DUE.toEpochSecond()), 0))
                .containsExactly(ProblemCode.BACKUP_FAILED);
    }

    @Test
    void a_clock_that_was_ahead_does_not_suspend_the_backups() {
        assertThat(SET_UP.shouldBegin(NIGHTLY, DUE.minusYears(1))).isTrue();
        assertThat(problems(SET_UP, -48)).containsExactly(ProblemCode.BACKUP_MISDATED);
    }
}
