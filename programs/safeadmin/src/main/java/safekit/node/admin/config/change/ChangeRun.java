package safekit.node.admin.config.change;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ChangeOperations;
import safekit.api.catalog.ControlOperations;
import safekit.api.control.ChangePlan;
import safekit.api.control.ChangePlanner;
import safekit.api.control.ControlPlan;
import safekit.core.base.ModuleState;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.checker.Checker;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.node.admin.config.delivery.Delivery;
import safekit.node.admin.config.delivery.ModuleDelivery;
import safekit.node.admin.control.NodeControl;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.ForwardingReporter;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;
import safekit.node.probe.Probe;

/**
 * Carries out a {@link ChangePlan}. The secondary stays stopped until the application works on the
 * primary, so a bad change causes no failover, and cannot put the application on a node that lacks
 * an added directory's files.
 *
 * @param change null to apply the files as the administrator has edited them
 */
record ChangeRun(DaemonContext context, ChangePlan plan, @Nullable Change change, Call call) {
    private static final int UNLIMITED = 0;
    private static final Duration POLL = Duration.ofSeconds(1);

    /**
     * What worked before the change must work after it, and after its rollback.
     *
     * @param active the nodes on which the change restarts or mounts something
     */
    private record Before(
            ControlPlan.Situation states,
            List<String> active,
            Set<String> checkers,
            List<String> failures,
            boolean wasHealthy) {
        /** A rollback must reach the other nodes even if the application fails its checks. */
        Before forRollback() {
            return new Before(states, active, checkers, failures, false);
        }
    }

    void run() throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        ControlPlan.Situation states = nodes().situation();
        List<String> active = isLive() ? new ChangePlanner(states).activeNodes() : plan.active();
        boolean rollsBack = !plan.stops().isEmpty() || !active.isEmpty();
        var before =
                new Before(
                        states,
                        active,
                        active.isEmpty() ? Set.of() : workingCheckers(),
                        failedScripts(active).stream().map(Problem::id).toList(),
                        problems(active).stream().noneMatch(ChangeRun::failsChecks));
        Path previous = module.current().resolveSibling("." + module.name() + ".previous");
        keepLeftover(previous);
        new Delivery(context.modules(), module).copyAsActive(module.current(), previous);
        boolean applied = false;
        try {
            switchOver();
            stop();
            for (String node : isLive() ? active : List.<String>of()) {
                await(node, ModuleState.ALONE, "is running alone");
            }
            deliver(module, previous);
            applied = true;
            startApplication(active, before);
        } catch (IOException | CommandFailed failed) {
            if (!applied || !rollsBack) {
                discard(previous);
            }
            if (!rollsBack) {
                throw failed;
            }
            call.warn("The change has failed. Rolling back.");
            new ChangeRun(context, plan, change, call.reportingTo(new Uncancellable(call)))
                    .rollBack(applied ? previous : null, before.forRollback(), failed);
            throw plan.rolledBack(
                    call.isCancelled() ? Code.CANCELLED : Code.FAILED,
                    String.valueOf(failed.getMessage()));
        }
        discard(previous);
        try {
            startOthers(before);
        } catch (CommandFailed failed) {
            call.warn("The new configuration is active, but the module is not ready on all nodes.");
            throw failed;
        }
    }

    /** Whether the primary's module keeps running while it mounts or restarts something. */
    private boolean isLive() {
        return plan.active().isEmpty()
                && !(plan.restarts().isEmpty() && plan.directories().isEmpty());
    }

    /** After a crash in {@link #restore}, it is the only copy of the administrator's edits. */
    private void keepLeftover(Path previous) throws IOException {
        if (Files.exists(previous)) {
            Path kept = Files.move(previous, Path.of(previous + "-" + System.currentTimeMillis()));
            call.warn(
                    "An earlier change did not finish. Its configuration files, which may include your edits, are kept in %s. Delete that directory when you no longer need it."
                            .formatted(kept));
        }
    }

    /** A copy that cannot be deleted must not keep the module stopped. */
    private void discard(Path previous) {
        try {
            FileTree.delete(previous);
        } catch (IOException failed) {
            call.warn("Cannot delete %s: %s".formatted(previous, failed.getMessage()));
        }
    }

    private void switchOver() throws CommandFailed {
        if (plan.switchover()) {
            String source = plan.active().getFirst();
            nodes().run(source, ControlOperations.SWAP.arguments(), "is switching over");
            await(source, ModuleState.PRIM, "is primary");
        }
    }

    private void stop() throws CommandFailed {
        for (String node : plan.stops()) {
            ControlPlan.Situation now = nodes().situation();
            now.require(node);
            if (now.of(node).is(ModuleState.PRIM)) {
                // Once it is ALONE, it has recorded that no other node can become primary.
                await(node, ModuleState.ALONE, "is running alone");
            }
            if (!now.of(node).is(ModuleState.STOP)) {
                nodes().stop(node, UNLIMITED);
            }
        }
    }

    private void await(String node, ModuleState state, String outcome) throws CommandFailed {
        nodes().run(
                        node,
                        ControlOperations.WAITSTATE
                                .arguments()
                                .with(ControlOperations.STATE, state.name())
                                .with(ControlOperations.TIMEOUT, seconds()),
                        outcome);
    }

    private void deliver(ModuleHome module, Path previous) throws IOException, CommandFailed {
        String source = plan.source();
        if (source != null && !source.equals(nodes().situation().newest())) {
            throw new CommandFailed(Code.CONFLICT, source + " no longer has the newest data");
        }
        var delivery = new ModuleDelivery(context);
        if (change == null) {
            delivery.deliverToAll(plan.nodes(), module.name(), call, () -> {});
        } else {
            try {
                for (var file : change.files().entrySet()) {
                    write(module, file.getKey(), file.getValue());
                }
                delivery.deliverEdit(plan.nodes(), module, change.edit(), call);
            } catch (IOException | CommandFailed failed) {
                if (!change.files().isEmpty()
                        && new Delivery(context.modules(), module).isEdited()) {
                    FileTree.exchange(previous, module.current());
                }
                throw failed;
            }
        }
    }

    private static void write(ModuleHome module, String path, String text) throws IOException {
        Path file = module.current().resolve(path);
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        if (text.isEmpty()) {
            Files.deleteIfExists(file);
        } else {
            if (Files.notExists(file)) {
                Files.createFile(file);
                if (path.startsWith("bin/")) {
                    FileTree.makeExecutable(file);
                }
            }
            DurableFile.rewrite(file, bytes);
        }
    }

    private void startApplication(List<String> active, Before before)
            throws IOException, CommandFailed {
        for (String node : active) {
            if (hasMoved(node)) {
                nodes().keep(node, true);
            } else if (!isLive() || nodes().situation().of(node).is(ModuleState.STOP)) {
                nodes().start(node);
            }
        }
        for (String node : active) {
            try {
                nodes().awaitReady(node, seconds());
            } catch (CommandFailed failed) {
                if (before.wasHealthy()
                        || call.isCancelled()
                        || !nodes().situation().where(each -> each.isReady()).contains(node)) {
                    throw failed;
                }
                call.warn("Note: " + failed.sentence());
            }
        }
        awaitApplication(active, before);
    }

    /** A module is Ready even if its start script has failed, or nothing listens at its address. */
    private void awaitApplication(List<String> active, Before before)
            throws IOException, CommandFailed {
        Deadline deadline =
                Deadline.after(
                        seconds() == UNLIMITED
                                ? Deadline.UNLIMITED
                                : Duration.ofSeconds(seconds()));
        while (true) {
            var down = new TreeSet<>(before.checkers());
            if (!down.isEmpty()) {
                down.retainAll(connectingCheckers().stream().map(Checker::resource).toList());
                down.removeAll(workingCheckers());
            }
            for (Problem each : failedScripts(active)) {
                if (!before.failures().contains(each.id())) {
                    throw new CommandFailed(Code.FAILED, each.what()).because(each.cause());
                }
            }
            if (down.isEmpty()) {
                return;
            }
            boolean stopped =
                    nodes().situation()
                            .where(each -> each.is(ModuleState.STOP))
                            .containsAll(active);
            if (stopped || call.isCancelled() || !Poll.again(deadline, POLL)) {
                throw new CommandFailed(
                        Code.FAILED, "the application does not answer the checker " + down.first());
            }
        }
    }

    /** The checkers that succeed from this node, which need not be the primary. */
    private Set<String> workingCheckers() throws IOException, CommandFailed {
        return connectingCheckers().stream()
                .filter(each -> Probe.of(each, context.home().authorities()).result().good())
                .map(Checker::resource)
                .collect(Collectors.toSet());
    }

    private List<Checker> connectingCheckers() throws IOException, CommandFailed {
        ModuleConfig config = context.modules().active(plan.module());
        return config == null
                ? List.of()
                : config.checkers().stream()
                        .filter(each -> each instanceof Checker.Tcp || each instanceof Checker.Http)
                        .toList();
    }

    private List<Problem> failedScripts(List<String> active) throws IOException, CommandFailed {
        return problems(active).stream()
                .filter(each -> each.code() == ProblemCode.START_SCRIPT_FAILED)
                .toList();
    }

    private static boolean failsChecks(Problem problem) {
        return problem.code().is(ProblemCode.Trait.CAUSE)
                || problem.code() == ProblemCode.CHECKER_BROKEN;
    }

    private List<Problem> problems(List<String> active) throws IOException, CommandFailed {
        var found = new ArrayList<Problem>();
        for (String node : active) {
            for (Problem each : nodes().member(node).problems()) {
                if (each.module().equals(plan.module())) {
                    found.add(each.reportedBy(node));
                }
            }
        }
        return found;
    }

    /** A node that was waiting, for example for a scheduled resync, may go on waiting. */
    private void startOthers(Before before) throws CommandFailed {
        for (String node : plan.stops().reversed()) {
            if (!plan.active().contains(node)) {
                if (hasMoved(node)) {
                    nodes().resyncFully(node);
                } else {
                    nodes().start(node);
                }
                if (before.states().of(node).isReady()) {
                    nodes().awaitReady(node, UNLIMITED);
                }
            }
        }
    }

    /**
     * @param previous the files to apply again; null if the new ones were never applied
     */
    private void rollBack(@Nullable Path previous, Before before, Exception cause)
            throws CommandFailed {
        try {
            var reachable = new ArrayList<>(before.active());
            reachable.removeAll(nodes().situation().unreachable());
            if (previous != null) {
                if (!isLive() || !restoreLive(previous)) {
                    for (String node : reachable) {
                        nodes().stop(node, UNLIMITED);
                    }
                    restore(previous);
                }
                discard(previous);
            }
            startApplication(reachable, before);
            if (reachable.size() < before.active().size()) {
                throw new CommandFailed(
                        Code.UNREACHABLE, "a node that ran the application is unreachable");
            }
            startOthers(before);
            if (plan.switchover()) {
                call.warn(
                        "The switchover to %s is not undone, so the application uses that node's unreplicated files. To switch back, run safekit swap -m %s"
                                .formatted(plan.source(), plan.module()));
            }
        } catch (IOException | CommandFailed failed) {
            call.warn("The change had failed because: " + cause.getMessage());
            if (previous != null && Files.exists(previous)) {
                call.warn("The previous configuration is kept in " + previous + ".");
            }
            throw new CommandFailed(
                            Code.FAILED, "the rollback of " + plan.module() + " is incomplete")
                    .because(String.valueOf(failed.getMessage()))
                    .advise("\n%s shows what is left to do", "safekit status -m " + plan.module());
        }
    }

    /**
     * A node that was lost meanwhile must not prolong the outage; it catches up when it returns.
     */
    private void restore(Path previous) throws IOException, CommandFailed {
        Path current = context.configured(call).current();
        FileTree.exchange(previous, current);
        boolean restored = false;
        try {
            new ModuleDelivery(context).deliver(plan.nodes(), plan.module(), call);
            restored = true;
        } finally {
            if (change == null || !restored) {
                FileTree.exchange(previous, current);
            }
        }
        if (change == null) {
            call.step("Your edits remain in " + current + ", but are not applied.");
        }
    }

    private boolean restoreLive(Path previous) throws IOException {
        try {
            restore(previous);
            return true;
        } catch (CommandFailed refused) {
            call.warn("The rollback needs a restart: " + refused.sentence());
            return false;
        }
    }

    /** After a move, a stopped node may have no directory by which it recognizes its data. */
    private boolean hasMoved(String node) throws CommandFailed {
        return change != null
                && change.moves()
                && !plan.active().isEmpty()
                && nodes().situation().of(node).is(ModuleState.STOP);
    }

    private NodeControl nodes() {
        return new NodeControl(context, call);
    }

    private int seconds() {
        return call.get(ChangeOperations.TIMEOUT);
    }

    /** Cancelling the job starts the rollback, and must not end it. */
    private record Uncancellable(Reporter target) implements ForwardingReporter {
        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public boolean isAbandoned() {
            return false;
        }
    }
}
