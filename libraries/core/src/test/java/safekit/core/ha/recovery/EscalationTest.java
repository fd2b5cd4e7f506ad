package safekit.core.ha.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.ha.recovery.Failure.Remedy;
import safekit.core.ha.recovery.Recovery.Action;

class EscalationTest {
    private static final Failure SERVER = new Failure("proc.db", Remedy.RESTART_FIRST);
    private static final long MINUTE = 60_000;

    private Recovery recovery = Recovery.NONE;
    private long now;

    private Action fails(Failure failure, Standby peer) {
        Recovery.Decision decision = recovery.failed(failure, peer, 3, now);
        recovery = decision.next();
        return decision.action();
    }

    private void worksFor(long millis) {
        recovery = recovery.observed(_ -> true, now).serving(true, now);
        now += millis;
        recovery = recovery.observed(_ -> true, now).serving(true, now);
    }

    @Test
    void the_last_node_retries_forever_with_a_growing_delay() {
        var seconds = new ArrayList<Long>();
        for (; now <= 1000 * MINUTE; now += 1000) {
            if (fails(SERVER, Standby.UNABLE) == Action.RESTART) {
                seconds.add(now / 1000);
            }
        }
        assertThat(seconds)
                .startsWith(0L, 5L, 15L, 35L, 75L, 135L, 195L)
                .endsWith(59_895L, 59_955L);
        assertThat(recovery.incidents().values()).allMatch(each -> each.persists(now));
    }

    @Test
    void repeated_crashes_fail_over_unless_the_peer_has_had_them_too() {
        for (int crash = 0; crash < 3; crash++) {
            assertThat(fails(SERVER, Standby.READY)).isEqualTo(Action.RESTART);
            worksFor(MINUTE);
        }
        assertThat(fails(SERVER, Standby.UNSTABLE)).isEqualTo(Action.RESTART);
        worksFor(MINUTE);
        assertThat(fails(SERVER, Standby.READY)).isEqualTo(Action.FAIL_OVER);
        assertThat(recovery.standby(now)).isEqualTo(Standby.UNSTABLE);
    }

    @Test
    void an_application_that_never_worked_here_is_returned() {
        var page = new Failure("http.site", Remedy.FAILOVER_ONLY);
        assertThat(fails(page, Standby.UNSTABLE)).isEqualTo(Action.FAIL_OVER);
        assertThat(recovery.standby(now)).isEqualTo(Standby.UNABLE);
    }

    @Test
    void the_node_where_it_last_worked_takes_it_back() {
        worksFor(MINUTE);
        assertThat(fails(SERVER, Standby.UNSTABLE)).isEqualTo(Action.RESTART);
        assertThat(fails(SERVER, Standby.UNSTABLE)).isEqualTo(Action.FAIL_OVER);
        assertThat(recovery.standby(now)).isEqualTo(Standby.UNSTABLE);
    }

    @Test
    void rare_crashes_never_add_up() {
        for (int crash = 0; crash < 10; crash++) {
            assertThat(fails(SERVER, Standby.READY)).isEqualTo(Action.RESTART);
            worksFor(10 * MINUTE);
        }
    }

    @Test
    void a_node_that_cannot_start_it_declines_the_role_for_longer_each_time() {
        for (long hold : List.of(15L, 60L, 240L, 960L, 1440L, 1440L)) {
            recovery = recovery.withoutIncidents();
            assertThat(fails(SERVER, Standby.UNSTABLE)).isEqualTo(Action.RESTART);
            assertThat(fails(SERVER, Standby.UNSTABLE)).isEqualTo(Action.FAIL_OVER);
            now += hold * MINUTE;
            assertThat(recovery.standby(now - 1)).isEqualTo(Standby.UNABLE);
            assertThat(recovery.standby(now)).isEqualTo(Standby.READY);
        }
    }

    @Test
    void an_error_page_causes_one_failover_and_no_restart() {
        var page = new Failure("http.site", Remedy.FAILOVER_ONLY);
        assertThat(fails(page, Standby.UNABLE)).isEqualTo(Action.WAIT);
        assertThat(fails(page, Standby.READY)).isEqualTo(Action.FAIL_OVER);
        now += 60 * MINUTE;
        assertThat(fails(page, Standby.READY)).isEqualTo(Action.WAIT);
    }

    @ParameterizedTest
    @CsvSource({
        // diagnosis, symptom, restarted, seconds down, idle and suspended, crowded
        "STARTING, REFUSED, true, 45, 45, 0, false",
        "STARTING, REFUSED, true, 7200, 2, 0, false",
        "STARTING, STARTING, false, 7200, 100, 0, false",
        "FAILED, REFUSED, true, 300, 300, 0, false",
        "FAILED, REFUSED, false, 30, 30, 0, false",
        "OVERLOADED, BUSY, false, 600, 600, 0, true",
        "ERROR, BUSY, false, 600, 600, 0, false",
        "OVERLOADED, TIMEOUT, false, 600, 2, 0, false",
        "OVERLOADED, TIMEOUT, false, 600, 600, 0, true",
        "HUNG, TIMEOUT, false, 30, 30, 0, false",
        "HUNG, TIMEOUT, true, 15, 0, 10, true",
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
        var seen =
                new Diagnosis.Evidence(
                        symptom,
                        restarted,
                        Duration.ofSeconds(down),
                        Duration.ofSeconds(idle),
                        Duration.ofSeconds(suspended),
                        crowded);
        assertThat(Diagnosis.of(seen, Duration.ofMinutes(5))).isEqualTo(expected);
    }

    @Test
    void a_start_that_hangs_after_a_failover_is_cut_short() {
        Duration configured = Duration.ofMinutes(5);
        assertThat(recovery.isOnTrial(Standby.READY)).isFalse();
        assertThat(recovery.isOnTrial(Standby.UNSTABLE)).isTrue();
        assertThat(Diagnosis.startTimeout(configured, true, 0)).hasMinutes(1);
        assertThat(Diagnosis.startTimeout(configured, true, 3)).hasMinutes(8);
        assertThat(Diagnosis.startTimeout(configured, false, 0)).hasMinutes(5);
        worksFor(MINUTE);
        assertThat(recovery.isOnTrial(Standby.UNSTABLE)).isFalse();
    }
}
