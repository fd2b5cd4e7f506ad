package safekit.core.ha.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.ha.mirror.Command;

class EscalationTest {
    private static final long MINUTE = 60_000;

    private final Driver node = new Driver("escalate");
    private final List<Effect> restart = List.of(new Effect.RestartServices(List.of(node.server)));
    private final List<Effect> failover = failoverFor(Driver.PROCESS);

    private static List<Effect> failoverFor(String subject) {
        return List.of(new Effect.FailOver(subject, Driver.command(Command.stopstart)));
    }

    private List<Effect> crashes(Standby peer) {
        node.peer = peer;
        return node.crashes();
    }

    private List<Effect> showsErrors(Standby peer) {
        node.peer = peer;
        node.checkFails(Symptom.ERROR);
        return node.ruleFires(Command.stopstart);
    }

    @Test
    void the_last_node_retries_forever_with_a_growing_delay() {
        var seconds = new ArrayList<Long>();
        for (long second = 0; second <= 100 * 60; second++, node.now += 1000) {
            if (crashes(Standby.UNABLE).equals(restart)) {
                seconds.add(second);
            }
        }
        assertThat(seconds).startsWith(0L, 5L, 15L, 35L, 75L, 135L, 195L).endsWith(5_895L, 5_955L);
        assertThat(node.state.incidents()).singleElement().matches(each -> each.persists(node.now));
        assertThat(node.state.serverKeepsFailing(node.situation())).isTrue();
    }

    @Test
    void repeated_crashes_fail_over_unless_the_peer_has_had_them_too() {
        for (int crash = 0; crash < 3; crash++) {
            assertThat(crashes(Standby.READY)).isEqualTo(restart);
            node.worksFor(MINUTE);
        }
        assertThat(crashes(Standby.UNSTABLE)).isEqualTo(restart);
        node.worksFor(MINUTE);
        assertThat(crashes(Standby.READY)).isEqualTo(failover);
        assertThat(node.state.standby(node.now)).isEqualTo(Standby.UNSTABLE);
    }

    @Test
    void an_application_that_never_worked_here_is_returned() {
        assertThat(showsErrors(Standby.UNSTABLE)).isEqualTo(failoverFor(Driver.CHECKER));
        assertThat(node.state.standby(node.now)).isEqualTo(Standby.UNABLE);
    }

    @Test
    void the_node_where_it_last_worked_takes_it_back() {
        node.worksFor(MINUTE);
        assertThat(crashes(Standby.UNSTABLE)).isEqualTo(restart);
        assertThat(crashes(Standby.UNSTABLE)).isEqualTo(failover);
        assertThat(node.state.standby(node.now)).isEqualTo(Standby.UNSTABLE);
    }

    @Test
    void rare_crashes_never_add_up() {
        for (int crash = 0; crash < 10; crash++) {
            assertThat(crashes(Standby.READY)).isEqualTo(restart);
            node.worksFor(10 * MINUTE);
        }
    }

    @Test
    void a_node_that_cannot_start_it_declines_the_role_for_longer_each_time() {
        for (long hold : List.of(15L, 60L, 240L, 960L, 1440L, 1440L)) {
            node.getsRoleBack();
            assertThat(crashes(Standby.UNSTABLE)).isEqualTo(restart);
            assertThat(crashes(Standby.UNSTABLE)).isEqualTo(failover);
            node.now += hold * MINUTE;
            assertThat(node.state.standby(node.now - 1)).isEqualTo(Standby.UNABLE);
            assertThat(node.state.standby(node.now)).isEqualTo(Standby.READY);
        }
    }

    @Test
    void an_administrator_ends_the_hold() {
        showsErrors(Standby.READY);
        node.observe(new Observation.Reset());
        assertThat(node.state.standby(node.now)).isEqualTo(Standby.READY);
    }

    @Test
    void an_error_page_causes_one_failover_and_no_restart() {
        assertThat(showsErrors(Standby.UNABLE)).isEmpty();
        node.peer = Standby.READY;
        assertThat(node.tick()).isEqualTo(failoverFor(Driver.CHECKER));
        node.now += 60 * MINUTE;
        assertThat(showsErrors(Standby.READY)).isEmpty();
    }

    @Test
    void nothing_is_done_during_maintenance() {
        node.supervised = false;
        assertThat(crashes(Standby.READY)).isEmpty();
        node.supervised = true;
        assertThat(node.tick()).isEqualTo(restart);
    }

    @Test
    void other_commands_are_executed_as_they_are() {
        var stopstart = Driver.command(Command.stopstart);
        node.resources.put("ip.10.0.0.1", "down");
        assertThat(
                        node.observe(
                                new Observation.RuleFired(
                                        "ip_failure", List.of("ip.10.0.0.1"), stopstart)))
                .isEmpty();
        assertThat(
                        node.observe(
                                new Observation.ProcessFailed(
                                        node.server, Driver.command(Command.stop))))
                .isEmpty();
        assertThat(node.observe(new Observation.StartFailed(stopstart)))
                .as("no script runs")
                .isEmpty();
        assertThat(
                        new Driver("maxloop")
                                .observe(new Observation.ProcessFailed(node.server, stopstart)))
                .isEmpty();
    }

    @Test
    void a_step_leaves_its_input_unchanged() {
        node.worksFor(MINUTE);
        Recovery before = node.state;
        for (int attempt = 0; attempt < 2; attempt++) {
            node.state = before;
            node.checkFails(Symptom.FAILED);
            assertThat(crashes(Standby.READY)).isEqualTo(restart);
        }
        assertThat(before.incidents()).isEmpty();
        assertThat(before.diagnosis(Driver.CHECKER)).isNull();
    }
}
