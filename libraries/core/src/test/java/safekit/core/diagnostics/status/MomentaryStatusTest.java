package safekit.core.diagnostics.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Severity;

/** Status in the seconds before heartbeats and checkers have noticed a failure. */
class MomentaryStatusTest {
    private static Member member(String node, ModuleState state, List<Problem> problems) {
        var condition =
                Condition.running(
                        new DisplayState(state, Substate.Ready), Condition.Copy.SAME, -1, "");
        return new Member(
                node,
                "",
                List.of(new Member.ConfiguredModule("db", Mode.MIRROR, condition)),
                problems);
    }

    private static Verdict status(List<Problem> ofPrimary) {
        return StatusEvaluator.of(
                "node2",
                List.of(
                        member("node1", ModuleState.PRIM, ofPrimary),
                        member("node2", ModuleState.SECOND, List.of()),
                        new Member("node3", "", List.of())),
                List.of());
    }

    @Test
    void all_is_not_well_while_a_node_of_the_module_does_not_confirm_it() {
        Verdict well = status(List.of());
        assertThat(well.unconfirmedBy(List.of("node3"), 1).severity()).isEqualTo(Severity.NOTICE);
        assertThat(well.unconfirmedBy(List.of("node1"), 1).problems())
                .singleElement()
                .returns(ProblemCode.NODE_UNREACHABLE, Problem::code)
                .returns("node1", Problem::node);
    }

    @Test
    void nobody_serves_after_a_start_has_reported_its_failure() {
        Problem failure = ApplicationProblems.failedScript("db", "start_prim", "", "");
        Verdict verdict =
                status(RecoveryProblems.withFailedStart(List.of(failure), failure, Mode.MIRROR));
        assertThat(verdict.modules().getFirst().serving()).isEmpty();
        assertThat(verdict.problems())
                .singleElement()
                .returns(Severity.CRITICAL, Problem::severity);
    }
}
