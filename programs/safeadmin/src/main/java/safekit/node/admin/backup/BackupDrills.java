package safekit.node.admin.backup;

import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.BackupOperations;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.replication.backup.BackupDrill;
import safekit.core.replication.backup.BackupDrill.Outcome;
import safekit.core.replication.backup.BackupProgress;
import safekit.linux.file.PinnedPath;
import safekit.node.admin.platform.link.JobLauncher;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.ForwardingReporter;
import safekit.node.admin.restore.Mirrors;
import safekit.node.admin.restore.RestoreFiles;
import safekit.node.admin.restore.WorkDirectory;
import safekit.node.local.Reporter;
import safekit.node.problem.ProblemBoard;

/**
 * Runs the backup drills that are due while this node is the secondary, and keeps their outcome. A
 * scheduled drill gives way to the application: it is slow, leaves half of the free space, and ends
 * when the node leaves its role.
 */
final class BackupDrills implements ProblemBoard.Source {
    private static final System.Logger LOG = System.getLogger(BackupDrills.class.getName());

    /** Limits the attempts while their outcome cannot be stored. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(30);

    private final RestoreHandlers restore;
    private final Mirrors mirrors;
    private final BackupStore store;
    private final JobLauncher jobs;

    private record Yielding(Reporter target, BooleanSupplier mustYield)
            implements ForwardingReporter {
        @Override
        public boolean isCancelled() {
            return target.isCancelled() || mustYield.getAsBoolean();
        }
    }

    BackupDrills(RestoreHandlers restore) {
        this.restore = restore;
        mirrors = restore.restores().mirrors();
        store = restore.store();
        jobs = new JobLauncher(mirrors.context().client());
    }

    @Override
    public List<Problem> find() throws IOException {
        var problems = new ArrayList<Problem>();
        for (String module : store.modules()) {
            BackupStore.Settings settings = store.find(module);
            BackupDrill last = store.drill(module);
            if (settings == null) {
                continue;
            }
            if (last != null && mirrors.state(module).state().serves()) {
                problems.addAll(last.problems(module, settings.plan()));
            }
            if (!mirrors.context().states().isSecondary(module)) {
                continue;
            }
            BackupProgress progress = store.progress(module);
            if (last == null) {
                store.record(module, BackupDrill.noneUntil(seconds()));
            } else if (last.isDue(settings.plan(), ZonedDateTime.now(ZoneId.systemDefault()))
                    && progress.hasSucceeded()
                    && jobs.isIdle()) {
                jobs.launch(
                        BackupOperations.DRILL.forModule(module),
                        MIN_INTERVAL,
                        reason ->
                                LOG.log(
                                        System.Logger.Level.WARNING,
                                        "the backup drill of {0} has not passed: {1}",
                                        module,
                                        reason));
            }
        }
        return problems;
    }

    void drill(Call call) throws IOException, CommandFailed {
        if (JobLauncher.hasLaunched(call)) {
            runScheduled(call);
        } else {
            restore.drill(restore.find(call), "safekit-drill-" + call.module() + "-", call);
        }
        if (call.get(BackupOperations.BACKUP).strip().equalsIgnoreCase("latest")) {
            record(call.module(), Outcome.PASSED, "");
        }
    }

    private void runScheduled(Call call) throws IOException, CommandFailed {
        String module = call.module();
        BackupProgress before = store.progress(module);
        try {
            restoreIfHarmless(call);
        } catch (IOException | CommandFailed e) {
            Code code = e instanceof CommandFailed failed ? failed.problem().code() : Code.FAILED;
            // A new backup removes old data from the repository, which the drill may be reading.
            boolean isSkipped =
                    code == Code.CANCELLED
                            || code == Code.TOO_LARGE
                            || !store.progress(module).equals(before);
            record(
                    module,
                    isSkipped ? Outcome.SKIPPED : Outcome.FAILED,
                    e instanceof CommandFailed failed ? failed.sentence() : e.toString());
            throw e;
        }
    }

    private void restoreIfHarmless(Call call) throws IOException, CommandFailed {
        String module = call.module();
        String prefix = "safekit-scheduled-drill-" + module + "-";
        var files = new RestoreFiles(mirrors, call);
        try (PinnedPath parent = files.workParent()) {
            WorkDirectory.deleteDownloads(parent, prefix);
        }
        File volume = files.defaultWorkParent().toFile();
        long free = volume.getUsableSpace();
        BooleanSupplier mustYield = () -> volume.getUsableSpace() < free / 2 || hasLeftRole(module);
        Call yielding = call.reportingTo(new Yielding(call, mustYield));
        RestoreHandlers.Backup backup = restore.find(yielding);
        long needed = backup.restic().neededBytes(backup.snapshot());
        if (!BackupDrill.fits(needed, free)) {
            throw new CommandFailed(
                            Code.TOO_LARGE,
                            "its %d MiB would leave too little of the %d MiB that are free in %s"
                                    .formatted(needed >> 20, free >> 20, volume))
                    .advise(
                            "use another volume with %s",
                            "safekit backup drill --work DIRECTORY -m " + module);
        }
        restore.drill(backup, prefix, yielding);
    }

    private boolean hasLeftRole(String module) {
        try {
            return !mirrors.context().states().isSecondary(module);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "the state of {0} is unknown: {1}", module, e);
            return true;
        }
    }

    private void record(String module, Outcome outcome, String reason) throws IOException {
        BackupDrill last =
                Objects.requireNonNullElse(store.drill(module), BackupDrill.noneUntil(0));
        store.record(module, last.then(seconds(), outcome, reason));
        Map<String, String> _ =
                store.entries().exchangeWithAll(); // A node that misses it catches up.
    }

    private static long seconds() {
        return Instant.now().getEpochSecond();
    }
}
