package safekit.core.diagnostics.status;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.List;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;

/** Describes the failures of an application that its scripts, checkers and monitoring reveal. */
public final class ApplicationProblems {

    private ApplicationProblems() {}

    /**
     * Only a warning: a script that has started the application may end with a failing command.
     *
     * @param errors what the application has logged meanwhile; may be empty
     */
    public static Problem failedScript(String module, String script, String output, String errors) {
        // Beside the application's errors, the script's conclusion is enough.
        String ending =
                errors.isEmpty() ? output : output.strip().lines().reduce("", (_, last) -> last);
        String quoted = lastLines(ending);
        Problem problem =
                ProblemCode.START_SCRIPT_FAILED
                        .here()
                        .in(module)
                        .about(script)
                        .with("advice", phrase("application.exitCode"))
                        .with(
                                "output",
                                quoted.isEmpty()
                                        ? Text.empty()
                                        : phrase("application.output", quoted))
                        .fixedBy(showLog(module), restart(module));
        return withErrors(problem, errors);
    }

    /**
     * Quotes the application's error lines, if there are any, and points to the rest of its log.
     */
    public static Problem withErrors(Problem failure, String errors) {
        if (errors.isEmpty()) {
            return failure;
        }
        var steps = new ArrayList<>(failure.remedies());
        Fix log = Fix.run("safekit log application -m " + failure.module());
        steps.remove(log);
        steps.addFirst(log);
        return failure.with("errors", phrase("application.errors", errors)).fixedBy(steps);
    }

    public static Problem waitingScript(String module, String script, String reason) {
        return ProblemCode.START_SCRIPT_WAITING
                .here()
                .in(module)
                .about(script)
                .with("error", lastLines(reason))
                .fixedBy(showLog(module));
    }

    private static String lastLines(String output) {
        List<String> lines =
                output.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        return CommandText.tail(lines, " / ");
    }

    /**
     * @param error empty if the checker gives no reason
     */
    public static Problem checkerDown(String module, String resource, Text error) {
        return ProblemCode.CHECKER_DOWN
                .here()
                .in(module)
                .about(resource)
                .with("detail", error.equals(Text.empty()) ? error : phrase("detail", error))
                .fixedBy(showLog(module));
    }

    /**
     * @param error empty if the checker gives no reason
     */
    public static Problem checkerBroken(String module, String resource, Text error) {
        return ProblemCode.CHECKER_BROKEN
                .here()
                .in(module)
                .about(resource)
                .with("detail", error.equals(Text.empty()) ? error : phrase("detail", error))
                .fixedBy(showLog(module));
    }

    public static Problem notRunning(String module, MonitoredProcess process) {
        return (process.service() ? ProblemCode.SERVICE_DOWN : ProblemCode.PROCESS_DOWN)
                .here()
                .in(module)
                .about(process.name())
                .fixedBy(showLog(module));
    }

    /** A failure that has stopped its module, which can no longer be restarted, only started. */
    public static Problem afterStop(Problem failure) {
        var steps = new ArrayList<>(failure.remedies());
        steps.remove(restart(failure.module()));
        Problem past =
                failure.code() == ProblemCode.CHECKER_DOWN
                        ? failure.with("past", phrase("application.past"))
                        : failure;
        return past.with("advice", Text.empty()).fixedBy(steps);
    }

    private static Fix restart(String module) {
        return Fix.run("safekit restart -m " + module).when("when.fixed");
    }

    private static Fix showLog(String module) {
        return Fix.run("safekit log -m " + module);
    }

    /**
     * Whether this is a checker of the network or of another module, and not of the application.
     */
    public static boolean isExternal(Problem problem) {
        return problem.code() == ProblemCode.CHECKER_DOWN
                && problem.subject().item().matches("(intf|ip|ping|module)\\..*");
    }
}
