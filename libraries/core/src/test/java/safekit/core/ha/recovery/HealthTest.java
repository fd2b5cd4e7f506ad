package safekit.core.ha.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.ha.mirror.Command;

class HealthTest {
    private final Driver node = new Driver("escalate");

    @ParameterizedTest
    @CsvSource({
        // diagnosis, symptom, restarted, seconds down, idle and suspended, crowded
        "STARTING, REFUSED, true, 46, 46, 0, false",
        "STARTING, REFUSED, true, 7200, 2, 0, false",
        "STARTING, STARTING, false, 7200, 100, 0, false",
        "FAILED, REFUSED, true, 300, 300, 0, false",
        "FAILED, REFUSED, false, 30, 30, 0, false",
        "OVERLOADED, BUSY, false, 600, 600, 0, true",
        "ERROR, BUSY, false, 600, 600, 0, false",
        "OVERLOADED, TIMEOUT, false, 600, 2, 0, false",
        "OVERLOADED, TIMEOUT, false, 600, 600, 0, true",
        "HUNG, TIMEOUT, false, 30, 30, 0, false",
        "HUNG, TIMEOUT, true, 16, 0, 10, true",
        "ERROR, ERROR, true, 600, 600, 0, false",
    })
    void a_failed_check_is_diagnosed(
            Diagnosis expected,
            Symptom symptom,
            boolean restarted,
            int down,
            int idle,
            int suspended,
            boolean crowded) {
        if (!restarted) {
            node.worksFor(1000);
        }
        node.checkFails(symptom);
        for (int left = down; left > 0; left -= 2) {
            node.sample(left > idle, left <= suspended, crowded ? 32 : 31);
        }
        assertThat(node.state.diagnosis(Driver.CHECKER)).isEqualTo(expected);
    }

    @Test
    void a_server_is_killed_after_25_idle_seconds_without_an_answer() {
        node.worksFor(1000);
        node.checkFails(Symptom.TIMEOUT);
        assertThat(node.ruleFires(Command.restart)).isEmpty();
        assertThat(idleSecondsUntil(new Effect.KillServer(node.server))).isEqualTo(26);
    }

    @Test
    void time_that_replication_takes_is_not_idle() {
        node.worksFor(1000);
        node.writesWait = true;
        node.checkFails(Symptom.TIMEOUT);
        node.ruleFires(Command.restart);
        assertThat(idleSecondsUntil(new Effect.KillServer(node.server))).isNegative();
    }

    @Test
    void a_stop_does_not_wait_for_a_server_that_gave_no_answer() {
        node.checkFails(Symptom.TIMEOUT);
        begin("stop_prim");
        assertThat(idleSecondsUntil(new Effect.KillServer(node.server))).isEqualTo(10);
    }

    @Test
    void a_stop_waits_for_a_server_that_has_answered() {
        node.worksFor(1000);
        begin("stop_prim");
        assertThat(idleSecondsUntil(new Effect.KillServer(node.server))).isNegative();
    }

    @Test
    void a_start_script_is_cut_off_only_after_a_failover_and_later_each_time() {
        var kill = new Effect.KillScript("start_prim");
        node.peer = Standby.READY;
        begin("start_prim");
        assertThat(idleSecondsUntil(kill)).isNegative();
        for (int seconds : List.of(60, 120, 240, 480)) {
            node.peer = Standby.UNSTABLE;
            begin("stop_prim");
            begin("start_prim");
            assertThat(idleSecondsUntil(kill)).isEqualTo(seconds);
            node.script = "";
            assertThat(node.tick()).singleElement().isInstanceOf(Effect.FailOver.class);
        }
    }

    private void begin(String script) {
        node.script = script;
        node.resources.clear();
        node.observe(new Observation.StepBegins());
        node.tick();
    }

    /** Negative if an hour passes without the effect. */
    private int idleSecondsUntil(Effect expected) {
        for (int seconds = 2; seconds <= 3600; seconds += 2) {
            if (node.sample(false, false, 0).contains(expected)) {
                return seconds;
            }
        }
        return -1;
    }
}
