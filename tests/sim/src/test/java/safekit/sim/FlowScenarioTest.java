package safekit.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.ObjIntConsumer;
import org.junit.jupiter.api.Test;
import safekit.core.ha.generation.SafetyRule;
import safekit.core.ha.mirror.Phase;
import safekit.sim.disk.Layout;

/** The network of the replication fails, and another heartbeat goes on. */
class FlowScenarioTest {
    private static final int TIMINGS = 60;

    /** Plays with each pair that came together; the simulated mount fails now and then. */
    private static void withPairs(ObjIntConsumer<Scenario> run) {
        int pairs = 0;
        for (int timing = 0; timing < TIMINGS; timing++) {
            var play = new Scenario(timing, List.of());
            if (play.prim().phase() == Phase.PRIMARY) {
                pairs++;
                run.accept(play, timing);
                assertThat(play.end()).as("timing " + timing).isEmpty();
            }
        }
        assertThat(pairs).isGreaterThan(TIMINGS * 9 / 10);
    }

    /** If only one direction fails, the other node finds out. */
    @Test
    void the_two_part_and_the_primary_goes_on() {
        withPairs((play, timing) -> {
            boolean both = timing % 3 == 0;
            play.cutFlow(timing % 3 == 1 ? play.prim() : play.second(), both);
            play.pass(play.timeouts(1));
            assertThat(play.second().phase()).isNotEqualTo(Phase.SECONDARY);
            play.until(() -> play.prim().phase() == Phase.ALONE); // Datagrams may overtake.
            assertThat(play.prim().phase()).as("timing " + timing).isEqualTo(Phase.ALONE);
            play.writes(play.prim(), timing % Layout.PLACES);
        });
    }

    /** If only the other heartbeat fails, the nodes stay a pair. */
    @Test
    void the_two_stay_a_pair_without_the_other_heartbeat() {
        withPairs((play, timing) -> {
            play.cutLan("default");
            play.pass(play.timeouts(3));
            assertThat(play.prim().phase()).as("timing " + timing).isEqualTo(Phase.PRIMARY);
        });
    }

    /** If nothing is written, only the rule of the node that hears nothing parts the two. */
    @Test
    void each_node_notices_that_it_hears_nothing() {
        assertThat(pairs(List.of(), true)).isZero();
        assertThat(pairs(List.of(), false)).isZero();
        assertThat(pairs(List.of(SafetyRule.CUT_OFF_PRIMARY_DROPS), false)).isPositive();
        assertThat(pairs(List.of(SafetyRule.CUT_OFF_SECONDARY_LEAVES), true)).isPositive();
    }

    /**
     * How often the two are still a pair although one direction failed a while ago. The next write
     * would wait for {@code locktimeout}.
     */
    private static int pairs(List<SafetyRule> removed, boolean towardsSecondary) {
        int pairs = 0;
        for (int timing = 0; timing < TIMINGS / 3; timing++) {
            var play = new Scenario(timing, removed);
            if (play.prim().phase() != Phase.PRIMARY) {
                continue; // A simulated mount fails now and then.
            }
            play.cutFlow(towardsSecondary ? play.prim() : play.second(), false);
            play.pass(play.timeouts(2));
            pairs += play.prim().phase() == Phase.PRIMARY ? 1 : 0;
            assertThat(play.end()).as("timing " + timing).isEmpty();
        }
        return pairs;
    }
}
