package safekit.core.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import safekit.core.generation.Tuple;
import safekit.core.problem.Impact;
import safekit.core.status.StaleState;

/** What status reports between the last heartbeat of a node and the heartbeat timeout. */
class MissingHeartbeatsTest {
    private static MirrorState silentFor(Phase phase, Duration silence) {
        MirrorState state = MirrorState.idle(new SampleSettings(1).build(), Tuple.empty(0));
        state.phase = phase;
        state.running = silence.toNanos();
        return state;
    }

    @Test
    void the_data_is_not_safe_five_seconds_after_the_primary_lost_power() {
        var problems = StaleState.ofPeer("db", silentFor(Phase.SECONDARY, Duration.ofSeconds(5)));
        assertThat(problems).hasSize(1);
        assertThat(problems.getFirst().impact()).isEqualTo(Impact.NOT_REPLICATED);
        assertThat(problems.getFirst().reportedBy("node2").what())
                .matches("node2 has received no heartbeat from .* for 5 s");
    }

    @Test
    void a_late_heartbeat_and_a_node_that_is_alone_are_not_reported() {
        assertThat(StaleState.ofPeer("db", silentFor(Phase.PRIMARY, Duration.ofSeconds(1))))
                .isEmpty();
        assertThat(StaleState.ofPeer("db", silentFor(Phase.ALONE, Duration.ofSeconds(5))))
                .isEmpty();
    }
}
