package safekit.core.replication.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.replication.backup.BackupDrill.Outcome;

class BackupDrillTest {
    private static final BackupPlan OFF = new BackupPlan("", "02:30", 1, 1, 1, 1, 1, 1, "");
    private static final long ENDED = ZonedDateTime.parse("2027-01-10T05:00Z").toEpochSecond();

    @ParameterizedTest
    @CsvSource({
        "NONE,    2027-02-01T04:29Z, false",
        "NONE,    2027-02-01T04:30Z, true",
        "PASSED,  2027-01-20T05:00Z, false",
        "PASSED,  2026-12-20T05:00Z, true",
        "SKIPPED, 2027-01-11T04:59Z, false",
        "SKIPPED, 2027-01-11T05:00Z, true",
        "FAILED,  2027-01-11T05:00Z, true"
    })
    void it_is_monthly_and_daily_until_it_passes(Outcome last, ZonedDateTime now, boolean isDue) {
        var drill = new BackupDrill(ENDED, last, "");
        assertThat(drill.isDue(BackupPlan.DEFAULTS, now)).isEqualTo(isDue);
        assertThat(drill.isDue(OFF, now)).isFalse();
    }

    @Test
    void a_failure_is_reported_until_a_drill_passes_or_they_are_turned_off() {
        BackupDrill failed =
                new BackupDrill(ENDED, Outcome.FAILED, "bad").then(ENDED, Outcome.SKIPPED, "full");
        assertThat(failed.problems("db", BackupPlan.DEFAULTS)).hasSize(1);
        assertThat(failed.problems("db", OFF)).isEmpty();
        assertThat(failed.then(ENDED, Outcome.PASSED, "").problems("db", BackupPlan.DEFAULTS))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"10, 21, true", "10, 20, false", "0, 0, false"})
    void it_leaves_half_of_the_free_space_and_a_reserve(long gib, long free, boolean fits) {
        assertThat(BackupDrill.fits(gib << 30, free << 30)).isEqualTo(fits);
    }
}
