package safekit.node.admin.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import safekit.api.CommandFailed;
import safekit.api.catalog.BackupOperations;
import safekit.linux.concurrent.Deadline;
import safekit.linux.process.Program;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.restore.Programs;
import safekit.node.admin.restore.Restore;
import safekit.node.admin.restore.RestoreFiles;
import safekit.node.admin.restore.RestoreSource;

/** {@code backup restore} and {@code backup drill}. */
record RestoreHandlers(Restore restores, BackupStore store) {
    private record Backup(Restic restic, Snapshot snapshot) implements RestoreSource {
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
        public void download(Path target) throws IOException, CommandFailed {
            restic.restore(snapshot, target);
        }
    }

    private RestoreSource find(Call call) throws IOException, CommandFailed {
        var restic =
                new Restic(
                        restores.mirrors().home(call.module()),
                        store.required(call.module()),
                        store.progress(call.module()),
                        call);
        return new Backup(restic, restic.find(call.get(BackupOperations.BACKUP).strip()));
    }

    void restore(Call call) throws IOException, CommandFailed {
        restores.restore(find(call), call);
    }

    void drill(Call call) throws IOException, CommandFailed {
        RestoreSource backup = find(call);
        Path parent = new RestoreFiles(restores.mirrors(), call).workParent();
        restores.warnOfLoss(parent, call);
        Path scratch = Files.createTempDirectory(parent, "safekit-drill-" + call.module() + "-");
        try {
            restores.download(backup, scratch, call);
            if (call.has(BackupOperations.CHECK)) {
                // The check may run the application as its own user. The files have their original
                // permissions.
                Files.setPosixFilePermissions(
                        scratch, PosixFilePermissions.fromString("rwxr-xr-x"));
                Duration timeout =
                        Duration.ofSeconds(store.required(call.module()).plan().seconds());
                List<String> check = List.of("sh", "-c", call.get(BackupOperations.CHECK));
                var output = new Programs(scratch, Map.of(), call).run("the check", timeout, check);
                call.scriptOutput(output.text().getBytes(UTF_8));
            }
        } finally {
            removeScratch(scratch, call);
        }
        call.step("The backup of %s has passed the drill".formatted(backup.time()));
    }

    /** The check may have left something mounted there. */
    private static void removeScratch(Path scratch, Call call) throws IOException {
        Program removal = Program.of("rm", "-rf", "--one-file-system", scratch.toString());
        if (!removal.run(Deadline.UNLIMITED).succeeded()) {
            call.warnWithLabel(scratch + " could not be removed. Is something mounted there?");
        }
    }
}
