package safekit.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.core.ha.generation.SafetyRule;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.Event;
import safekit.core.ha.mirror.MirrorState;
import safekit.core.ha.mirror.Phase;
import safekit.sim.disk.Layout;

/** Schedules that random search hardly finds, each with many timings. */
@Tag("slow")
class DirectedScenarioTest {
    private static final int TIMINGS = 150;

    @Test
    void secondary_that_wakes_from_a_long_pause_does_not_take_over() {
        for (int timing = 0; timing < TIMINGS; timing++) {
            assertThat(pausedSecondary(timing, List.of())).as("timing " + timing).isEmpty();
        }
    }

    @Test
    void without_the_rule_the_paused_secondary_loses_a_write() {
        boolean found = false;
        for (int timing = 0; timing < 8 * TIMINGS && !found; timing++) {
            found =
                    pausedSecondary(timing, List.of(SafetyRule.PAUSED_SECONDARY_VOID))
                            .startsWith("D1");
        }
        assertThat(found).isTrue();
    }

    /**
     * The primary goes on alone, writes and dies; then the secondary wakes up. The messages that
     * the primary sent after half of the timeout did not arrive, because they alone would be enough
     * to stop the secondary.
     */
    private static String pausedSecondary(int timing, List<SafetyRule> removed) {
        var play = new Scenario(timing, removed);
        play.second().pause(play.timeouts(1) + play.pulses(3));
        play.pass(play.timeouts(1) / 2 + timing % 40 * 1_000_000L);
        play.cutFrom(play.prim(), true);
        play.until(() -> play.prim().phase() == Phase.ALONE);
        play.writes(play.prim(), timing % Layout.PLACES);
        play.prim().powerOff();
        play.cutFrom(play.prim(), false);
        play.pass(play.timeouts(4));
        return play.end();
    }

    @Test
    void primary_that_wakes_to_silence_does_not_go_on() {
        for (int timing = 0; timing < TIMINGS; timing++) {
            assertThat(pausedPrimary(timing, List.of())).as("timing " + timing).isEmpty();
        }
    }

    @Test
    void without_the_rule_the_paused_primary_goes_on_without_a_write() {
        boolean found = false;
        for (int timing = 0; timing < TIMINGS && !found; timing++) {
            found = pausedPrimary(timing, List.of(SafetyRule.PAUSED_PRIMARY_ASKS)).startsWith("D1");
        }
        assertThat(found).isTrue();
    }

    @Test
    void a_primary_without_witness_has_no_address_any_more_when_the_secondary_takes_over() {
        withWitness(_ -> {});
    }

    /** The configuration changes while the nodes are a pair. */
    @Test
    void a_witness_that_was_removed_and_is_back_counts_again() {
        withWitness(play -> {
            witness(play, false);
            play.pass(play.pulses(2));
            witness(play, true);
        });
    }

    private static void withWitness(Consumer<Scenario> before) {
        int takenOver = 0;
        for (int timing = 0; timing < TIMINGS; timing++) {
            var play = new Scenario(timing, List.of(), true);
            before.accept(play);
            play.pass(timing % 40 * 5_000_000L);
            play.cutFrom(play.prim(), true);
            play.cutFrom(play.second(), true);
            play.until(() -> !addressed(play.prim()) || addressed(play.second()));
            assertThat(addressed(play.second())).as("timing " + timing).isFalse();
            play.until(() -> addressed(play.second()));
            takenOver += addressed(play.second()) ? 1 : 0;
            assertThat(play.end()).isEmpty();
        }
        // The simulated mount fails now and then.
        assertThat(takenOver).isGreaterThan(TIMINGS * 9 / 10);
    }

    /**
     * The witness was removed from the configuration, so it does not matter that the primary cannot
     * reach it.
     */
    @Test
    void a_witness_that_was_removed_keeps_nobody_from_serving() {
        int goneOn = 0;
        for (int timing = 0; timing < TIMINGS; timing++) {
            var play = new Scenario(timing, List.of(), true);
            play.second().powerOff();
            play.cutFrom(play.prim(), true);
            play.pass(timing * play.timeouts(1) / TIMINGS); // It may have begun to ask.
            witness(play, false);
            play.until(() -> play.prim().phase() != Phase.PRIMARY);
            goneOn += play.prim().phase() == Phase.ALONE ? 1 : 0;
            assertThat(play.end()).isEmpty();
        }
        assertThat(goneOn).isGreaterThan(TIMINGS * 9 / 10);
    }

    /** The module goes on when no wait rule is true any more, and not before. */
    @Test
    void who_starts_with_neither_peer_nor_witness_waits_quietly() {
        int woken = 0;
        for (int timing = 0; timing < TIMINGS / 5; timing++) {
            var play = new Scenario(timing, List.of(), true);
            Host host = play.prim();
            play.second().powerOff();
            play.until(() -> host.phase() == Phase.ALONE && host.ready());
            host.command(Command.stop);
            play.until(() -> host.phase() == Phase.STOPPED);
            play.cutFrom(host, true);
            int before = play.traced().length();
            play.start(host, Command.start);
            play.pass(play.timeouts(12));
            if (host.phase() == Phase.STOPPED) {
                continue; // A check before the start may fail in the simulation.
            }
            String log = play.traced().substring(before);
            assertThat(log).containsOnlyOnce("Action wait from").doesNotContain("Action wakeup");
            play.witnessAnswers(true);
            play.until(() -> host.phase() == Phase.ALONE);
            log = play.traced().substring(before);
            woken += host.phase() == Phase.ALONE ? 1 : 0;
            assertThat(log).containsOnlyOnce("Action wait from").containsOnlyOnce("Action wakeup");
        }
        assertThat(woken).isGreaterThan(TIMINGS / 6);
    }

    /** After a reboot without one of its volumes a node would serve an empty directory. */
    @Test
    void other_directories_are_served_by_order_of_an_administrator_only() {
        int serving = 0;
        for (int timing = 0; timing < TIMINGS / 5; timing++) {
            var play = new Scenario(timing, List.of());
            Host host = play.prim();
            play.second().powerOff();
            play.until(() -> host.phase() == Phase.ALONE && host.ready());
            host.command(Command.stop);
            play.until(() -> host.phase() == Phase.STOPPED);
            host.disk.anchors = List.of();
            play.start(host, Command.start);
            play.pass(play.timeouts(5));
            assertThat(host.phase()).isIn(Phase.WAITING, Phase.STOPPED);
            for (Command command : List.of(Command.prim, Command.start)) {
                host.command(Command.stop);
                play.until(() -> host.phase() == Phase.STOPPED);
                play.start(host, command);
                play.until(() -> host.phase() == Phase.ALONE);
            }
            serving += host.phase() == Phase.ALONE ? 1 : 0;
        }
        // The simulated check before a start fails now and then.
        assertThat(serving).isGreaterThan(TIMINGS / 6);
    }

    /** A witness counts wherever a decision relies on silence (docs/decisions/040). */
    @Test
    void two_that_hear_each_other_need_no_witness() {
        int serving = 0;
        for (int timing = 0; timing < TIMINGS / 5; timing++) {
            var play = new Scenario(timing, List.of(), true);
            for (Host each : List.of(play.second(), play.prim())) {
                each.command(Command.stop);
                play.until(() -> each.phase() == Phase.STOPPED);
            }
            play.witnessAnswers(false);
            play.start(play.second(), Command.start);
            play.start(play.prim(), Command.start);
            play.until(() -> play.prim().phase().hasRole());
            serving += play.prim().phase().hasRole() ? 1 : 0;
            assertThat(play.end()).isEmpty();
        }
        // The simulated check before a start fails now and then.
        assertThat(serving).isGreaterThan(TIMINGS / 6);
    }

    private static void witness(Scenario play, boolean configured) {
        for (Host each : List.of(play.prim(), play.second())) {
            each.raise(now -> new Event.WitnessConfigured(now, configured));
        }
    }

    private static boolean addressed(Host host) {
        MirrorState state = host.state();
        return state != null && state.addressed();
    }

    /**
     * The secondary takes over, writes, and loses its power. None of that has reached the old
     * primary.
     */
    private static String pausedPrimary(int timing, List<SafetyRule> removed) {
        var play = new Scenario(timing, removed, true);
        play.prim().pause(play.timeouts(3));
        play.cutFrom(play.second(), true);
        play.until(() ->
                play.second().phase() == Phase.ALONE && play.second().application().mounted());
        play.writes(play.second(), timing % Layout.PLACES);
        play.pass(play.pulses(1));
        play.second().powerOff();
        play.cutFrom(play.second(), false);
        play.pass(play.timeouts(6));
        return play.end();
    }

    @Test
    void primary_process_is_back_just_before_the_secondary_decides() {
        for (int timing = 0; timing < TIMINGS; timing++) {
            var play = new Scenario(timing, List.of());
            play.cutFrom(play.prim(), true);
            play.pass(play.timeouts(1) - play.pulses(3) + timing * 5_000_000L);
            play.prim().processDies(true);
            play.pass(play.timeouts(1));
            play.prim().data.write(0);
            play.second().data.write(2);
            assertThat(play.end()).as("timing " + timing).isEmpty();
        }
    }

    @Test
    void prim_on_one_node_while_the_other_starts() {
        for (int timing = 0; timing < TIMINGS; timing++) {
            var play = new Scenario(timing, List.of());
            play.second().command(Command.stop);
            play.pass(play.timeouts(3));
            play.prim().data.write(3);
            play.prim().command(Command.stop);
            play.pass(play.timeouts(3));
            play.start(play.host(0), timing % 2 == 0 ? Command.prim : Command.start);
            play.pass(timing * 2_000_000L);
            play.start(play.host(1), timing % 2 == 0 ? Command.start : Command.prim);
            play.pass(play.timeouts(3));
            assertThat(play.end()).as("timing " + timing).isEmpty();
        }
    }

    @Test
    void primary_crashes_between_stale_and_remote_stop() {
        for (int timing = 0; timing < TIMINGS; timing++) {
            var play = new Scenario(timing, List.of());
            play.prim().data.write(4);
            play.pass(play.pulses(1));
            Host stopping = play.prim();
            stopping.command(Command.stop);
            play.until(() -> stopping.phase() == Phase.PRIMARY_STOPPING);
            stopping.process().crashSoon(timing % 12, timing % 2 == 0);
            play.pass(play.timeouts(4));
            assertThat(play.end()).as("timing " + timing).isEmpty();
        }
    }

    @Test
    void the_stream_breaks_during_a_swap() {
        for (int timing = 0; timing < TIMINGS; timing++) {
            var play = new Scenario(timing, List.of());
            Host old = play.prim();
            old.command(Command.swap);
            play.until(() -> old.phase() == Phase.SWITCHING_OVER);
            play.pass(timing * 300_000L);
            play.host(timing % 2).stream().close();
            play.pass(play.timeouts(4));
            assertThat(play.end()).as("timing " + timing).isEmpty();
        }
    }

    /** The secondary is gone, so writes that wait for it can only fail. */
    @Test
    void a_stop_during_a_swap_leaves_no_call_unanswered() {
        for (int timing = 0; timing < TIMINGS; timing++) {
            var play = new Scenario(timing, List.of());
            Host old = play.prim();
            old.command(Command.swap);
            play.until(() -> old.phase() == Phase.SWITCHING_OVER);
            play.cutFrom(old, true);
            old.data.write(timing % Layout.PLACES);
            play.pass(timing * 300_000L);
            old.command(Command.stopstart);
            play.pass(play.timeouts(2));
            assertThat(play.end()).as("timing " + timing).isEmpty();
        }
    }

    /** The node that is stopped does not come back, so the other one must not wait for it. */
    @Test
    void who_is_left_after_a_stop_during_a_swap_serves() {
        for (int timing = 0; timing < 2 * TIMINGS; timing++) {
            var play = new Scenario(timing, List.of());
            Host stopped = timing / 2 % 2 == 0 ? play.prim() : play.second();
            Host left = stopped.equals(play.prim()) ? play.second() : play.prim();
            Phase during =
                    stopped.equals(play.prim()) ? Phase.SWITCHING_OVER : Phase.ACCEPTING_SWITCHOVER;
            play.prim().command(Command.swap);
            play.until(() -> stopped.phase() == during);
            play.pass(timing * 150_000L);
            stopped.command(Command.stop);
            play.until(() -> stopped.phase() == Phase.STOPPED && left.phase() == Phase.ALONE);
            // If the simulated mount fails, the node does not serve.
            assertThat(left.phase()).as("timing " + timing).isIn(Phase.ALONE, Phase.STOPPED);
            assertThat(play.end()).as("timing " + timing).isEmpty();
        }
    }

    @Test
    void the_disk_of_a_node_fails_when_a_decision_waits_for_it() {
        for (int timing = 0; timing < TIMINGS; timing++) {
            var play = new Scenario(timing, List.of());
            play.prim().data.write(1);
            play.pass(play.pulses(1));
            (timing % 2 == 0 ? play.prim() : play.second()).data.nextSyncFails();
            if (timing % 3 == 0) {
                play.prim().command(Command.stop);
            } else if (timing % 3 == 1) {
                play.second().processDies(true);
            } else {
                play.prim().processDies(true);
            }
            play.pass(play.timeouts(4));
            assertThat(play.end()).as("timing " + timing).isEmpty();
        }
    }

    /** When a module stops, start scripts that have not begun do not begin any more. */
    @Test
    void a_stop_during_a_takeover_starts_no_application() {
        int played = 0;
        for (int timing = 0; timing < TIMINGS / 3; timing++) {
            var play = new Scenario(timing, List.of());
            Host second = play.second();
            String starts = "N" + second.index + " begins start_prim";
            play.prim().command(Command.stop);
            play.until(() -> second.phase() == Phase.ALONE);
            boolean begun = play.traced().contains(starts);
            second.command(Command.stop);
            play.until(() -> second.phase() == Phase.STOPPED);
            assertThat(play.traced().contains(starts)).as("timing " + timing).isEqualTo(begun);
            played += begun ? 0 : 1;
            assertThat(play.end()).isEmpty();
        }
        assertThat(played).isGreaterThan(TIMINGS / 6);
    }

    /**
     * {@code defaultprim="lastprim"}. With every other timing the primary loses its power instead
     * of stopping.
     */
    @Test
    void the_last_primary_gets_the_application_back() {
        int back = 0;
        for (int timing = 0; timing < TIMINGS / 3; timing++) {
            var play = Scenario.lastPrim(timing);
            Host last = play.prim();
            if (timing % 2 == 0) {
                last.powerOff();
            } else {
                last.command(Command.stop);
            }
            play.until(() -> play.second().phase() == Phase.ALONE && play.second().ready());
            play.until(() -> last.phase() == Phase.STOPPED);
            last.powerOn();
            play.start(last, Command.start);
            play.until(() -> last.phase() == Phase.RESYNCING);
            play.host(0).stream().close();
            play.until(() -> last.phase() == Phase.PRIMARY);
            back += last.phase() == Phase.PRIMARY ? 1 : 0;
            assertThat(play.end()).as("timing " + timing).isEmpty();
        }
        assertThat(back).isGreaterThan(TIMINGS / 4);
    }

    @Test
    void deaf_primary_and_then_a_total_cut() {
        for (int timing = 0; timing < TIMINGS; timing++) {
            var play = new Scenario(timing, List.of());
            play.cutFrom(play.second(), true);
            play.pass(timing * 15_000_000L);
            play.cutFrom(play.prim(), true);
            play.prim().data.write(5);
            play.pass(play.timeouts(3));
            assertThat(play.end()).as("timing " + timing).isEmpty();
        }
    }
}
