package safekit.node.admin.control;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem;
import safekit.api.Problem.Code;
import safekit.api.catalog.ControlOperations;
import safekit.api.control.ControlPlan;
import safekit.api.job.JobSummary;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.Member;
import safekit.core.diagnostics.status.PendingImport;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.ForwardingReporter;
import safekit.node.local.Reporter;

/**
 * Runs commands for a call's module on any of its nodes, as steps of the call's job. They continue
 * if the caller disconnects.
 */
public record NodeControl(DaemonContext context, Call call) {
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration CANCEL_CHECK = Duration.ofMillis(500);

    /** How a running module of any version refuses {@code start}. */
    private static final String ALREADY_STARTED = "the module is already started";

    /** Asks each node, because what the nodes have last published can be seconds old. */
    public ControlPlan.Situation situation() throws CommandFailed {
        String module = call.module();
        var conditions = new LinkedHashMap<String, Condition>();
        var unreachable = new ArrayList<String>();
        Mode mode = null;
        String importing = null;
        for (String node : context.cluster().required().config().nodes()) {
            try {
                Member member = member(node);
                if (PendingImport.isOn(member, module)) {
                    importing = node;
                }
                for (Member.ConfiguredModule each : member.modules()) {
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
        return new ControlPlan.Situation(module, mode, conditions, unreachable, importing);
    }

    public Member member(String node) throws IOException, CommandFailed {
        return context.client().member(node, STATUS_TIMEOUT);
    }

    public void start(String node) throws CommandFailed {
        run(node, ControlOperations.START.arguments(), "is starting");
    }

    /**
     * Makes the node primary, whatever the other one has.
     *
     * @param isReplaced whether it accepts directories that it does not recognize
     */
    public void keep(String node, boolean isReplaced) throws CommandFailed {
        var keep = ControlOperations.KEEP_HERE.arguments();
        run(node, keep.with(ControlOperations.FULLSYNC, isReplaced), "is primary");
    }

    /** Starts a secondary whose data may be unrelated to the primary's. */
    public void resyncFully(String node) throws CommandFailed {
        var second = ControlOperations.SECOND.arguments().with(ControlOperations.FULLSYNC, true);
        run(node, second, "is starting");
    }

    /** Waits for this many seconds; 0 means no limit. */
    public void awaitReady(String node, int seconds) throws CommandFailed {
        run(
                node,
                ControlOperations.WAITSTART.arguments().with(ControlOperations.TIMEOUT, seconds),
                "is ready");
    }

    /**
     * Fails if the application does not pass its checks there. A node that cannot be asked is a
     * warning.
     */
    void awaitServing(String node) throws CommandFailed {
        try {
            run(node, ControlOperations.SERVING.arguments(), "passes its checks");
        } catch (CommandFailed failed) {
            if (failed.problem().code() == Code.FAILED || call.isCancelled()) {
                throw failed;
            }
            call.warn("Note: the application was not checked. " + failed.sentence());
        }
    }

    /** Fails unless the application passes its checks on each node that runs it. */
    public void requireServing() throws IOException, CommandFailed {
        for (String node : situation().where(each -> each.state().state().serves())) {
            execute(node, ControlOperations.SERVING.forModule(call.module()));
        }
    }

    /** Waits for the end of the stop for this many seconds; 0 means no limit. */
    public void stop(String node, int seconds) throws CommandFailed {
        run(node, ControlOperations.STOP.arguments(), "is stopping");
        run(
                node,
                ControlOperations.WAITSTOP.arguments().with(ControlOperations.TIMEOUT, seconds),
                "has stopped");
    }

    /** Reports the outcome as a step, or fails with the name of the node. */
    public void run(String node, Arguments<?> step, String outcome) throws CommandFailed {
        try {
            execute(node, step.with(Common.MODULE, call.module()));
            call.step("%s: %s %s.".formatted(node, call.module(), outcome));
        } catch (IOException | CommandFailed e) {
            Problem problem =
                    e instanceof CommandFailed refused
                            ? refused.problem()
                            : Problem.of(
                                    Code.FAILED,
                                    Objects.requireNonNullElse(e.getMessage(), e.toString()));
            if (problem.message().startsWith(ALREADY_STARTED)) {
                return;
            }

            throw new CommandFailed(
                    new Problem(
                            problem.code(),
                            node + ": " + problem.message(),
                            problem.cause(),
                            problem.advice(),
                            problem.nextSteps()));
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
        boolean isPrim = step.operation().equals(ControlOperations.PRIM);
        var resync = new ResyncProgress(context, call);
        NodeClient.Watch<CommandFailed> watch =
                () -> {
                    resync.update(context.states().of(call.module()));
                    if (call.isCancelled()) {
                        throw isPrim ? primContinues(node) : cancelled();
                    }
                    return true;
                };
        Arguments<?> request = step.with(Common.USER, call.author() + "@" + own);
        Consumer<Output> shown = isPrim ? NodeSession.relay(call) : _ -> {};
        context.client().within(call).runWhile(node, request, shown, CANCEL_CHECK, watch);
    }

    /** That node runs it as a job of its own, which can take hours with an import. */
    private static CommandFailed primContinues(String node) {
        return new CommandFailed(
                        Code.CANCELLED,
                        "its start as primary continues, including the cutover of an import")
                .because("only the job on the calling node was cancelled")
                .advise(
                        "find the job prim with %s, and cancel it there too",
                        "safekit -H %s job list".formatted(node));
    }

    private static CommandFailed cancelled() {
        return new CommandFailed(Code.CANCELLED, "the job was cancelled");
    }

    /** Passes reports on, and gives up only when the job is cancelled. */
    public record Unattended(Reporter target) implements ForwardingReporter {
        @Override
        public boolean isAbandoned() {
            return target.isCancelled();
        }

        @Override
        public @Nullable JobSummary job() {
            return target.job();
        }
    }
}
