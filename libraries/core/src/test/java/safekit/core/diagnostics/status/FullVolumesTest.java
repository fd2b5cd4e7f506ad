package safekit.core.diagnostics.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.notification.ModuleSummary;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.Condition.Copy;
import safekit.core.ha.recovery.Diagnosis;
import safekit.core.ha.recovery.Incident;
import safekit.core.replication.volume.ImageProblems;

class FullVolumesTest {
    private static final String HINT = "HINT: This probably means that some data is corrupted";
    private static final Problem FAILED_START =
            ApplicationProblems.failedScript("db", "start_prim", "", HINT);
    private static final Problem RETRYING =
            ApplicationProblems.withErrors(
                    RecoveryProblems.retrying(
                            "db",
                            new Incident(
                                    "start_prim",
                                    Incident.Remedy.RESTART_FIRST,
                                    3,
                                    0,
                                    false,
                                    OptionalLong.empty()),
                            Mode.MIRROR),
                    HINT);

    private static Problem full(String node) {
        return ProblemCode.VOLUME_FULL
                .on(node)
                .in("db")
                .about("/srv/db")
                .with("shortage", Text.phrase("volume.full"));
    }

    private static Verdict status(Condition first, Condition second, Problem... ofFirst) {
        return StatusEvaluator.of(
                "node1",
                List.of(member("node1", first, ofFirst), member("node2", second)),
                List.of());
    }

    private static Member member(String node, Condition condition, Problem... problems) {
        var module = new Member.ConfiguredModule("db", Mode.MIRROR, condition);
        return new Member(node, "", List.of(module), List.of(problems));
    }

    private static Verdict paired(Problem... problems) {
        return status(ready(ModuleState.PRIM), ready(ModuleState.SECOND), problems);
    }

    private static Condition ready(ModuleState state) {
        return Condition.running(new DisplayState(state, Substate.Ready), Copy.SAME, -1, "");
    }

    private static Verdict stopped(Problem... problems) {
        return status(
                Condition.stopped(Copy.GOOD, Condition.End.BY_ITSELF, ""),
                Condition.stopped(Copy.OLD, Condition.End.BY_ITSELF, ""),
                problems);
    }

    private static boolean advisesRepair(Verdict verdict) {
        return verdict.problems().stream()
                .flatMap(each -> each.remedies().stream())
                .map(Fix::command)
                .anyMatch(command -> command.startsWith("safekit repair"));
    }

    /** The problem that status prints first. */
    private static ProblemPayload first(Verdict verdict) {
        var all =
                verdict.problems().stream().map(each -> ProblemPayload.of(each, verdict)).toList();
        return ProblemPayload.grouped(all).getFirst().getFirst();
    }

    @Test
    void a_full_volume_comes_first_and_needs_no_repair() {
        for (Verdict verdict :
                List.of(
                        paired(FAILED_START, RETRYING, full("node2"), full("node1")),
                        stopped(FAILED_START, full("node2"), full("node1")))) {
            assertThat(first(verdict).id()).isEqualTo("VOLUME_FULL/db/node1//srv/db");
            assertThat(first(verdict).cause()).contains("lack of space");
            assertThat(advisesRepair(verdict)).isFalse();
            assertThat(verdict.exitCode()).isEqualTo(4);
            assertThat(ModuleSummary.of(verdict).getFirst().text())
                    .endsWith("/srv/db on node1 is full");
        }
    }

    @Test
    void a_full_volume_also_comes_first_during_a_retry() {
        Problem down = ApplicationProblems.checkerDown("db", "tcp.db", Text.empty());
        Problem starting =
                RecoveryProblems.diagnosed(down, Text.empty(), Diagnosis.STARTING, Mode.MIRROR);
        assertThat(first(paired(starting, FAILED_START, full("node1"))).code())
                .isEqualTo("VOLUME_FULL");
    }

    @Test
    void the_volume_of_another_node_or_module_explains_nothing() {
        Problem[] problems = {FAILED_START, RETRYING, full("node2"), full("node1").in("web")};
        for (Verdict verdict : List.of(paired(problems), stopped(problems))) {
            assertThat(first(verdict).code()).isNotEqualTo("VOLUME_FULL");
            assertThat(advisesRepair(verdict)).isTrue();
        }
    }

    @Test
    void a_full_volume_does_not_explain_a_lost_link() {
        Problem link = ApplicationProblems.checkerDown("db", "intf.10.1.0.0", Text.empty());
        Verdict verdict = paired(link, full("node1"));
        assertThat(verdict.problems()).allMatch(each -> verdict.causeOf(each).isEmpty());
    }

    @Test
    void an_image_is_the_cause_only_if_it_is_exhausted() {
        var image = new ImageProblems("db", "/srv/db");
        Verdict full = paired(RETRYING, image.ofSpace(10L << 30, 9 << 20, 100, 50).getFirst());
        assertThat(first(full).code()).isEqualTo("IMAGE_NEARLY_FULL");
        assertThat(advisesRepair(full)).isFalse();

        Verdict low = paired(RETRYING, image.ofSpace(10L << 30, 900 << 20, 100, 50).getFirst());
        assertThat(first(low).code()).isEqualTo("APPLICATION_FAILING");
        assertThat(advisesRepair(low)).isTrue();
    }
}
