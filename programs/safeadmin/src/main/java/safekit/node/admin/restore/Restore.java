package safekit.node.admin.restore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Problem.Code;
import safekit.api.backup.RestorePlan;
import safekit.api.catalog.BackupOperations;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.HistoryOperations;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.catalog.ReplicationOperations;
import safekit.api.monitoring.ClusterStatus;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.config.module.replication.Image;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.status.Condition;
import safekit.linux.file.PinnedPath;
import safekit.linux.process.OpenPaths;
import safekit.linux.process.ProcessEntry;
import safekit.node.admin.control.ServingCheck;
import safekit.node.admin.data.ResyncHandlers;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.admin.platform.module.Requirements;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.volume.RestoreTarget;

/** Restores a backup or a recovery point into a directory or into its module. Thread-safe. */
public final class Restore {
    private final Mirrors mirrors;
    private final RestoreMarks marks;
    private final Handlers handlers;

    /** The modules with a restore in any stage, including its download. */
    private final Set<String> restoring = ConcurrentHashMap.newKeySet();

    Restore(Mirrors mirrors, RestoreMarks marks, Handlers handlers) {
        this.mirrors = mirrors;
        this.marks = marks;
        this.handlers = handlers;
    }

    public Mirrors mirrors() {
        return mirrors;
    }

    /** The call has the options of {@code backup restore}. */
    public void restore(RestoreSource source, Call call) throws IOException, CommandFailed {
        if (call.has(BackupOperations.TARGET)) {
            call.warnIgnored("with --to", BackupOperations.WORK);
            toDirectory(source, call);
            return;
        }
        CommandFailed.require(!call.has(BackupOperations.ONLY), "--only needs --to");
        boolean runs = requirePrimaryOrStopped(call);
        try (PinnedPath parent = files(call).workParent()) {
            planOrRestore(source, parent, runs, call);
        }
    }

    private void planOrRestore(RestoreSource source, PinnedPath parent, boolean runs, Call call)
            throws IOException, CommandFailed {
        String module = call.module();
        String loss = loss(parent, call);
        if (!loss.isEmpty()) {
            throw new CommandFailed(Code.UNSUPPORTED, loss)
                    .advise("choose another volume with --work");
        }
        if (call.has(Common.DRY_RUN)) {
            call.step(
                    RestorePlan.describe(
                            source.kind(),
                            source.time(),
                            source.id(),
                            mirrors.directories(module)));
            RestoreMarks.Replacement earlier = marks.replacement(module);
            call.step(
                    earlier == null
                            ? "The current data of this node is kept in a new directory in %s."
                                    .formatted(parent)
                            : "The data from before the interrupted restore stays in %s."
                                    .formatted(earlier.kept()));
            if (runs) {
                call.step(
                        "After the download the application is restarted. Failover is not possible until the secondary has resynced.");
            }
        } else if (!call.has(BackupOperations.YES)) {
            throw CommandFailed.invalid(
                    "a restore replaces the module's data: read its plan with --dry-run, then agree with --yes");
        } else if (!restoring.add(module)) {
            throw new CommandFailed(Code.BUSY, "a backup is being restored into " + module)
                    .advise("%s shows its job", "safekit job list");
        } else {
            try {
                intoModule(source, parent, call);
            } finally {
                marks.setInProgress(module, false);
                restoring.remove(module);
            }
        }
    }

    /** Says what restored files would lose in this directory; empty if they lose nothing. */
    private String loss(PinnedPath directory, Call call) throws IOException, CommandFailed {
        String lost = files(call).lostOn(directory);
        return lost.isEmpty()
                ? ""
                : "the volume of %s cannot store the files' %s".formatted(directory, lost);
    }

    public void warnOfLoss(PinnedPath directory, Call call) throws IOException, CommandFailed {
        // A replica has no configuration to compare with.
        String loss =
                mirrors.context().modules().isConfigured(call.module())
                        ? loss(directory, call)
                        : "";
        if (!loss.isEmpty()) {
            call.warnWithLabel(loss + ", so this copy will lack them");
        }
    }

    private void toDirectory(RestoreSource source, Call call) throws IOException, CommandFailed {
        Path target = call.path(BackupOperations.TARGET);
        String name = source.kind() + " of " + source.time();
        if (!RestoreTarget.isFree(target)) {
            throw new CommandFailed(Code.CONFLICT, target + " exists and is not an empty directory")
                    .advise("name a new directory with --to");
        }
        if (call.has(Common.DRY_RUN)) {
            call.step("This restores the %s to %s.".formatted(name, target));
            return;
        }
        try (PinnedPath pinned = RestoreTarget.open(target)) {
            RestoreTarget.makePrivate(pinned, call);
            warnOfLoss(pinned, call);
            try (var work = WorkDirectory.create(pinned, "safekit-download-")) {
                try {
                    files(call).download(source, work);
                } finally {
                    moveDownloadUp(work); // A part of a damaged backup is better than nothing.
                }
            }
        }
        call.step("Restored the %s to %s".formatted(name, target));
    }

    private static void moveDownloadUp(WorkDirectory work) throws IOException {
        for (Path each :
                OptionalFiles.list(work.pinned().path().resolve(WorkDirectory.RESTORED), "*")) {
            Files.move(each, work.parent().path().resolve(each.getName(each.getNameCount() - 1)));
        }
        work.delete();
    }

    /** Returns whether the application runs here, or did until an interrupted restore. */
    private boolean requirePrimaryOrStopped(Call call) throws IOException, CommandFailed {
        String module = call.module();
        DisplayState state = mirrors.state(module);
        if (state.state().serves()) {
            return true;
        }
        boolean isRestartPending = marks.isRestartPending(module);
        var status = MonitoringOperations.STATUS.forModule(module);
        for (ClusterStatus.Module each : handlers.invoke(status, call).modules()) {
            for (ClusterStatus.Instance instance : each.nodes()) {
                if (Set.of("PRIM", "ALONE", "SECOND").contains(instance.state())
                        || (instance.state().equals("WAIT") && !isRestartPending)) {
                    throw new CommandFailed(
                                    Code.CONFLICT,
                                    "%s is started, and this node is not its primary"
                                            .formatted(module))
                            .advise(
                                    "run the restore on the primary, or first run %s",
                                    "safekit module stop -m " + module);
                }
                if (instance.copy().equalsIgnoreCase(Condition.Copy.GOOD.name())
                        && !instance.node().equals(mirrors.ownNode())) {
                    throw new CommandFailed(
                                    Code.CONFLICT,
                                    instance.node() + " has newer data, which would not be kept")
                            .advise("run the restore on " + instance.node());
                }
            }
        }
        requireUnused(module);
        return isRestartPending;
    }

    /**
     * On a new machine, the application's package has usually started it. It would damage the
     * restored files.
     */
    public void requireUnused(String module) throws IOException, CommandFailed {
        for (String directory : mirrors.directories(module)) {
            for (ProcessEntry process : OpenPaths.users(Path.of(directory))) {
                if (process.id() != ProcessHandle.current().pid()) {
                    throw new CommandFailed(
                                    Code.CONFLICT,
                                    "%s (process %d) is using %s"
                                            .formatted(process.name(), process.id(), directory))
                            .advise(
                                    "stop it first; %s names its service",
                                    "systemctl status " + process.id());
                }
            }
        }
    }

    private void intoModule(RestoreSource source, PinnedPath parent, Call call)
            throws IOException, CommandFailed {
        String module = call.module();
        String prefix = "safekit-restore-" + module + "-";
        WorkDirectory.deleteDownloads(parent, prefix);
        boolean runs;
        Path kept;
        try (var work = WorkDirectory.create(parent, prefix);
                var data = files(call).new Protected()) {
            try {
                download(source, work, call);
                runs = requirePrimaryOrStopped(call);
            } catch (IOException | CommandFailed unchanged) {
                work.delete();
                throw unchanged;
            }
            var _ =
                    handlers.invoke(
                            HistoryOperations.MARK
                                    .forModule(module)
                                    .with(HistoryOperations.OCCASION, "restore"),
                            call);
            marks.setInProgress(module, true);
            kept = keep(data, work, source, runs, call);
            replace(data, work, kept, call);
        }
        call.step(
                "Restored the %s of %s. The previous data is in %s: delete it when you no longer need it"
                        .formatted(source.kind(), source.time(), kept));
        if (!runs) {
            call.step(
                    "Start the module on this node first, because the other one does not have this data:\n  safekit prim -m %1$s\n  safekit -H %2$s second -m %1$s"
                            .formatted(module, mirrors.peer(module)));
            return;
        }
        try {
            onReachableNodes(ControlOperations.MODULE_START, ModuleState.ALONE, call);
            new ServingCheck(mirrors.context(), module).await(call);
        } finally {
            marks.started(module); // Status explains a start that has failed.
        }
    }

    /**
     * Stops the module, and returns where its data is kept. After an interrupted restore, that is
     * the earlier copy.
     */
    private Path keep(
            RestoreFiles.Protected data,
            WorkDirectory work,
            RestoreSource source,
            boolean runs,
            Call call)
            throws IOException, CommandFailed {
        String module = call.module();
        RestoreMarks.Replacement earlier = marks.replacement(module);
        Path kept = earlier == null ? work.pinned().realPath().resolve("replaced") : earlier.kept();
        try {
            if (earlier == null) {
                marks.blockStart(module, source.id());
            }
            if (runs) {
                marks.markRestartPending(module);
                onReachableNodes(ControlOperations.MODULE_STOP, ModuleState.STOP, call);
            }
            handlers.runGuards(ReplicationOperations.RFS_OPEN, call); // This ends a drill.
            new ResyncHandlers(mirrors.context(), mirrors.records())
                    .invalidateLogs(mirrors.home(module));
            data.protect();
            if (earlier == null) {
                data.keep(work);
            }
            marks.beginReplacement(module, new RestoreMarks.Replacement(source.id(), kept));
            return kept;
        } catch (IOException | CommandFailed unchanged) {
            if (earlier == null) {
                marks.allowStart(module);
                call.warn(
                        "No data was changed. If the module has stopped, start it with: safekit module start -m "
                                + module);
            }
            work.delete();
            throw unchanged;
        }
    }

    /** A node that runs alone needs no peer: that one is outdated, and will resync. */
    private void onReachableNodes(Operation<?> operation, ModuleState alone, Call call)
            throws IOException, CommandFailed {
        try {
            invoke(operation, call);
        } catch (CommandFailed failed) {
            if (failed.problem().code() != Code.UNREACHABLE
                    || mirrors.state(call.module()).state() != alone) {
                throw failed;
            }
        }
    }

    private void replace(RestoreFiles.Protected data, WorkDirectory work, Path kept, Call call)
            throws IOException, CommandFailed {
        try {
            data.replace(work);
            marks.allowStart(call.module());
        } catch (CommandFailed halfDone) {
            throw halfDone.advise(
                    "the files are incomplete, so repeat the restore. The previous data is in "
                            + kept);
        } finally {
            work.deleteDownload();
        }
    }

    /** Downloads into {@link WorkDirectory#RESTORED}, and checks that it fits the module. */
    public void download(RestoreSource source, WorkDirectory work, Call call)
            throws IOException, CommandFailed {
        call.step("Downloading %s %s to %s".formatted(source.kind(), source.id(), work.pinned()));
        files(call).download(source, work);
        for (ReplicatedDirectory each : mirrors.replication(call.module()).directories()) {
            Path directory = Mirrors.realPath(each);
            if (!contains(work, directory, each.hasImage())) {
                throw new CommandFailed(
                                Code.CONFLICT,
                                "%s %s does not contain %s as %s"
                                        .formatted(
                                                source.kind(),
                                                source.id(),
                                                directory,
                                                each.hasImage() ? "an image" : "plain files"))
                        .advise("restore it with --to, and copy the files that you need");
            }
        }
    }

    private static boolean contains(WorkDirectory work, Path directory, boolean asImage)
            throws IOException {
        Path names = Path.of(WorkDirectory.RESTORED, directory.toString());
        try (PinnedPath copy = work.pinned().resolve(names)) {
            if (!asImage) {
                return copy.status().isDirectory() && !Requirements.holdsImage(copy);
            }
            // The download's volume may have dropped the mark. Root must mount no user's file.
            try (PinnedPath image = copy.resolve(Path.of(Image.FILE))) {
                return image.status().isRegular() && !image.hasOtherWriter();
            }
        } catch (NoSuchFileException | PinnedPath.UntrustedLink other) {
            return false;
        }
    }

    private RestoreFiles files(Call call) {
        return new RestoreFiles(mirrors, call);
    }

    private void invoke(Operation<?> operation, Call call) throws IOException, CommandFailed {
        handlers.invoke(operation.forModule(call.module()), call);
    }
}
