package safekit.core.diagnostics.status;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.List;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Impact;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.recovery.Diagnosis;
import safekit.core.ha.recovery.Incident;

/** Describes what a module has done, or is waiting for, to keep its application running. */
public final class RecoveryProblems {
    private RecoveryProblems() {}

    /** Refines the problem of a failing checker. */
    public static Problem diagnosed(
            Problem checkerDown, Text error, Diagnosis diagnosis, Mode mode) {
        return switch (diagnosis) {
            case STARTING ->
                    outage(recoded(checkerDown, ProblemCode.APPLICATION_STARTING, error), mode);
            case OVERLOADED -> recoded(checkerDown, ProblemCode.APPLICATION_OVERLOADED, error);
            case ERROR -> outage(recoded(checkerDown, ProblemCode.APPLICATION_ERROR, error), mode);
            case HUNG, FAILED -> outage(checkerDown, mode);
        };
    }

    private static Problem recoded(Problem checkerDown, ProblemCode code, Text error) {
        return code.here()
                .in(checkerDown.module())
                .about(checkerDown.subject().item())
                .with("detail", error.equals(Text.empty()) ? error : phrase("detail", error))
                .fixedBy("safekit log application -m " + checkerDown.module());
    }

    /**
     * A start script that has reported its failure has left the clients without the application.
     */
    public static List<Problem> withFailedStart(List<Problem> open, Problem failure, Mode mode) {
        var all = new ArrayList<>(open);
        all.removeIf(each -> each.id().equals(failure.id()));
        all.add(outage(failure.with("advice", Text.empty()), mode));
        return all;
    }

    /** In a farm, other nodes may still run the application. */
    private static Problem outage(Problem problem, Mode mode) {
        return problem.with(mode == Mode.FARM ? Severity.WARNING : Severity.CRITICAL)
                .with(Impact.NOT_SERVING);
    }

    public static Problem retrying(String module, Incident incident, Mode mode) {
        Problem problem =
                ProblemCode.APPLICATION_FAILING
                        .here()
                        .in(module)
                        .about(incident.subject().replaceFirst("^proc\\.", ""))
                        .with("count", incident.restarts())
                        .with("seconds", Incident.MAX_DELAY_MILLIS / 1000)
                        .fixedBy("safekit log application -m " + module);
        if (incident.remedy() == Incident.Remedy.RESTART_ONLY) {
            return problem;
        }
        return outage(problem, mode).with(incident.isDown() ? Impact.NOT_SERVING : Impact.NONE);
    }

    public static Problem restarted(String module, int count) {
        return ProblemCode.RECENT_RESTARTS
                .here()
                .in(module)
                .with("count", count)
                .fixedBy(Fix.run("safekit log -m " + module).when("when.why"), resetLoop(module));
    }

    /** For a module that stops after {@code maxloop} restarts. */
    public static Problem restarted(String module, int count, int maxloop) {
        return count < maxloop
                ? restarted(module, count)
                : restarted(module, count)
                        .with(Severity.WARNING)
                        .with("limit", phrase("application.lastRestart"));
    }

    public static Problem handedOver(String module, String cause) {
        return ProblemCode.APPLICATION_HANDED_OVER
                .here()
                .in(module)
                .with(
                        "error",
                        cause.replace(Problem.REPORTER, "that node").replaceFirst("\\.$", ""))
                .fixedBy(
                        Fix.run("safekit log application -m " + module).when("when.why"),
                        resetLoop(module));
    }

    private static Fix resetLoop(String module) {
        return Fix.run("safekit resetloop -m " + module).when("when.fixed");
    }
}
