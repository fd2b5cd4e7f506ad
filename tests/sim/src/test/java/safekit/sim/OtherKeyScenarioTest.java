package safekit.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.core.ha.generation.SafetyRule;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.Phase;
import safekit.sim.disk.Layout;

/**
 * One node has another key or cluster configuration for a while, so each refuses what the other
 * says.
 */
@Tag("extended")
class OtherKeyScenarioTest {
    private static final int TIMINGS = 60;
    private static final List<SafetyRule> NO_SILENCE = List.of(SafetyRule.REFUSED_IS_NO_SILENCE);

    /**
     * The secondary is stopped, the primary gets a key of its own, and the secondary is started.
     */
    private static Scenario apart(Scenario play, Command start) {
        return apart(play, start, 3);
    }

    private static Scenario apart(Scenario play, Command start, int timeouts) {
        play.second().command(Command.stop);
        play.until(() -> play.prim().phase() == Phase.ALONE && play.prim().ready());
        play.until(() -> !play.second().hasProcess());
        play.anotherKey(play.prim());
        play.start(play.second(), start);
        play.pass(play.timeouts(timeouts));
        return play;
    }

    @Test
    void prim_beside_a_primary_that_is_not_understood_is_refused() {
        for (int timing = 0; timing < TIMINGS; timing++) {
            Scenario play = apart(new Scenario(timing, List.of()), Command.prim);
            assertThat(play.second().serving()).as("timing " + timing).isFalse();
            assertThat(play.end()).as("timing " + timing).isEmpty();
        }
        assertThat(apart(new Scenario(1, List.of()), Command.prim).traced())
                .contains("prim refused: the peer has another key");
        assertThat(IntStream.range(0, TIMINGS))
                .as("without the rule, both nodes serve with some timing")
                .anyMatch(timing ->
                        apart(new Scenario(timing, NO_SILENCE), Command.prim).second().serving());
    }

    /** The administrator waits for the answer of the command, which must not look like success. */
    @Test
    void prim_is_refused_as_soon_as_the_peer_is_heard() {
        for (int timing = 0; timing < TIMINGS; timing++) {
            Scenario play = apart(new Scenario(timing, List.of()), Command.prim, 0);
            play.until(() -> play.second().phase() == Phase.WAITING);
            play.pass(play.timeouts(1) / 2);
            assertThat(play.traced())
                    .as("timing " + timing)
                    .contains("prim refused: the peer has another key");
        }
    }

    @Test
    void primforce_is_the_word_of_an_administrator_who_looked() {
        Scenario play = apart(new Scenario(1, List.of()), Command.primforce, 0);
        play.until(() -> play.second().serving());
        assertThat(play.second().serving()).isTrue();
        play.pass(play.timeouts(3));
        assertThat(play.second().serving()).as("he was wrong: the primary serves").isFalse();
        assertThat(play.prim().serving()).isTrue();
    }

    @Test
    void a_split_brain_ends_although_one_node_got_another_key_in_it() {
        for (int timing = 0; timing < TIMINGS; timing++) {
            Scenario play = split(new Scenario(timing, List.of()));
            repairWithOtherKey(play, play.host(timing / 2 % 2));
            assertThat(play.prim().serving()).as("timing " + timing).isTrue();
            assertThat(play.second().serving()).as("timing " + timing).isFalse();
            assertThat(play.announcer()).as("timing " + timing).isSameAs(play.prim());
            assertThat(play.end()).as("timing " + timing).isEmpty();
        }
        Scenario without = split(new Scenario(1, List.of(SafetyRule.RIVALS_TELL_EACH_OTHER)));
        repairWithOtherKey(without, without.second());
        assertThat(without.end()).startsWith("D3");
    }

    @Test
    void it_ends_without_replicated_directories_too() {
        for (int timing = 0; timing < TIMINGS; timing++) {
            Scenario play = split(Scenario.withoutData(timing, List.of()));
            repairWithOtherKey(play, play.host(timing / 2 % 2));
            assertThat(Stream.of(play.prim(), play.second()).filter(Host::serving))
                    .as("timing " + timing)
                    .containsExactly(play.announcer());
            assertThat(play.end()).as("timing " + timing).isEmpty();
        }
    }

    @Test
    void clients_come_back_from_a_node_with_another_key_that_served_and_stopped_unheard() {
        for (int timing = 0; timing < TIMINGS; timing++) {
            Scenario play = split(new Scenario(timing, List.of()));
            play.second().command(Command.stop);
            play.until(() -> !play.second().hasProcess());
            repairWithOtherKey(play, play.second());
            assertThat(play.announcer()).as("timing " + timing).isSameAs(play.prim());
        }
    }

    /** Cuts everything between the hosts until both serve. */
    private static Scenario split(Scenario play) {
        play.cutFrom(play.prim(), true);
        play.cutFrom(play.second(), true);
        play.pass(play.timeouts(4));
        assertThat(List.of(play.prim().phase(), play.second().phase())).containsOnly(Phase.ALONE);
        return play;
    }

    private static void repairWithOtherKey(Scenario play, Host changed) {
        play.anotherKey(changed);
        play.cutFrom(play.prim(), false);
        play.cutFrom(play.second(), false);
        play.pass(play.timeouts(4));
    }

    @Test
    void a_start_waits_for_the_peer_and_goes_on_when_both_have_one_key() {
        for (int timing = 0; timing < TIMINGS; timing++) {
            Scenario play = apart(Scenario.withoutData(timing, List.of()), Command.start);
            assertThat(play.second().phase()).as("timing " + timing).isEqualTo(Phase.WAITING);
            assertThat(play.end()).as("timing " + timing).isEmpty();
        }
        Scenario without = apart(Scenario.withoutData(1, NO_SILENCE), Command.start);
        assertThat(without.second().serving()).isTrue();
    }

    @Test
    void a_peer_that_falls_silent_is_gone_after_one_timeout() {
        Scenario play = apart(Scenario.withoutData(1, List.of()), Command.start);
        play.prim().powerOff();
        play.pass(play.timeouts(1) + play.pulses(4));
        assertThat(play.second().serving()).isTrue();
    }

    @Test
    void a_secondary_that_no_longer_understands_its_primary_has_no_right_to_take_over() {
        for (int timing = 0; timing < TIMINGS; timing++) {
            assertThat(changedInSession(timing, List.of())).as("timing " + timing).isEmpty();
        }
        var removed = List.of(SafetyRule.REFUSED_SECONDARY_VOID, SafetyRule.REFUSED_IS_NO_SILENCE);
        assertThat(changedInSession(1, List.of(SafetyRule.REFUSED_SECONDARY_VOID)))
                .startsWith("D1");
        assertThat(changedInSession(1, removed)).isNotEmpty();
    }

    /**
     * The primary goes on alone, writes and dies. Only then does the secondary hear nothing at all.
     */
    private static String changedInSession(int timing, List<SafetyRule> removed) {
        var play = new Scenario(timing, removed);
        play.anotherKey(play.second());
        play.cutStream();
        play.until(() -> play.prim().phase() == Phase.ALONE);
        play.writes(play.prim(), timing % Layout.PLACES);
        play.pass(timing % 40 * 1_000_000L);
        play.prim().powerOff();
        play.pass(play.timeouts(4));
        return play.end();
    }
}
