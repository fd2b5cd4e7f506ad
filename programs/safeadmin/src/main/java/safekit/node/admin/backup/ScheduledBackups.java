package safekit.node.admin.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.BackupOperations;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.replication.backup.BackupPlan;
import safekit.core.replication.backup.BackupProgress;
import safekit.core.replication.backup.DataSize;
import safekit.core.replication.backup.RepositoryState;
import safekit.node.admin.health.IdComparison;
import safekit.node.admin.platform.link.JobLauncher;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.supervision.ModuleStates;
import safekit.node.admin.restore.Mirrors;
import safekit.node.admin.restore.PromotedCopies;
import safekit.node.admin.restore.RestoreFiles;
import safekit.node.cluster.Cluster;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;

/**
 * Takes the backups that are due while this node is the secondary or a promoted replica, and
 * reports their problems while it runs the application. Thread-safe.
 */
final class ScheduledBackups implements ProblemBoard.Source {
    private static final System.Logger LOG = System.getLogger(ScheduledBackups.class.getName());

    /** Limits the attempts while their outcome cannot be stored. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(30);

    private final Mirrors mirrors;
    private final BackupStore store;

    /** Guarded by this. */
    private final Set<String> running = new HashSet<>();

    private final PromotedCopies promoted;
    private final JobLauncher jobs;

    ScheduledBackups(Mirrors mirrors, BackupStore store, PromotedCopies promoted) {
        this.mirrors = mirrors;
        this.store = store;
        this.promoted = promoted;
        jobs = new JobLauncher(mirrors.context().client());
    }

    @Override
    public List<Problem> find() throws IOException {
        var problems = new ArrayList<Problem>();
        Cluster cluster = mirrors.context().cluster().current();
        for (String module : store.modules()) {
            BackupStore.Settings settings = store.find(module);
            if (settings == null || cluster == null) {
                continue;
            }
            boolean idle = isIdle(module, cluster.ownNode());
            BackupProgress progress = store.progress(module);
            ModuleHome site = promoted.siteOf(module);
            DisplayState state = mirrors.state(site == null ? module : site.name());
            ZonedDateTime now = ZonedDateTime.now(ZoneId.systemDefault());
            if (site != null || mirrors.context().modules().isConfigured(module)) {
                Restic.missing(module).ifPresent(problems::add);
            }
            if (settings.password().isEmpty()) {
                if (state.state().serves()) {
                    problems.add(
                            ProblemCode.BACKUP_WITHOUT_CREDENTIALS
                                    .here()
                                    .in(module)
                                    .fixedBy(settings.command(module)));
                }
                continue;
            }
            if (state.state().serves()) {
                problems.addAll(
                        progress.problems(
                                module,
                                settings.plan(),
                                site == null && state.state() == ModuleState.ALONE,
                                now));
                problems.addAll(store.repositoryState(module).problems(module, settings.plan()));
            }
            if (idle
                    && (site == null ? ModuleStates.isSecondary(state) : state.isReady())
                    && progress.shouldBegin(settings.plan(), now)) {
                jobs.launch(
                        BackupOperations.NOW.forModule(module),
                        MIN_INTERVAL,
                        reason ->
                                LOG.log(
                                        System.Logger.Level.WARNING,
                                        "the scheduled backup of {0} has failed: {1}",
                                        module,
                                        reason));
            }
        }
        return problems;
    }

    /** Also records the failure of an attempt that ended without a result. */
    private synchronized boolean isIdle(String module, String ownNode) throws IOException {
        if (running.contains(module)) {
            return false;
        }
        BackupProgress progress = store.progress(module);
        if (progress.running() && progress.node().equals(ownNode)) {
            store.record(
                    module,
                    progress.ended(seconds(), "It was interrupted by a restart or a full disk"));
        }
        return true;
    }

    void now(Call call) throws IOException, CommandFailed {
        var local = LocalModule.of(call.module(), mirrors, promoted);
        String module = local.name();
        BackupStore.Settings settings = store.required(module);
        if (mirrors.state(module).state() == ModuleState.PRIM) {
            call.step("The backup runs on the secondary, " + mirrors.peer(module));
            call.step(mirrors.askPeer(BackupOperations.NOW, call));
            return;
        }
        if (!local.isPromoted()) {
            mirrors.requireSecondary(module);
        }
        synchronized (this) {
            if (!running.add(module)) {
                throw new CommandFailed(
                        Code.BUSY, "a backup of %s is already running".formatted(module));
            }
        }
        try {
            backUp(local, settings, call);
        } finally {
            synchronized (this) {
                running.remove(module);
            }
        }
    }

    /**
     * From the primary, which also sees the files in an image. Their lack must not stop a backup.
     */
    private String owners(LocalModule local, Call call) {
        try {
            String own = mirrors.ownNode();
            String primary =
                    local.isPromoted()
                            ? own
                            : mirrors.context().nodes().peerOf(local.home()).orElse(own);
            return new IdComparison(mirrors.context()).owners(primary, local.home().name());
        } catch (IOException | CommandFailed e) {
            call.warnWithLabel(
                    "this backup lacks the names of its files' owners: " + e.getMessage());
            return "";
        }
    }

    private void backUp(LocalModule local, BackupStore.Settings settings, Call call)
            throws IOException, CommandFailed {
        String module = local.name();
        BackupProgress progress = store.progress(module).begun(mirrors.ownNode(), seconds());
        store.record(module, progress);
        String error = "It ended with an internal error";
        try {
            Restic restic = local.restic(settings, progress, call);
            DataSize size = measure(restic, local, call);
            var writer =
                    new BackupWriter(restic, local.home(), settings.plan(), owners(local, call));
            List<String> directories = mirrors.directories(local.home().name());
            Snapshot backup;
            if (local.isPromoted()) {
                try (PromotedCopies.Copy copy = promoted.snapshot(module)) {
                    backup = writer.backUp(progress.node(), copy.tree(), directories, size);
                }
            } else {
                backup = writer.backUp(progress.node(), directories, size);
            }
            progress = progress.stored();
            store.record(module, progress);
            call.step(
                    "Backup %s of %s is in %s"
                            .formatted(
                                    backup.describe().id(), module, settings.plan().repository()));
            verifyAndPrune(writer, backup, call);
            error = "";
        } catch (IOException | CommandFailed e) {
            error = e instanceof CommandFailed failed ? failed.sentence() : e.toString();
            throw e;
        } finally {
            // After a switchover during the verification, the other node may have begun a backup.
            if (store.progress(module).node().equals(progress.node())) {
                store.record(module, progress.ended(seconds(), error));
            }
        }
        Map<String, String> _ =
                store.entries().exchangeWithAll(); // A node that misses it catches up.
        report(settings.plan(), call);
    }

    /** Also records whether this node's restic could restore the files here. */
    private DataSize measure(Restic restic, LocalModule local, Call call)
            throws IOException, CommandFailed {
        var files =
                new RestoreFiles(
                        mirrors, call.nested(BackupOperations.NOW.forModule(local.home().name())));
        DataSize size = files.size();
        long free = files.defaultWorkParent().toFile().getUsableSpace();
        long needed =
                size.holesPreventRestore(free) && !restic.restoresHoles() ? size.apparent() : 0;
        store.record(
                call.module(), store.repositoryState(call.module()).withNeededMib(needed >> 20));
        return size;
    }

    /** The backup is stored whatever fails here. A damaged repository is not pruned. */
    private void verifyAndPrune(BackupWriter writer, Snapshot backup, Call call)
            throws IOException, CommandFailed {
        String module = call.module();
        RepositoryState state = store.repositoryState(module).withFailure("");
        try {
            String damage = "";
            for (long day : state.daysToVerify(writer.plan(), TimeUnit.SECONDS.toDays(seconds()))) {
                damage = writer.verify(day);
                if (!damage.isEmpty()) {
                    break;
                }
                state = state.withVerifiedDay(day);
            }
            state = state.withDamage(damage);
            if (damage.isEmpty()) {
                writer.applyRetention(backup);
            }
        } catch (CommandFailed failed) {
            state = state.withFailure(failed.sentence());
            if (failed.problem().code() == Code.CANCELLED) {
                throw failed;
            }
        } finally {
            // Unless backup set has changed the repository or its parts meanwhile.
            BackupStore.Settings now = store.find(module);
            if (now != null && now.plan().equals(writer.plan())) {
                store.record(module, state);
            }
        }
    }

    private void report(BackupPlan plan, Call call) throws IOException, CommandFailed {
        for (Problem each : store.repositoryState(call.module()).problems(call.module(), plan)) {
            if (each.code() == ProblemCode.BACKUP_DAMAGED) {
                throw new CommandFailed(Code.FAILED, each.what()).because(each.cause());
            }
            // A step, because the primary passes on only the secondary's standard output.
            call.step("Warning: %s. %s".formatted(each.what(), each.cause()));
        }
    }

    private static long seconds() {
        return Instant.now().getEpochSecond();
    }
}
