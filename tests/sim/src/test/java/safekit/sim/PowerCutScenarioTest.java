package safekit.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.ha.generation.SafetyRule;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.Phase;
import safekit.sim.disk.Layout;

/** Power cuts that take unsynced writes with them, at every step of a change or a copy. */
class PowerCutScenarioTest {
    private static final int TIMINGS = 150;
    private static final long STEP_NANOS = 200_000;

    @Test
    void both_lose_their_power_at_any_step_of_changes() {
        for (int timing = 0; timing < 2 * TIMINGS; timing++) {
            var play = new Scenario(timing, List.of());
            for (int i = 0; i < 6; i++) {
                play.prim().data.change(play.prim().draw());
            }
            play.pass(timing / 2 * STEP_NANOS);
            play.prim().powerOff();
            play.second().powerOff();
            play.pass(play.timeouts(1));
            assertThat(play.end()).as("timing " + timing).isEmpty();
        }
    }

    @Test
    void an_interrupted_copy_is_resumed() {
        int played = 0;
        for (int timing = 0; timing < 2 * TIMINGS; timing++) {
            var play = new Scenario(timing, List.of());
            played += copies(play) ? 1 : 0;
            play.pass(timing % 50 * STEP_NANOS);
            switch (timing % 5) {
                case 0 -> play.second().processDies(true);
                case 1 -> play.prim().processDies(true);
                case 2 -> play.second().powerOff();
                case 3 -> play.prim().powerOff();
                default -> {
                    play.prim().powerOff();
                    play.second().powerOff();
                }
            }
            play.pass(play.timeouts(1));
            assertThat(play.end()).as("timing " + timing).isEmpty();
        }
        assertThat(played).as("a script may fail in the simulation").isGreaterThan(TIMINGS);
    }

    /** The primary is alone for some changes, then the secondary is back. */
    private static boolean copies(Scenario play) {
        play.second().powerOff();
        play.until(() -> play.prim().phase() == Phase.ALONE);
        for (int i = 0; i < 6; i++) {
            play.prim().data.change(play.prim().draw());
            play.pass(play.pulses(1) / 4);
        }
        play.second().powerOn();
        for (int i = 0; i < 10 && play.second().phase() != Phase.RESYNCING; i++) {
            play.start(play.second(), Command.second);
            play.until(() ->
                    play.second().phase() == Phase.RESYNCING
                            || play.second().phase() == Phase.STOPPED);
        }
        return play.second().phase() == Phase.RESYNCING;
    }

    @Test
    void a_primary_that_dropped_its_peer_has_what_was_acknowledged() {
        for (int timing = 0; timing < TIMINGS; timing++) {
            assertThat(dropsAndLosesPower(timing, List.of())).as("timing " + timing).isEmpty();
        }
    }

    @Test
    void without_the_sync_only_the_stale_side_has_it() {
        boolean found = false;
        for (int timing = 0; timing < TIMINGS && !found; timing++) {
            found =
                    dropsAndLosesPower(timing, List.of(SafetyRule.SYNC_BEFORE_STANDING))
                            .startsWith("D1");
        }
        assertThat(found).isTrue();
    }

    /** Schedule 9 of docs/design/invariants.md. */
    private static String dropsAndLosesPower(int timing, List<SafetyRule> removed) {
        var play = new Scenario(timing, removed);
        play.prim().data.write(timing % Layout.PLACES);
        play.until(play.prim().data::quiet);
        play.prim().data.stall();
        play.until(() -> play.prim().phase() == Phase.ALONE);
        play.prim().powerOff();
        play.pass(play.timeouts(1));
        return play.end();
    }
}
