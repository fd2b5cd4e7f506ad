package safekit.node.admin.history;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Problem.Code;
import safekit.api.backup.RestorePlan;
import safekit.api.catalog.BackupOperations;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.HistoryOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.control.ControlPlan;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.replication.replica.HistoryPlan;
import safekit.core.replication.replica.PointName;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.linux.file.VolumeSpace;
import safekit.linux.process.ProcessIdentity;
import safekit.node.admin.control.NodeControl;
import safekit.node.admin.control.ServingCheck;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.replica.Failures;
import safekit.node.admin.replica.Nodes;
import safekit.node.admin.replica.PointArchive;
import safekit.node.disk.PrivateFile;
import safekit.node.home.ModuleHome;
import safekit.node.order.HistoryWords;
import safekit.node.order.HistoryWords.Rollback.Phase;

/**
 * {@code point rollback}, on the node that has the current data (docs/design/history.md).
 * Thread-safe.
 */
final class Rollback {
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration MEASURE_TIMEOUT = Duration.ofHours(1);

    /** How long the module may stand still in a state from which it does not mount. */
    private static final Duration STANDSTILL = Duration.ofSeconds(60);

    /** A node whose failover is off waits for {@code prim} when it starts again. */
    private static final Duration PRIM_DELAY = Duration.ofSeconds(3);

    private static final Duration ALONE_TIMEOUT = Duration.ofSeconds(10);

    /** What a patch leaves of the volume that has SafeKit's own files. */
    private static final long RESERVE_BYTES = 256 << 20;

    private final Histories histories;
    private final NamedPoints names;
    private final DaemonContext context;
    private final Set<String> running = ConcurrentHashMap.newKeySet();

    Rollback(Histories histories, NamedPoints names) {
        this.histories = histories;
        this.names = names;
        context = histories.context();
    }

    void run(Call call) throws IOException, CommandFailed {
        HistoryPlan plan = histories.required(call.module());
        if (Stream.of(HistoryOperations.NAME, ReplicaOperations.AT, ReplicaOperations.POINT)
                .noneMatch(call::has)) {
            throw CommandFailed.invalid(
                            "point rollback needs the name of a recovery point, or --at")
                    .advise("%s shows them", "safekit point list -m " + plan.module());
        }
        ControlPlan.Situation known = new NodeControl(context, call).situation();
        String node = known.newest();
        if (node == null) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "it is not known which node has the current data of " + plan.module())
                    .advise("%s shows what to do first", "safekit status -m " + plan.module());
        }
        if (!node.equals(histories.nodes().own())) {
            histories.nodes().forward(node, call);
            return;
        }
        String time = histories.chosen(call);
        if (call.has(Common.DRY_RUN)) {
            describe(plan, time, call);
        } else if (!call.has(BackupOperations.YES)) {
            throw CommandFailed.invalid(
                    "a rollback replaces the module's data: read its plan with --dry-run, then agree with --yes");
        } else if (!running.add(plan.module())) {
            throw new CommandFailed(Code.BUSY, plan.module() + " is being rolled back")
                    .advise("%s shows that job", "safekit job list");
        } else {
            try {
                rollBack(plan, time, known, call.reportingTo(new NodeControl.Unattended(call)));
            } finally {
                running.remove(plan.module());
            }
        }
    }

    private void describe(HistoryPlan plan, String time, Call call)
            throws IOException, CommandFailed {
        var measure =
                HistoryOperations.MEASURE
                        .forModule(plan.module())
                        .with(ReplicaOperations.POINT, time);
        String size = histories.nodes().ask(plan.node(), measure, MEASURE_TIMEOUT).value();
        String directories =
                FreedDirectories.of(context.modules().active(plan.module())).stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(", "));
        call.step(
                "This returns %s on both nodes to the recovery point of %s.\n%s"
                        .formatted(directories, time, RestorePlan.naming("recovery point", time)));
        call.step(
                "%s To see them, run: safekit point changes --at %s -m %s"
                        .formatted(size, time, plan.module()));
        call.step(
                "The application is restarted. Failover is not possible until the secondary has resynced.");
        call.step(
                "The current state is kept for %d days under a name, so that another rollback undoes this one."
                        .formatted(PointName.AUTOMATIC_DAYS));
    }

    private void rollBack(HistoryPlan plan, String time, ControlPlan.Situation known, Call call)
            throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        var feed = new HistoryFeed(histories.nodes(), module);
        var control = new NodeControl(context, call);
        String own = histories.nodes().own();
        histories
                .nodes()
                .run(
                        plan.node(),
                        HistoryOperations.SPARE
                                .forModule(plan.module())
                                .with(ReplicaOperations.POINT, time));
        if (known.of(own).state().state().serves()) {
            String _ = storeCurrent(feed, plan, time, call); // Before anything is interrupted.
        }
        boolean wasStopped = known.of(own).is(ModuleState.STOP);
        List<String> peers =
                known.conditions().keySet().stream().filter(each -> !each.equals(own)).toList();
        List<String> joining =
                peers.stream().filter(each -> !known.of(each).is(ModuleState.STOP)).toList();
        boolean isUnchanged = true;
        DurableFile.write(module.rollbackRequest(), ProcessIdentity.own().print());
        try {
            for (String peer : joining) {
                control.stop(peer, 0);
            }
            long id = restartUntilMount(feed, call);
            String before = storeCurrent(feed, plan, time, call);
            String name = names.keepBefore("rollback", plan, before);
            download(plan, before, time, call);
            Files.move(
                    module.rollbackDraft(),
                    module.rollbackOffer(id),
                    StandardCopyOption.ATOMIC_MOVE);
            isUnchanged = false;
            HistoryWords.Rollback outcome = awaitOutcome(feed, id, name, call);
            isUnchanged = outcome.phase() == Phase.REFUSED;
            requireDone(outcome, call);
            call.step(
                    "%1$s is back at the recovery point of %2$s. To undo that, run: safekit point rollback %3$s -m %1$s"
                            .formatted(plan.module(), time, name));
            joining = wasStopped ? peers : joining;
        } finally {
            if (wasStopped && isUnchanged) {
                order(own, ControlOperations.STOP, "stop", call); // It may be stopped for a reason.
            }
            deleteDrafts(module);
            joining.forEach(each -> order(each, ControlOperations.START, "start", call));
        }
        new ServingCheck(context, plan.module()).await(call);
        for (String peer : joining) {
            control.awaitReady(peer, 0);
        }
    }

    /** Lets a waiting mount continue with the files as they are. */
    static void deleteDrafts(ModuleHome module) throws IOException {
        Files.deleteIfExists(module.rollbackRequest());
        for (Path each :
                OptionalFiles.list(module.userVar(), module.rollbackDraft().getFileName() + "*")) {
            Files.deleteIfExists(each);
        }
    }

    /** Also after a cancellation. */
    private void order(String node, Operation<?> operation, String verb, Call call) {
        try {
            histories.nodes().run(node, operation.forModule(call.module()));
        } catch (IOException | CommandFailed e) {
            call.warnWithLabel(
                    "%s. Run: safekit module %s -m %s"
                            .formatted(Failures.reason(e), verb, call.module()));
        }
    }

    private static String storeCurrent(HistoryFeed feed, HistoryPlan plan, String time, Call call)
            throws IOException, CommandFailed {
        try {
            return feed.takePoint(plan, call);
        } catch (CommandFailed failed) {
            throw call.isCancelled() ? failed : withAlternative(failed, time, call);
        }
    }

    private static CommandFailed withAlternative(CommandFailed failed, String time, Call call) {
        return failed.advise(
                "\nNo data was changed. This copies the whole recovery point instead, and keeps the current data beside it: %s",
                "safekit point restore --at %s -m %s".formatted(time, call.module()));
    }

    /** Returns the id of the mount that waits for the patch. */
    private long restartUntilMount(HistoryFeed feed, Call call) throws IOException, CommandFailed {
        String module = call.module();
        // With a secondary that this node could not stop, a restart would be a switchover.
        if (!Poll.until(
                ALONE_TIMEOUT,
                POLL,
                () -> context.states().of(module).state() != ModuleState.PRIM)) {
            throw notRolledBack(module, "its secondary is still running");
        }
        boolean keepsProcess = context.states().of(module).state().serves();
        if (keepsProcess) {
            histories
                    .nodes()
                    .run(histories.nodes().own(), ControlOperations.STOPSTART.forModule(module));
        } else {
            startAsPrimary(module);
        }
        Deadline standstill = Deadline.after(STANDSTILL);
        Deadline waiting = Deadline.after(PRIM_DELAY);
        while (!call.isCancelled()) {
            HistoryWords.Rollback progress = feed.rollback();
            if (progress.phase() == Phase.WAITING) {
                return progress.id();
            }
            DisplayState state = context.states().of(module);
            if (state.substate() == Substate.Transient) {
                standstill = Deadline.after(STANDSTILL);
                waiting = Deadline.after(PRIM_DELAY);
            } else if (standstill.hasPassed()) {
                throw notRolledBack(module, "it stays " + state);
            } else if (keepsProcess && state.state() == ModuleState.WAIT && waiting.hasPassed()) {
                keepsProcess = false;
                startAsPrimary(module);
            }
            Poll.pause(POLL);
        }
        throw new CommandFailed(Code.CANCELLED, "the job was cancelled, and no data was changed");
    }

    private void startAsPrimary(String module) throws IOException, CommandFailed {
        Nodes nodes = histories.nodes();
        if (context.runs(module)) {
            nodes.stop(nodes.own(), module);
        }
        nodes.run(nodes.own(), ControlOperations.PRIM.forModule(module));
    }

    private static CommandFailed notRolledBack(String module, String cause) {
        return new CommandFailed(Code.FAILED, module + " was not rolled back")
                .because(cause)
                .advise("%s shows why", "safekit status -m " + module);
    }

    private void download(HistoryPlan plan, String current, String time, Call call)
            throws IOException, CommandFailed {
        Path draft = context.configured(call).rollbackDraft();
        var request =
                HistoryOperations.PATCH
                        .forModule(plan.module())
                        .with(HistoryOperations.CURRENT, current)
                        .with(ReplicaOperations.POINT, time);
        PrivateFile.ensure(draft);
        try (OutputStream out = Files.newOutputStream(draft)) {
            PointArchive.Sink sink =
                    bytes -> {
                        if (VolumeSpace.of(draft).freeBytes() < RESERVE_BYTES) {
                            throw new IOException(
                                    "the volume of %s has no room for what differs"
                                            .formatted(draft));
                        }
                        out.write(bytes);
                    };
            new PointArchive(histories.nodes()).receive(plan.node(), request, sink, call);
        } catch (CommandFailed failed) {
            throw call.isCancelled() ? failed : withAlternative(failed, time, call);
        }
        FileTree.sync(draft);
    }

    /** The patch can no longer be cancelled. */
    private static HistoryWords.Rollback awaitOutcome(
            HistoryFeed feed, long id, String before, Call call) throws IOException, CommandFailed {
        while (true) {
            HistoryWords.Rollback progress = feed.rollback();
            if (progress.id() != id) {
                throw new CommandFailed(
                                Code.FAILED, call.module() + " was restarted during the rollback")
                        .advise(
                                "it has either the old or the new state, as %s shows",
                                "safekit point changes %s -m %s".formatted(before, call.module()));
            }
            if (progress.phase() != Phase.WAITING && progress.phase() != Phase.APPLYING) {
                return progress;
            }
            Poll.pause(POLL);
        }
    }

    private static void requireDone(HistoryWords.Rollback outcome, Call call) throws CommandFailed {
        if (outcome.phase() == Phase.REFUSED) {
            throw new CommandFailed(
                            Code.CONFLICT, "the rollback was refused, and no data was changed")
                    .because(outcome.error());
        }
        if (outcome.phase() == Phase.FAILED) {
            throw new CommandFailed(
                            Code.FAILED,
                            "the rollback is not complete, so the application cannot start")
                    .because(outcome.error())
                    .advise(
                            "it continues by itself when that is fixed; see %s",
                            "safekit status -m " + call.module());
        }
    }
}
