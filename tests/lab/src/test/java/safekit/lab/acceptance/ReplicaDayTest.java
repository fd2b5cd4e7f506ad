package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import safekit.lab.administrator.Days;

/** The first short day of {@link AdministratorTest} with a replica. */
@Tag("lab")
class ReplicaDayTest {
    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void the_commands_of_a_replica_mix_with_other_acts() {
        try (var days = new Days(AdministratorTest.module(), 0, true)) {
            assertThat(days.day(1, 8)).isEmpty();
        }
    }
}
