package safekit.core.replication.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupRetentionTest {
    private static final OffsetDateTime START = OffsetDateTime.parse("2026-01-01T02:30+01:00");

    private record Backup(OffsetDateTime real, OffsetDateTime date) {}

    private static final class Repository {
        final List<Backup> backups = new ArrayList<>();
        OffsetDateTime now = START;

        void take(int count, int hoursApart, int daysWrong) {
            for (int i = 0; i < count; i++) {
                now = now.plusHours(hoursApart);
                backups.addFirst(new Backup(now, now.plusDays(daysWrong)));
                backups.removeAll(
                        BackupRetention.expired(backups, Backup::date, BackupPlan.DEFAULTS));
            }
        }

        List<OffsetDateTime> times() {
            return backups.stream().map(Backup::real).toList();
        }
    }

    private final Repository right = new Repository();
    private final Repository wrong = new Repository();

    @Test
    void the_last_backup_of_each_day_week_and_month_stays() {
        right.take(438, 24, 0);
        assertThat(right.times())
                .extracting(each -> "%tm-%<td".formatted(each))
                .containsExactly(
                        "03-15", "03-14", "03-13", "03-12", "03-11", "03-10", "03-09", "03-07",
                        "02-28", "01-31", "12-31", "11-30", "10-31", "09-30", "08-31", "07-31",
                        "06-30", "05-31", "04-30");
    }

    @Test
    void all_backups_of_the_last_day_stay() {
        right.take(35, 1, 0);
        assertThat(right.backups).hasSize(24);
    }

    @ParameterizedTest
    @CsvSource({"365, 1", "365, 5", "40, 3", "-365, 1", "-365, 5", "-20000, 2", "-3, 1"})
    void a_wrong_clock_expires_nothing_early(int daysWrong, int count) {
        right.take(438, 24, 0);
        wrong.take(438, 24, 0);
        for (int day = 0; day < 400; day++) {
            right.take(1, 24, 0);
            wrong.take(1, 24, day < count ? daysWrong : 0);
            assertThat(wrong.times()).as("day %d", day).containsAll(right.times());
        }
        assertThat(wrong.times()).isEqualTo(right.times());
    }

    @Test
    void a_jump_of_the_clock_does_not_end_the_last_day() {
        wrong.take(5, 1, 0);
        wrong.take(1, 1, 10);
        assertThat(wrong.backups).hasSize(6);
    }
}
