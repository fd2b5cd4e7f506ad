package safekit.node.admin.handler.control;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Problem;
import safekit.api.Problem.Code;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.control.ControlPlan;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.Member;
import safekit.core.diagnostics.status.MemberText;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.context.DaemonContext;
import safekit.node.admin.link.NodeClient;
import safekit.node.admin.operation.Call;
import safekit.node.admin.operation.ForwardingReporter;
import safekit.node.admin.operation.Handlers;
import safekit.node.local.Reporter;

/**
 * Starts and stops a module on all its nodes, in the order of a {@link ControlPlan}. It uses only
 * commands that nodes of earlier versions have too.
 */
public record AllNodesHandlers(DaemonContext context) {
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration CANCEL_CHECK = Duration.ofMillis(500);
    private static final Duration POLL = Duration.ofMillis(20);

    /** How a running module of any version refuses {@code start}. */
    private static final String ALREADY_STARTED = "the module is already started";

    public void register(Handlers handlers) {
        handlers.addAction(ControlOperations.MODULE_START, this::start);
        handlers.addAction(ControlOperations.MODULE_STOP, this::stop);
    }

    /** All start before the first wait, because a mirror may need its peer to choose a primary. */
    private void start(Call call) throws IOException, CommandFailed {
        ControlPlan.Situation known = situation(call);
        var run = new Run(ControlPlan.start(known), call);
        for (String node : run.plan.nodes()) {
            DisplayState now = Objects.requireNonNull(known.conditions().get(node)).state();
            // A module in a transition may be stopping. Then start waits for the end of that.
            if (now.state() == ModuleState.STOP || now.substate() == Substate.Transient) {
                run.on(node, ControlOperations.START.arguments(), "is starting");
            }
        }
        for (String node : run.plan.nodes()) {
            run.on(node, waitFor(ControlOperations.WAITSTART, call), "is ready");
        }
        run.finish("start");
    }

    private void stop(Call call) throws IOException, CommandFailed {
        var run = new Run(ControlPlan.stop(situation(call)), call);
        for (String node : run.plan.nodes()) {
            run.on(node, ControlOperations.STOP.arguments(), "is stopping");
            run.on(node, waitFor(ControlOperations.WAITSTOP, call), "has stopped");
        }
        run.finish("stop");
    }

    private static Arguments<?> waitFor(Operation<?> wait, Call call) {
        return wait.arguments()
                .with(ControlOperations.TIMEOUT, call.get(ControlOperations.NODE_TIMEOUT));
    }

    /** Asks each node, because what the nodes have last published can be seconds old. */
    private ControlPlan.Situation situation(Call call) throws CommandFailed {
        String module = call.module();
        var conditions = new LinkedHashMap<String, Condition>();
        var unreachable = new ArrayList<String>();
        Mode mode = null;
        for (String node : context.cluster().required().config().nodes()) {
            try {
                Request request = Request.of("root", MonitoringOperations.STATUS_NODE.name());
                String text = context.client().askText(node, request, STATUS_TIMEOUT);
                for (Member.ConfiguredModule each :
                        MemberText.parse(node, text.lines().toList()).modules()) {
                    Condition condition = each.condition();
                    if (each.module().equals(module) && condition != null) {
                        mode = each.mode();
                        conditions.put(node, condition);
                    }
                }
            } catch (IOException | CommandFailed e) {
                call.warn("Note: %s cannot be asked: %s".formatted(node, e.getMessage()));
                unreachable.add(node);
            }
        }
        if (mode == null) {
            throw new CommandFailed(
                            Code.NOT_FOUND,
                            "the module %s is not configured on any reachable node"
                                    .formatted(module))
                    .advise("%s lists the modules", "safekit cluster state");
        }
        return new ControlPlan.Situation(module, mode, conditions, unreachable);
    }

    /** Carries out the steps of one plan, and remembers where they have failed. */
    private final class Run {
        private final ControlPlan plan;
        private final Call call;
        private final List<String> failed = new ArrayList<>();

        Run(ControlPlan plan, Call call) {
            this.plan = plan;
            this.call = call;
        }

        void on(String node, Arguments<?> step, String outcome) throws CommandFailed {
            if (failed.contains(node)) {
                return;
            }
            try {
                execute(node, step.with(Common.MODULE, call.module()));
                call.step("%s: %s %s.".formatted(node, call.module(), outcome));
            } catch (IOException | CommandFailed e) {
                Problem problem =
                        e instanceof CommandFailed refused
                                ? refused.problem()
                                : Problem.of(Code.FAILED, String.valueOf(e.getMessage()));
                if (problem.message().startsWith(ALREADY_STARTED)) {
                    return;
                }
                var failure =
                        new CommandFailed(
                                new Problem(
                                        problem.code(),
                                        node + ": " + problem.message(),
                                        problem.cause(),
                                        problem.advice(),
                                        problem.nextSteps()));
                if (plan.strict() || problem.code() == Code.CANCELLED) {
                    throw failure;
                }
                call.warn(failure.sentence());
                failed.add(node);
            }
        }

        /** A lost connection to the caller must not leave the module half started or stopped. */
        private void execute(String node, Arguments<?> step) throws IOException, CommandFailed {
            if (call.isCancelled()) {
                throw cancelled();
            }
            String own = context.cluster().required().ownNode();
            if (node.equals(own)) {
                context.handlers().invoke(step, call.reportingTo(new Unattended(call)));
                return;
            }
            Request request = call.request(step.with(Common.USER, call.author() + "@" + own));
            var end = new CompletableFuture<Boolean>();
            NodeClient client = context.client();
            try {
                await(
                        Threads.call(
                                "command for " + node, () -> client.askText(node, request, end)));
            } finally {
                end.complete(true);
            }
        }

        private void await(Future<String> answer) throws IOException, CommandFailed {
            var resync = new ResyncProgress(context, call);
            while (!call.isCancelled()) {
                if (!Poll.until(CANCEL_CHECK, POLL, answer::isDone)) {
                    resync.update(context.states().of(call.module()));
                } else if (answer.state() == Future.State.SUCCESS) {
                    return;
                } else if (answer.exceptionNow() instanceof CommandFailed refused) {
                    throw refused;
                } else {
                    throw new IOException(answer.exceptionNow());
                }
            }
            throw cancelled();
        }

        void finish(String command) throws CommandFailed {
            var left = new ArrayList<>(failed);
            left.addAll(plan.unreachable());
            if (!left.isEmpty()) {
                throw new CommandFailed(
                                failed.isEmpty() ? Code.UNREACHABLE : Code.FAILED,
                                "could not %s %s on %s"
                                        .formatted(command, call.module(), String.join(", ", left)))
                        .advise(
                                "When the cause is fixed: %s",
                                "safekit module %s -m %s".formatted(command, call.module()));
            }
        }
    }

    private static CommandFailed cancelled() {
        return new CommandFailed(Code.CANCELLED, "the job was cancelled");
    }

    /** Passes reports on, and gives up only when the job is cancelled. */
    private record Unattended(Reporter target) implements ForwardingReporter {
        @Override
        public boolean isAbandoned() {
            return target.isCancelled();
        }
    }
}
