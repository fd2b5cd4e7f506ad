package safekit.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.core.ha.generation.SafetyRule;
import safekit.sim.options.SimulationOptions;

@Tag("extended")
class FewestStepsTest {
    private static final SimulationOptions FAULTY =
            SimulationOptions.without(false, List.of(SafetyRule.NEW_ID_BEFORE_ALONE));

    @Test
    void a_long_seed_is_shortened_to_steps_that_break_the_same_invariant() {
        long seed =
                LongStream.rangeClosed(1, 5_000)
                        .filter(each -> Simulation.steps(each).size() >= 50)
                        .filter(each -> !Simulation.run(each, FAULTY).violation().isEmpty())
                        .findFirst()
                        .orElseThrow();
        String kind = Simulation.run(seed, FAULTY).kind();

        List<Integer> steps = FewestSteps.of(seed, FAULTY);

        assertThat(steps).hasSizeBetween(1, 15);
        assertThat(Simulation.run(seed, FAULTY, steps).kind()).isEqualTo(kind);
        for (int needless : steps) {
            List<Integer> fewer = steps.stream().filter(step -> step != needless).toList();
            assertThat(Simulation.run(seed, FAULTY, fewer).kind()).isNotEqualTo(kind);
        }
    }
}
