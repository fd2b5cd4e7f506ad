package safekit.core.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.core.mirror.SampleSettings.PULSE;

import org.junit.jupiter.api.Test;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.generation.Tuple;

/**
 * After a split brain clients still send to the node that gave its addresses up, until the other
 * node announces them.
 */
class SplitOverTest {
    private static final Effect AGAIN = new Effect.AnnounceAddresses();

    private static MirrorState afterSplit() {
        var settings = new SampleSettings(0).withAddresses().build();
        MirrorState state = MirrorState.idle(settings, Tuple.empty(0));
        state.phase = Phase.ALONE;
        state.role = ModuleState.ALONE;
        state.scripts = ModuleState.ALONE;
        state.addressed = true;
        state.splitSeen = true;
        return state;
    }

    private static Beat stopped(long sequence) {
        var shown = new DisplayState(ModuleState.STOP, Substate.NotReady);
        return new Beat(
                1,
                0,
                sequence,
                0,
                Phase.STOPPED,
                shown,
                false,
                false,
                false,
                false,
                false,
                false,
                true,
                true,
                true,
                0,
                Tuple.empty(0),
                9,
                Verb.NONE,
                0,
                0);
    }

    @Test
    void the_winner_announces_once_when_the_loser_serves_no_more() {
        Mirror.Step heard = Mirror.step(afterSplit(), new Event.BeatHeard(1, 0, stopped(1)));
        assertThat(heard.effects()).contains(AGAIN);
        Mirror.Step next = Mirror.step(heard.next(), new Event.BeatHeard(2, 0, stopped(2)));
        assertThat(next.effects()).doesNotContain(AGAIN);
    }

    @Test
    void the_winner_announces_when_the_loser_is_silent() {
        MirrorState state = afterSplit();
        boolean announced = false;
        for (int turn = 1; turn < 30; turn++) {
            Mirror.Step step = Mirror.step(state, new Event.Turn(turn * PULSE / 2));
            state = step.next();
            announced |= step.effects().contains(AGAIN);
        }
        assertThat(announced).isTrue();
    }
}
