package safekit.sim.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RecoverySimulationTest {
    private static List<String> violations(int seeds) {
        return LongStream.rangeClosed(1, seeds)
                .mapToObj(RecoverySimulation::run)
                .filter(each -> !each.isEmpty())
                .limit(5)
                .toList();
    }

    @Test
    void the_application_runs_once_the_faults_end() {
        assertThat(violations(500)).isEmpty();
    }

    @Test
    @Tag("slow")
    void also_in_a_hundred_thousand_schedules() {
        assertThat(violations(100_000)).isEmpty();
    }
}
