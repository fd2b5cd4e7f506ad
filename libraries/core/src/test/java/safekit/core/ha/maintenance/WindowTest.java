package safekit.core.ha.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.ha.maintenance.Announcement.Run;
import safekit.core.ha.maintenance.Directive.Supervision;
import safekit.core.ha.maintenance.Observation.Result;

/** How maintenance windows travel between nodes, and when they end. */
class WindowTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final long LATE = NOW + 3_600_000;
    private static final Window OPEN = Window.NONE.opened(NOW, 3600, "alice", "upgrade");

    private static Announcement seeing(Result result) {
        return new Announcement(OPEN, false, Run.NONE, result);
    }

    @Test
    void durations_need_a_unit_and_are_limited() {
        assertThat(Window.seconds("2h")).isEqualTo(7200);
        assertThat(Window.seconds("1d1h30m5s")).isEqualTo(91_805);
        assertThat(Window.seconds("45min")).isEqualTo(2700);
        for (String wrong :
                List.of("", "2", "0h", "-1h", "1.5h", "367d", "99999999999999999999h")) {
            assertThat(Window.seconds(wrong)).as(wrong).isNull();
        }
    }

    @Test
    void any_author_and_reason_fit_into_one_line_of_the_table() {
        String wide = Character.toString(0x1F600).repeat(500);
        for (String text : List.of("a;b\nc\u2028d ", "", wide)) {
            var sent =
                    new Announcement(
                            OPEN.opened(NOW, 5, text, text), true, Run.RUNNING, Result.SERVING);
            assertThat(Announcement.parse(sent.print())).isEqualTo(sent);
            assertThat(sent.print().getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(1300);
        }
        assertThat(Announcement.parse("")).isEqualTo(Announcement.NONE);
    }

    @Test
    void the_later_command_wins_even_on_a_node_whose_clock_is_behind() {
        Window closed = OPEN.closed(NOW - 86_400_000, "bob");
        assertThat(OPEN.newest(closed)).isEqualTo(closed);
        assertThat(closed.newest(OPEN)).isEqualTo(closed);
    }

    @Test
    void concurrent_commands_converge() {
        Window other = Window.NONE.opened(NOW, 60, "bob", "");
        assertThat(OPEN.newest(other)).isEqualTo(other.newest(OPEN));
    }

    @Test
    void an_extension_beats_the_expiry_on_a_node_that_was_cut_off() {
        Window extended = OPEN.opened(NOW + 60_000, 7200, "bob", "");
        assertThat(OPEN.expired().newest(extended)).isEqualTo(extended);
        assertThat(extended.reason()).isEqualTo("upgrade");
    }

    @Test
    void supervision_is_suspended_until_the_end_and_only_observes_afterwards() {
        Announcement own = seeing(Result.PENDING);
        assertThat(own.directive(NOW, false).supervision()).isEqualTo(Supervision.SUSPENDED);
        assertThat(own.directive(LATE, false).supervision()).isEqualTo(Supervision.OBSERVING);
        assertThat(Announcement.NONE.directive(NOW, false)).isEqualTo(Directive.NONE);
        Directive besideDrained = Announcement.NONE.directive(NOW, true);
        assertThat(Directive.parse(besideDrained.print()))
                .isEqualTo(new Directive(Supervision.ACTIVE, true, false));
        var running = new Announcement(OPEN, false, Run.RUNNING, Result.PENDING);
        assertThat(running.directive(LATE, false).supervision()).isEqualTo(Supervision.SUSPENDED);
    }

    @Test
    void a_window_expires_only_if_the_application_runs_and_no_node_would_restart_it() {
        Announcement serving = seeing(Result.SERVING);
        assertThat(serving.mayExpire(LATE, List.of(seeing(Result.STANDBY)))).isTrue();
        assertThat(serving.mayExpire(LATE, List.of())).isTrue();
        assertThat(serving.mayExpire(NOW, List.of())).isFalse();
        assertThat(serving.mayExpire(LATE, List.of(seeing(Result.FAILED)))).isFalse();
        assertThat(serving.mayExpire(LATE, List.of(seeing(Result.PENDING)))).isFalse();
        assertThat(seeing(Result.STANDBY).mayExpire(LATE, List.of(seeing(Result.STANDBY))))
                .isFalse();
    }

    @Test
    void a_checker_without_a_value_is_waited_for_but_not_for_ever() {
        var ready = new DisplayState(ModuleState.PRIM, Substate.Ready);
        Map<String, String> silent = Map.of("custom.db", "init", "proc.db", "up");
        assertThat(Observation.of(ready, silent, 59).result()).isEqualTo(Result.PENDING);
        assertThat(Observation.of(ready, silent, 60).result()).isEqualTo(Result.SERVING);
        assertThat(Observation.of(ready, Map.of("tcp.db", "down"), 600))
                .isEqualTo(new Observation(Result.FAILED, "tcp.db is down"));
    }

    @Test
    void a_window_of_a_clock_that_was_ahead_is_overdue_unless_it_is_a_repair() {
        long earlier = NOW - 86_400_000;
        assertThat(OPEN.isOverdue(NOW - 60_000)).isFalse();
        assertThat(OPEN.isOverdue(earlier)).isTrue();
        assertThat(Window.NONE.openedForRepair(NOW, "bob").isOverdue(earlier)).isFalse();
    }
}
