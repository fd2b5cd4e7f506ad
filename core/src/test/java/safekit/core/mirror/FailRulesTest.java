package safekit.core.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.core.mirror.SampleSettings.PULSE;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import safekit.core.base.ModuleState;
import safekit.core.generation.Boot;
import safekit.core.generation.Standing;
import safekit.core.generation.Tuple;

/** What a node does that may lack data which it has confirmed. */
class FailRulesTest {

    private static Settings settings() {
        return new SampleSettings(0).build();
    }

    @ParameterizedTest
    @EnumSource(names = {"SECONDARY", "ACCEPTING", "TAKING"})
    void a_secondary_that_cannot_apply_an_operation_does_not_serve(Phase phase) {
        MirrorState state = MirrorState.idle(settings(), Tuple.empty(0));
        state.phase = phase;
        state.role = ModuleState.SECOND;
        state.scripts = ModuleState.SECOND;
        state.pending = MirrorState.Pending.TAKE;
        state.settleToken = 5;
        Mirror.Step failed = Mirror.step(state, new Event.ReplicationFailed(0, "no space"));
        assertThat(failed.next().tuple().standing()).isEqualTo(Standing.STALE);
        assertThat(failed.next().tuple().boot()).isEqualTo(Boot.VOID);
        assertThat(failed.next().phase()).isEqualTo(Phase.CLOSING);
        Mirror.Step settled = Mirror.step(failed.next(), new Event.Settled(0, 5));
        assertThat(settled.next().phase()).isEqualTo(Phase.CLOSING);
    }

    /** The sender closes the stream when it cannot read a file, so no failure arrives here. */
    @Test
    void each_resync_that_breaks_off_doubles_the_pause() {
        MirrorState state = MirrorState.idle(settings(), Tuple.empty(0));
        for (int doublings = 0; doublings < 3; doublings++) {
            state.phase = Phase.RECEIVING;
            state.role = ModuleState.SECOND;
            state.scripts = ModuleState.SECOND;
            state.ending = null;
            state.running = state.receivesFrom;
            state = Mirror.step(state, new Event.StreamDown(0, "closed")).next();
            assertThat(RetryRules.mayTry(state)).isFalse();
            assertThat(state.receivesFrom - state.running)
                    .isEqualTo((settings().timeoutNanos() / 8) << doublings);
        }
    }

    /** For instance because its stream moved to another network soon after it was SECOND. */
    @Test
    void only_a_secondary_that_failed_waits_before_it_is_copied_to_again() {
        MirrorState state = MirrorState.idle(settings(), Tuple.empty(0));
        state.receivesFrom = state.running + 20 * PULSE;
        assertThat(RetryRules.mayTry(state)).isTrue();
        state.failures = 1;
        assertThat(RetryRules.mayTry(state)).isFalse();
        state.running = state.receivesFrom;
        assertThat(RetryRules.mayTry(state)).isTrue();
    }
}
