package safekit.node.admin.control;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.base.DisplayState;
import safekit.core.base.Substate;
import safekit.core.config.module.ModuleConfig;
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
 * Decides for every action whether a start has succeeded: the application on this node must pass
 * its checks. A module that escalates is Ready even when its start has failed, and any module is
 * before its checkers have run.
 */
public record ServingCheck(DaemonContext context, String module) {
    private static final Duration POLL = Duration.ofMillis(200);

    /** A server that crashes at its start is noticed within this time. */
    private static final Duration STABLE = Duration.ofSeconds(2);

    /** An earlier failure is reported until the checkers have seen the new start. */
    private static final Duration EARLIER_FAILURE = Duration.ofSeconds(15);

    /** It does not run while the application is known to be starting. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    public void await(Reporter reporter) throws IOException, CommandFailed {
        await(Deadline.never(), reporter);
    }

    void await(Deadline limit, Reporter reporter) throws IOException, CommandFailed {
        ModuleConfig config = context.modules().requiredConfig(module);
        boolean isWatched = !config.processes().isEmpty() || !checkers().isEmpty();
        Deadline end = Deadline.after(TIMEOUT);
        Deadline stable = Deadline.after(isWatched ? STABLE : Duration.ZERO);
        Deadline standby = Deadline.after(STABLE);
        Deadline outdated = Deadline.after(EARLIER_FAILURE);
        while (true) {
            if (!context.runs(module)) {
                throw failed("its module has stopped");
            }
            // In this order, a start that ends meanwhile cannot hide its failure.
            String obstacle = obstacle();
            ModuleStates.SignOfLife pulse = context.states().pulse(module);
            List<Problem> problems = problems(pulse);
            Problem failure = failure(pulse, problems).orElse(null);
            if (failure != null
                    && (failure.code() == ProblemCode.START_SCRIPT_FAILED
                            || outdated.hasPassed())) {
                throw failed(describe(failure));
            }
            DisplayState state = context.states().of(module);
            // A failed script is not reported during a transition, as when the secondary joins.
            if (obstacle.isEmpty()
                    && pulse != null
                    && pulse.state().isReady()
                    && state.isReady()
                    && (stable.hasPassed() || limit.hasPassed())) {
                return;
            }
            if (!obstacle.isEmpty() && isWatched) {
                stable = Deadline.after(STABLE);
            }
            if (!ModuleStates.isSecondary(state)) {
                standby = Deadline.after(STABLE);
            }
            if (state.substate() == Substate.Transient
                    || problems.stream().anyMatch(ServingCheck::isStart)) {
                end = Deadline.after(TIMEOUT);
            }
            boolean isOver = end.hasPassed() || standby.hasPassed() || limit.hasPassed();
            if (!obstacle.isEmpty() && (isOver || reporter.isCancelled())) {
                throw failed(failure == null ? obstacle : describe(failure));
            }
            Poll.pause(POLL);
        }
    }

    private String describe(Problem failure) throws CommandFailed {
        Problem named = failure.reportedBy(context.cluster().required().ownNode());
        return named.what() + ". " + named.cause();
    }

    private static boolean isStart(Problem problem) {
        return problem.code() == ProblemCode.APPLICATION_STARTING
                || problem.code() == ProblemCode.START_SCRIPT_WAITING;
    }

    /** Whether the module runs, but has given up on starting the application for now. */
    public boolean hasFailed() throws IOException, CommandFailed {
        ModuleStates.SignOfLife pulse = context.states().pulse(module);
        return failure(pulse, problems(pulse)).isPresent();
    }

    /** Without escalation, a script that ends with an error may have started the application. */
    private Optional<Problem> failure(
            ModuleStates.@Nullable SignOfLife pulse, List<Problem> problems)
            throws IOException, CommandFailed {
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
        List<Checker> configured =
                context.modules().requiredConfig(module).checkers().stream()
                        .filter(each ->
                                each.when() == Checker.When.PRIM
                                        || each.when() == Checker.When.BOTH)
                        .filter(each ->
                                each.action() != Checker.Action.NOACTION
                                        && each.kind() != Checker.Kind.IP)
                        .toList();
        return configured.isEmpty()
                        || value("usersetting.checker").equals("off")
                        || isInMaintenance()
                ? List.of()
                : configured;
    }

    /** Nothing is checked then, and during a repair the application is not even started. */
    private boolean isInMaintenance() throws IOException {
        return value("usersetting.maintenance").equals("on");
    }

    private String value(String resource) throws IOException {
        return context.calls().text(module, "get", resource).strip();
    }

    /** The pulse reports a failed script, and the end of that failure, only some seconds later. */
    private List<Problem> problems(ModuleStates.@Nullable SignOfLife pulse) throws IOException {
        if (pulse == null) {
            return List.of();
        }
        String failed =
                pulse.state().isReady() ? context.calls().text(module, "failed-starts") : "";
        List<String> reported = context.calls().text(module, "pulse").lines().skip(2).toList();
        return Stream.concat(
                        ProblemCodec.parseAll(failed.lines().toList()).stream(),
                        ProblemCodec.parseAll(reported).stream()
                                .filter(each -> each.code() != ProblemCode.START_SCRIPT_FAILED))
                .toList();
    }

    /** Empty if clients are served. */
    private String obstacle() throws IOException, CommandFailed {
        ModuleStates.SignOfLife pulse = context.states().pulse(module);
        if (pulse == null || !pulse.state().isReady() || !pulse.state().state().serves()) {
            return "its module is " + context.states().of(module);
        }
        for (Checker each : checkers()) {
            String value = value(each.resource());
            // A custom checker may report only failures.
            if (each.kind() == Checker.Kind.CUSTOM ? value.equals("down") : !value.equals("up")) {
                return "the checker %s is not up".formatted(each.resource());
            }
        }
        return pulse.failing() && !isInMaintenance() ? "it fails its checks" : "";
    }

    private CommandFailed failed(String cause) {
        context.settings().publisher().askNow(module); // For the status on the other nodes.
        return new CommandFailed(
                        Code.FAILED,
                        "the application of %s does not serve its clients".formatted(module))
                .because(cause)
                .advise("\n%s shows what to do next", "safekit status -m " + module);
    }
}
