package safekit.node.admin.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.BackupOperations;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.health.IdCorrections;
import safekit.core.replication.backup.FileSelection;
import safekit.linux.file.PinnedPath;
import safekit.linux.mount.MountCalls;
import safekit.linux.mount.MountOptions;
import safekit.node.admin.health.IdComparison;
import safekit.node.admin.platform.link.JobLauncher;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.restore.Programs;
import safekit.node.admin.restore.PromotedCopies;
import safekit.node.admin.restore.Restore;
import safekit.node.admin.restore.RestoreFiles;
import safekit.node.admin.restore.RestoreSource;
import safekit.node.admin.restore.SingleFiles;
import safekit.node.admin.restore.WorkDirectory;
import safekit.node.store.GenerationFile;

/** {@code backup restore} and {@code backup drill}. */
record RestoreHandlers(Restore restores, BackupStore store, PromotedCopies promoted) {
    record Backup(
            Restic restic, Snapshot snapshot, @Nullable FileSelection only, boolean isThrottled)
            implements RestoreSource {
        @Override
        public String kind() {
            return "backup";
        }

        @Override
        public String id() {
            return snapshot.describe().id();
        }

        @Override
        public String time() {
            return snapshot.describe().time();
        }

        @Override
        public void download(Path target, Path called) throws IOException, CommandFailed {
            if (only == null) {
                restic.restore(snapshot, target, called, isThrottled);
            } else {
                restic.restore(snapshot, only, target, called);
            }
        }
    }

    Backup find(Call call) throws IOException, CommandFailed {
        var local = LocalModule.of(call.module(), restores.mirrors(), promoted);
        CommandFailed.require(
                !local.isPromoted()
                        || (call.operation().equals(BackupOperations.RESTORE)
                                && call.has(BackupOperations.TARGET)),
                "a promoted replica restores a backup only into a directory, with backup restore --to");
        var restic =
                local.restic(store.required(call.module()), store.progress(call.module()), call);
        Snapshot snapshot = restic.find(call.get(BackupOperations.BACKUP).strip());
        if (call.operation().equals(BackupOperations.DRILL) || !call.has(BackupOperations.ONLY)) {
            return new Backup(restic, snapshot, null, JobLauncher.hasLaunched(call));
        }
        ModuleConfig config = restores.mirrors().context().modules().active(local.home().name());
        return new Backup(
                restic,
                snapshot,
                SingleFiles.select(call, config, each -> restic.hasImage(snapshot, each)),
                false);
    }

    void restore(Call call) throws IOException, CommandFailed {
        Backup backup = find(call);
        if (!call.has(BackupOperations.TARGET)
                && !GenerationFile.hasData(
                        restores.mirrors().home(call.module()).generationSlots())) {
            requireSameIds(backup);
        }
        restores.restore(backup, call);
    }

    /** On a new server, the numeric owners of the files may be other accounts. */
    private void requireSameIds(Backup backup) throws IOException, CommandFailed {
        IdCorrections corrections =
                new IdComparison(restores.mirrors().context())
                        .toMatch("the backup", backup.restic().owners(backup.snapshot()));
        if (!corrections.arguments().isEmpty()) {
            throw new CommandFailed(
                            Code.CONFLICT, "the restored files would belong to other accounts")
                    .because("their uids or gids differ on this node")
                    .advise("first run on both nodes: %s", corrections.command());
        }
    }

    /**
     * @param prefix of the scratch directory
     */
    void drill(Backup backup, String prefix, Call call) throws IOException, CommandFailed {
        try (PinnedPath parent = new RestoreFiles(restores.mirrors(), call).workParent()) {
            restores.warnOfLoss(parent, call);
            try (var scratch = WorkDirectory.create(parent, prefix)) {
                try {
                    restores.download(backup, scratch, call);
                    if (call.has(BackupOperations.CHECK)) {
                        check(scratch, call);
                    }
                } finally {
                    remove(scratch, call);
                }
            }
        }
        call.step("The backup of %s has passed the drill".formatted(backup.time()));
    }

    /**
     * The check may run the application as its own user. So the copy is mounted over its private
     * directory, with the files' original permissions, but without set-user-ID bits and devices.
     */
    private void check(WorkDirectory scratch, Call call) throws IOException, CommandFailed {
        Duration timeout = Duration.ofSeconds(store.required(call.module()).plan().seconds());
        List<String> check = List.of("sh", "-c", call.get(BackupOperations.CHECK));
        try (PinnedPath mounted = mountCopy(scratch)) {
            try {
                keepNoexec(mounted, call.module());
                var output =
                        new Programs(mounted.path(), Map.of(), call)
                                .run("the check", timeout, check);
                call.scriptOutput(output.text().getBytes(UTF_8));
            } finally {
                MountCalls.detach(scratch.pinned());
            }
        }
    }

    private static PinnedPath mountCopy(WorkDirectory scratch) throws IOException {
        try (PinnedPath copy = scratch.pinned().resolve(Path.of(WorkDirectory.RESTORED))) {
            copy.setMode(0755);
            return MountCalls.bindAndPin(
                    copy, scratch.pinned(), MountCalls.NO_SETUID | MountCalls.NO_DEVICES);
        }
    }

    /** The copy may be on another volume than the replicated directories. */
    private void keepNoexec(PinnedPath copy, String module) throws IOException, CommandFailed {
        List<Path> directories =
                restores.mirrors().directories(module).stream().map(Path::of).toList();
        for (String each : MountOptions.of(directories).noexec()) {
            try (PinnedPath directory = copy.resolve(Path.of(each))) {
                MountCalls.bind(directory, directory, MountCalls.NO_EXECUTION);
            } catch (NoSuchFileException _) {
                // The backup is older than this directory.
            }
        }
    }

    private static void remove(WorkDirectory scratch, Call call) {
        try {
            scratch.delete();
        } catch (IOException e) {
            call.warnWithLabel(scratch.pinned() + " could not be removed: " + e.getMessage());
        }
    }
}
