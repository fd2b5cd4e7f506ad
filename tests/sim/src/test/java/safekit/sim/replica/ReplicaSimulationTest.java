package safekit.sim.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReplicaSimulationTest {
    private static final int SEEDS = Integer.getInteger("sim.replica.seeds", 500);
    private static final Set<Rule> HISTORY_RULES =
            EnumSet.range(Rule.POINT_FOR_NEW_SECONDARY, Rule.DISCARD_PATCH);

    @Test
    void every_recovery_point_is_a_state_of_its_primary() {
        assertThat(firstViolation(ReplicaSimulation::run, EnumSet.allOf(Rule.class))).isEmpty();
    }

    @Test
    void a_rollback_leaves_the_old_or_the_new_state() {
        assertThat(firstViolation(HistorySimulation::run, EnumSet.allOf(Rule.class))).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void a_removed_rule_is_noticed(Rule removed) {
        Set<Rule> rules = EnumSet.complementOf(EnumSet.of(removed));
        Optional<String> violation =
                HISTORY_RULES.contains(removed)
                        ? firstViolation(HistorySimulation::run, rules)
                        : firstViolation(ReplicaSimulation::run, rules);
        assertThat(violation.orElse("nothing")).containsPattern(consequence(removed));
    }

    private static String consequence(Rule removed) {
        return switch (removed) {
            case TELL_SECONDARY, AWAIT_STORED, POINT_FOR_NEW_SECONDARY -> "full comparison";
            case SPARE_NAMED -> "a named recovery point has expired";
            case POINT_WHILE_HELD -> "not the state before the rollback";
            case IGNORE_JOIN, LOG_BEFORE_PATCH -> "paired nodes differ|on a mixture";
            case END_FEED -> "differs from its primary|the newest one is outdated";
            case SYNC_PATCH, REPEAT_PATCH, DISCARD_PATCH -> "the application starts";
            default -> "differs from its primary";
        };
    }

    private static Optional<String> firstViolation(
            BiFunction<Long, Set<Rule>, Optional<String>> simulation, Set<Rule> rules) {
        return LongStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> simulation.apply(seed, rules))
                .flatMap(Optional::stream)
                .findFirst();
    }
}
