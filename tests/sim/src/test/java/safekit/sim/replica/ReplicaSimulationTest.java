package safekit.sim.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReplicaSimulationTest {
    private static final int SEEDS = Integer.getInteger("sim.replica.seeds", 500);

    @Test
    void every_recovery_point_is_a_state_of_its_primary() {
        assertThat(firstViolation(EnumSet.allOf(Rule.class))).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void a_removed_rule_is_noticed(Rule removed) {
        boolean costsOnlyTime = removed == Rule.TELL_SECONDARY || removed == Rule.AWAIT_STORED;
        assertThat(firstViolation(EnumSet.complementOf(EnumSet.of(removed))).orElse("nothing"))
                .contains(costsOnlyTime ? "full comparison" : "differs from its primary");
    }

    private static Optional<String> firstViolation(Set<Rule> rules) {
        return LongStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> ReplicaSimulation.run(seed, rules))
                .flatMap(Optional::stream)
                .findFirst();
    }
}
