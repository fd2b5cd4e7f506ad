package safekit.core.diagnostics.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.core.diagnostics.problem.Suspension;
import safekit.core.ha.maintenance.Reports;

/** The primary is gone, and the secondary waits because an administrator has suspended failover. */
class SuspendedFailoverTest {
    private static final String OLD_DATA = "rfs_notuptodate_server";
    private static final Reports REPORTS = new Reports(Long::toString);

    private static Problem maintenance(String module) {
        return ProblemCodec.uncoded("in maintenance", "")
                .in(module)
                .with(new Suspension(Suspension.MAINTENANCE, 1, 2, "root", ""));
    }

    private static String cause(String rule, Problem problem) {
        var state = new DisplayState(ModuleState.WAIT, Substate.NotReady);
        var copy = rule.equals(OLD_DATA) ? Condition.Copy.SAME : Condition.Copy.NONE;
        var db =
                new Member.ConfiguredModule(
                        "db", Mode.MIRROR, Condition.running(state, copy, -1, rule));
        var members =
                List.of(
                        new Member("node1", Member.NO_HEARTBEAT, List.of()),
                        new Member("node2", "", List.of(db), List.of(problem)));
        return StatusEvaluator.of("node2", members, List.of()).problems().getFirst().cause();
    }

    @Test
    void status_names_the_maintenance() {
        assertThat(cause(OLD_DATA, maintenance("db")))
                .startsWith("node2 does not take over, because the module is in maintenance.");
        assertThat(cause("failover_off", maintenance("db")))
                .isEqualTo("It does not take over, because the module is in maintenance.");
    }

    @Test
    void status_names_a_maintenance_command_and_the_failover_switch() {
        assertThat(cause(OLD_DATA, REPORTS.run("db", "root", 1, false)))
                .contains("because of safekit maintenance run.");
        assertThat(cause(OLD_DATA, REPORTS.switchedOff("db", "failover", "root", 1)))
                .contains("because failover is off.");
    }

    @Test
    void a_pair_can_fail_over_unless_that_is_suspended() {
        Problem off = REPORTS.switchedOff("db", "failover", "root", 1);
        assertThat(canFailOver("primary", off)).isTrue();
        assertThat(canFailOver("secondary", off)).isFalse();
        assertThat(canFailOver("secondary", maintenance("db"))).isFalse();
        assertThat(canFailOver("secondary", maintenance("web"))).isTrue();
    }

    private static boolean canFailOver(String node, Problem problem) {
        var line =
                new Verdict.Line("db", Mode.MIRROR, List.of("primary"), true, "", true, null, null);
        var member = new Member(node, "", List.of(), List.of(problem));
        return new Verdict(node, List.of(member), List.of(line), List.of()).canFailOver(line);
    }

    @Test
    void other_modules_and_other_switches_are_not_blamed() {
        for (var other :
                List.of(maintenance("web"), REPORTS.switchedOff("db", "errd", "root", 1))) {
            assertThat(cause(OLD_DATA, other))
                    .isEqualTo("node1 may have newer data, so bring it back first.");
        }
    }
}
