package safekit.sim.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RecoverySimulationTest {
    private static List<String> violations(LongFunction<String> simulation, int seeds) {
        return LongStream.rangeClosed(1, seeds)
                .mapToObj(simulation)
                .filter(each -> !each.isEmpty())
                .limit(3)
                .toList();
    }

    @Test
    void a_cluster_is_never_much_worse_than_one_server() {
        assertThat(violations(RecoverySimulation::compare, 200)).isEmpty();
    }

    @Test
    void the_application_runs_once_overlapping_faults_end() {
        assertThat(violations(RecoverySimulation::disturb, 20)).isEmpty();
    }

    @Test
    @Tag("slow")
    void also_in_many_more_schedules() {
        assertThat(violations(RecoverySimulation::compare, 5_000)).isEmpty();
        assertThat(violations(RecoverySimulation::disturb, 2_000)).isEmpty();
    }
}
