package safekit.node.admin.replica;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.module.checker.Checker;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.supervision.ModuleStates;
import safekit.node.local.Reporter;

/**
 * Waits until an application on this node passes its checks. A module that escalates is Ready even
 * when its start has failed, and any module is before its checkers have run.
 */
record ServingCheck(DaemonContext context, String module) {
    private static final Duration POLL = Duration.ofMillis(200);

    /** A server that crashes at its start is noticed within this time. */
    private static final Duration STABLE = Duration.ofSeconds(2);

    /** It does not run while the application is known to be starting. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    void await(Reporter reporter) throws IOException, CommandFailed {
        Deadline end = Deadline.after(TIMEOUT);
        Deadline stable = Deadline.after(STABLE);
        while (true) {
            List<Problem> problems = problems();
            Problem failure = failure(problems).orElse(null);
            if (failure != null || !context.runs(module)) {
                throw failed(
                        failure == null
                                ? "its module has stopped"
                                : failure.what() + ". " + failure.cause());
            }
            String obstacle = obstacle();
            if (obstacle.isEmpty() && stable.hasPassed()) {
                return;
            }
            if (!obstacle.isEmpty()) {
                stable = Deadline.after(STABLE);
            }
            if (problems.stream()
                    .anyMatch(each ->
                            each.code() == ProblemCode.APPLICATION_STARTING
                                    || each.code() == ProblemCode.START_SCRIPT_WAITING)) {
                end = Deadline.after(TIMEOUT);
            }
            if (!obstacle.isEmpty() && (end.hasPassed() || reporter.isCancelled())) {
                throw failed(obstacle);
            }
            Poll.pause(POLL);
        }
    }

    /** Whether the module runs, but has given up on starting the application for now. */
    boolean hasFailed() throws IOException, CommandFailed {
        return failure(problems()).isPresent();
    }

    /** Without escalation, a script that ends with an error may have started the application. */
    private Optional<Problem> failure(List<Problem> problems) throws IOException, CommandFailed {
        ModuleStates.SignOfLife pulse = context.states().pulse(module);
        if (pulse == null) {
            return Optional.empty();
        }
        boolean counts =
                pulse.failing()
                        || checkers().stream().allMatch(each -> each.kind() == Checker.Kind.CUSTOM);
        return problems.stream()
                .filter(each ->
                        counts
                                && (each.code() == ProblemCode.START_SCRIPT_FAILED
                                        || each.code() == ProblemCode.APPLICATION_FAILING))
                .findFirst();
    }

    /** Those that test the application, and are not only for information. */
    private List<Checker> checkers() throws IOException, CommandFailed {
        return context.calls().text(module, "get", "usersetting.checker").strip().equals("off")
                ? List.of()
                : context.modules().requiredConfig(module).checkers().stream()
                        .filter(each ->
                                each.when() == Checker.When.PRIM
                                        && each.action() != Checker.Action.NOACTION)
                        .toList();
    }

    /** The pulse has a failed script only some seconds later. */
    private List<Problem> problems() throws IOException {
        ModuleStates.SignOfLife pulse = context.states().pulse(module);
        if (pulse == null) {
            return List.of();
        }
        String failed =
                pulse.state().isReady() ? context.calls().text(module, "failed-starts") : "";
        return ProblemCodec.parseAll(
                Stream.concat(failed.lines(), context.calls().text(module, "pulse").lines().skip(2))
                        .toList());
    }

    /** Empty if clients are served. */
    private String obstacle() throws IOException, CommandFailed {
        ModuleStates.SignOfLife pulse = context.states().pulse(module);
        if (pulse == null || !pulse.state().isReady() || !pulse.state().state().serves()) {
            return "its module is " + context.states().of(module);
        }
        for (Checker each : checkers()) {
            String value = context.calls().text(module, "get", each.resource()).strip();
            // A custom checker may report only failures.
            if (each.kind() == Checker.Kind.CUSTOM ? value.equals("down") : !value.equals("up")) {
                return "the checker %s is not up".formatted(each.resource());
            }
        }
        return pulse.failing() ? "it fails its checks" : "";
    }

    private CommandFailed failed(String cause) {
        return new CommandFailed(
                        Code.FAILED,
                        "the application of %s does not serve its clients".formatted(module))
                .because(cause);
    }
}
