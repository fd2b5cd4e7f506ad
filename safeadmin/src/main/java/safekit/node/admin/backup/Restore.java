package safekit.node.admin.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Problem.Code;
import safekit.api.backup.BackupList;
import safekit.api.catalog.BackupOperations;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.catalog.ReplicationOperations;
import safekit.api.monitoring.ClusterStatus;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.config.module.replication.Image;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.status.Condition;
import safekit.linux.process.OpenPaths;
import safekit.linux.process.ProcessEntry;
import safekit.node.admin.operation.Call;
import safekit.node.admin.operation.Handlers;
import safekit.node.disk.DurableFile;
import safekit.node.disk.FileTree;
import safekit.node.home.ModuleHome;

/**
 * Restores a backup into a directory, into its module, or into a scratch directory for a drill.
 * Thread-safe.
 */
final class Restore {
    private final Mirrors mirrors;
    private final BackupStore store;
    private final Handlers handlers;
    private final Set<String> replacing = ConcurrentHashMap.newKeySet();

    Restore(Mirrors mirrors, BackupStore store, Handlers handlers) {
        this.mirrors = mirrors;
        this.store = store;
        this.handlers = handlers;
    }

    private static CommandFailed busy(String module) {
        return new CommandFailed(Code.BUSY, "a backup is being restored into " + module)
                .advise("%s shows its job", "safekit job list");
    }

    void restore(Call call) throws IOException, CommandFailed {
        Restic restic = restic(call);
        BackupList.Backup backup = restic.find(call.get(BackupOperations.BACKUP).strip());
        if (call.has(BackupOperations.TARGET)) {
            toDirectory(restic, backup, call);
            return;
        }
        boolean runs = requirePrimaryOrStopped(call);
        if (call.has(Common.DRY_RUN)) {
            call.step(
                    "This replaces the content of %s on both nodes with the backup of %s, including any files of this node that are not replicated."
                            .formatted(
                                    String.join(", ", mirrors.directories(call.module())),
                                    backup.time()));
            call.step(
                    "The current data of this node is kept in a new directory in %s."
                            .formatted(workParent(call)));
            if (runs) {
                call.step(
                        "After the download the application is restarted. Failover is not possible until the secondary has resynced.");
            }
        } else if (call.has(BackupOperations.YES)) {
            intoModule(restic, backup, call);
        } else {
            throw new CommandFailed(
                    Code.INVALID_ARGUMENT,
                    "a restore replaces the module's data: read its plan with --dry-run, then agree with --yes");
        }
    }

    private void toDirectory(Restic restic, BackupList.Backup backup, Call call)
            throws IOException, CommandFailed {
        Path target = call.path(BackupOperations.TARGET);
        String[] entries = target.toFile().list();
        if (Files.exists(target) && (entries == null || entries.length > 0)) {
            throw new CommandFailed(Code.CONFLICT, target + " exists and is not an empty directory")
                    .advise("name a new directory with --to");
        }
        if (call.has(Common.DRY_RUN)) {
            call.step("This restores the backup of %s to %s.".formatted(backup.time(), target));
            return;
        }
        restic.restore(backup, Files.createDirectories(target));
        call.step("Restored the backup of %s to %s".formatted(backup.time(), target));
    }

    /** Returns whether the application runs here. */
    private boolean requirePrimaryOrStopped(Call call) throws IOException, CommandFailed {
        String module = call.module();
        DisplayState state = mirrors.state(module);
        if (state.state().serves()) {
            return true;
        }
        for (ClusterStatus.Module each :
                handlers.invoke(
                                MonitoringOperations.STATUS.arguments().with(Common.MODULE, module),
                                call)
                        .modules()) {
            for (ClusterStatus.Instance instance : each.nodes()) {
                if (Set.of("PRIM", "ALONE", "SECOND", "WAIT").contains(instance.state())) {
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
        return false;
    }

    /**
     * On a new machine, the application's package has usually started it. It would damage the
     * restored files.
     */
    private void requireUnused(String module) throws IOException, CommandFailed {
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

    private void intoModule(Restic restic, BackupList.Backup backup, Call call)
            throws IOException, CommandFailed {
        String module = call.module();
        Path work = Files.createTempDirectory(workParent(call), "safekit-restore-" + module + "-");
        boolean runs;
        try {
            download(restic, backup, Files.createDirectory(work.resolve("restored")), call);
            runs = requirePrimaryOrStopped(call);
            if (!replacing.add(module)) {
                throw busy(module);
            }
        } catch (IOException | CommandFailed unchanged) {
            FileTree.delete(work);
            throw unchanged;
        }
        Path kept;
        try {
            kept = keep(work, backup, runs, call);
            replace(work, kept, call);
        } finally {
            replacing.remove(module);
        }
        call.step(
                "Restored the backup of %s. The previous data is in %s: delete it when you no longer need it"
                        .formatted(backup.time(), kept));
        if (runs) {
            onReachableNodes(ControlOperations.MODULE_START, ModuleState.ALONE, call);
        } else {
            call.step(
                    "Start the module on this node first, because the other one does not have this data:\n  safekit prim -m %1$s\n  safekit -H %2$s second -m %1$s"
                            .formatted(module, mirrors.peer(module)));
        }
    }

    /**
     * Stops the module, and returns where its data is kept. After an interrupted restore, that is
     * the earlier copy.
     */
    private Path keep(Path work, BackupList.Backup backup, boolean runs, Call call)
            throws IOException, CommandFailed {
        Path mark = mirrors.home(call.module()).restoring();
        List<String> earlier = Files.exists(mark) ? Files.readAllLines(mark) : List.of();
        if (earlier.size() > 1) {
            invoke(ReplicationOperations.RFS_OPEN, call);
            return Path.of(earlier.get(1));
        }
        try {
            DurableFile.write(mark, backup.id() + "\n");
            if (runs) {
                onReachableNodes(ControlOperations.MODULE_STOP, ModuleState.STOP, call);
            }
            invoke(ReplicationOperations.RFS_OPEN, call);
            script("keep", work, call);
            DurableFile.write(mark, backup.id() + "\n" + work.resolve("replaced") + "\n");
            return work.resolve("replaced");
        } catch (IOException | CommandFailed unchanged) {
            Files.deleteIfExists(mark);
            FileTree.delete(work);
            call.warn(
                    "No data was changed. If the module has stopped, start it with: safekit module start -m "
                            + call.module());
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

    private void replace(Path work, Path kept, Call call) throws IOException, CommandFailed {
        try {
            script("replace", work, call);
            ModuleHome module = mirrors.home(call.module());
            Files.delete(module.restoring());
            // If a crash brought the mark back, the next restore would not keep the current data.
            DurableFile.syncDirectory(module.userVar());
        } catch (CommandFailed halfDone) {
            throw halfDone.advise(
                    "the files are incomplete, so repeat the restore. The previous data is in "
                            + kept);
        } finally {
            FileTree.delete(work.resolve("restored"));
        }
    }

    private void script(String action, Path work, Call call) throws IOException, CommandFailed {
        var command =
                new ArrayList<>(
                        List.of(
                                mirrors.services()
                                        .home()
                                        .bin()
                                        .resolve("backup-restore")
                                        .toString(),
                                action,
                                work.toString()));
        command.addAll(mirrors.directories(call.module()));
        new Programs(work, Map.of(), call).run("moving the files", Programs.UNLIMITED, command);
    }

    void drill(Call call) throws IOException, CommandFailed {
        Restic restic = restic(call);
        BackupList.Backup backup = restic.find(call.get(BackupOperations.BACKUP).strip());
        Path scratch =
                Files.createTempDirectory(workParent(call), "safekit-drill-" + call.module() + "-");
        try {
            download(restic, backup, scratch, call);
            if (call.has(BackupOperations.CHECK)) {
                // The check may run the application as its own user. The files have their original
                // permissions.
                Files.setPosixFilePermissions(
                        scratch, PosixFilePermissions.fromString("rwxr-xr-x"));
                Duration timeout =
                        Duration.ofSeconds(store.required(call.module()).plan().seconds());
                call.scriptOutput(
                        new Programs(scratch, Map.of(), call)
                                .run(
                                        "the check",
                                        timeout,
                                        List.of("sh", "-c", call.get(BackupOperations.CHECK)))
                                .getBytes(UTF_8));
            }
        } finally {
            removeScratch(scratch, call);
        }
        call.step("The backup of %s has passed the drill".formatted(backup.time()));
    }

    /** The check may have left something mounted there. */
    private static void removeScratch(Path scratch, Call call) throws IOException {
        Process removal =
                new ProcessBuilder("rm", "-rf", "--one-file-system", scratch.toString())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        if (removal.onExit().join().exitValue() != 0) {
            call.warnWithLabel(scratch + " could not be removed. Is something mounted there?");
        }
    }

    private void download(Restic restic, BackupList.Backup backup, Path target, Call call)
            throws IOException, CommandFailed {
        call.step("Downloading backup %s to %s".formatted(backup.id(), target));
        restic.restore(backup, target);
        for (ReplicatedDirectory each : mirrors.replication(call.module()).directories()) {
            Path directory = Path.of(each.directory()).toRealPath();
            Path copy = Path.of(target.toString(), directory.toString());
            if (!Files.isDirectory(copy)
                    || !copy.toRealPath().equals(copy)
                    || Files.exists(copy.resolve(Image.FILE)) != each.hasImage()) {
                throw new CommandFailed(
                                Code.CONFLICT,
                                "backup %s does not contain %s as %s"
                                        .formatted(
                                                backup.id(),
                                                directory,
                                                each.hasImage() ? "an image" : "plain files"))
                        .advise("restore it with --to, and copy the files that you need");
            }
        }
    }

    private Path workParent(Call call) throws IOException, CommandFailed {
        List<String> directories = mirrors.directories(call.module());
        Path parent =
                call.has(BackupOperations.WORK)
                        ? call.path(BackupOperations.WORK)
                        : FileTree.parent(Path.of(directories.getFirst()));
        if (!Files.isDirectory(parent)
                || directories.stream().anyMatch(parent.toRealPath()::startsWith)) {
            throw new CommandFailed(
                    Code.INVALID_ARGUMENT,
                    "--work needs an existing directory outside the replicated ones");
        }
        return parent.toRealPath();
    }

    private Restic restic(Call call) throws IOException, CommandFailed {
        return new Restic(mirrors.home(call.module()), store.required(call.module()), call);
    }

    private void invoke(Operation<?> operation, Call call) throws IOException, CommandFailed {
        handlers.invoke(operation.arguments().with(Common.MODULE, call.module()), call);
    }
}
