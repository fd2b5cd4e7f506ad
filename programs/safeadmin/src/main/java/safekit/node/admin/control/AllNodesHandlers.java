package safekit.node.admin.control;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ControlOperations;
import safekit.api.control.ControlPlan;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.StaleState;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;

/** Starts and stops a module on all its nodes, in the order of a {@link ControlPlan}. */
public record AllNodesHandlers(DaemonContext context) {
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(500);

    public void register(Handlers handlers) {
        handlers.addAction(ControlOperations.MODULE_START, this::start);
        handlers.addAction(ControlOperations.MODULE_STOP, this::stop);
    }

    /** All start before the first wait, because a mirror may need its peer to choose a primary. */
    private void start(Call call) throws CommandFailed {
        var nodes = new NodeControl(context, call);
        ControlPlan.Situation known = reported(nodes);
        checkDiscard(call, known);
        String source =
                call.has(ControlOperations.SOURCE)
                        ? call.get(ControlOperations.SOURCE)
                        : known.cuttingOver();
        if (source != null && known.isReplicated()) {
            startFrom(source, known, nodes, call);
            return;
        }
        call.warnIgnored("without replicated directories", ControlOperations.SOURCE);
        var run = new Run(ControlPlan.start(known), call);
        run.onEach(node -> {
            if (known.needsStart(node)) {
                nodes.start(node);
            }
        });
        run.onEach(node -> nodes.awaitReady(node, call.get(ControlOperations.NODE_TIMEOUT)));
        run.finish("start");
    }

    public static void checkDiscard(Call call, ControlPlan.Situation known) throws CommandFailed {
        if (call.has(ControlOperations.DISCARD_OTHER)
                && known.cuttingOver() == null
                && !(call.has(ControlOperations.SOURCE) && known.isReplicated())) {
            throw CommandFailed.invalid(
                    "--discard is only for the first start of a mirror, with --source");
        }
    }

    /**
     * Whether this is a first start is unknown until a process that has just started reports its
     * data.
     */
    private static ControlPlan.Situation reported(NodeControl nodes) throws CommandFailed {
        Deadline deadline = Deadline.after(REPORT_TIMEOUT);
        while (true) {
            ControlPlan.Situation known = nodes.situation();
            boolean unclear =
                    known.isReplicated() && known.conditions().containsValue(StaleState.UNREPORTED);
            if (!unclear || !Poll.again(deadline, POLL)) {
                return known;
            }
        }
    }

    /** Skips what is already done, so that the command can be repeated after a failure. */
    private static void startFrom(
            String source, ControlPlan.Situation known, NodeControl nodes, Call call)
            throws CommandFailed {
        var run = new Run(ControlPlan.startFrom(source, known), call);
        if (known.where(each -> each.copy() == Condition.Copy.NEW).isEmpty()) {
            call.warnIgnored("after the first resync", ControlOperations.DISCARD_OTHER);
        }
        int seconds = call.get(ControlOperations.NODE_TIMEOUT);
        // A node that was started without a role is waiting, and accepts one only after a stop.
        List<String> waiting =
                known.where(each -> each.copy() == Condition.Copy.NEW && each.is(ModuleState.WAIT));
        for (String node : waiting) {
            nodes.stop(node, seconds);
        }
        run.onEach(node -> {
            Condition before = known.of(node);
            if (node.equals(source) && (known.isNew() || known.cuttingOver() != null)) {
                nodes.run(node, ControlOperations.PRIM.arguments(), "is starting as primary");
            } else if (before.copy() == Condition.Copy.NEW
                    && (before.is(ModuleState.STOP) || waiting.contains(node))) {
                boolean discard = call.has(ControlOperations.DISCARD_OTHER);
                nodes.run(
                        node,
                        ControlOperations.SECOND
                                .arguments()
                                .with(ControlOperations.DISCARD, discard),
                        "is copying the data from " + source);
            } else if (known.needsStart(node)) {
                nodes.start(node);
            }
            nodes.awaitReady(node, seconds);
        });
        run.finish("start");
    }

    private void stop(Call call) throws CommandFailed {
        var nodes = new NodeControl(context, call);
        var run = new Run(ControlPlan.stop(nodes.situation()), call);
        run.onEach(node -> nodes.stop(node, call.get(ControlOperations.NODE_TIMEOUT)));
        run.finish("stop");
    }

    private interface NodeStep {
        void on(String node) throws CommandFailed;
    }

    /** Carries out the steps of one plan, and remembers where they have failed. */
    private static final class Run {
        private final ControlPlan plan;
        private final Call call;
        private final List<String> failed = new ArrayList<>();

        Run(ControlPlan plan, Call call) {
            this.plan = plan;
            this.call = call;
        }

        void onEach(NodeStep step) throws CommandFailed {
            for (String node : plan.nodes()) {
                try {
                    if (!failed.contains(node)) {
                        step.on(node);
                    }
                } catch (CommandFailed failure) {
                    if (plan.strict() || failure.problem().code() == Code.CANCELLED) {
                        throw failure;
                    }
                    call.warn(failure.sentence());
                    failed.add(node);
                }
            }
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
}
