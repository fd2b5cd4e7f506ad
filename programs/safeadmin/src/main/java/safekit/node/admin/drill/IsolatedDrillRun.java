package safekit.node.admin.drill;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import safekit.api.CommandFailed;
import safekit.api.catalog.DrillOperations;
import safekit.core.ha.drill.Drill;
import safekit.core.ha.drill.IsolatedDrillFailure;
import safekit.core.ha.drill.IsolatedDrillRecord;
import safekit.core.ha.drill.PrimarySample;
import safekit.core.ha.drill.SandboxFindings;
import safekit.core.replication.backup.BackupPlan;
import safekit.linux.concurrent.Poll;
import safekit.linux.mount.MountOptions;
import safekit.node.admin.drill.sandbox.Sandbox;
import safekit.node.admin.drill.sandbox.SandboxFiles.Progress;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Json;
import safekit.node.order.BackupRequests;

/**
 * One isolated drill on the secondary: freezes the files, and watches the sandbox until it ends. On
 * a replica, it runs on a copy of the files, which needs no freeze.
 */
final class IsolatedDrillRun {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(2);

    private final DaemonContext context;
    private final BiFunction<Drill, SandboxFindings, IsolatedDrillRecord> store;
    private final String copy;
    private final Call call;
    private final Drill.Setup setup;
    private Progress progress;
    private volatile boolean preempted;

    /**
     * @param copy the directory that has the data at its full paths; empty for the module's own
     *     files
     */
    IsolatedDrillRun(
            DaemonContext context,
            BiFunction<Drill, SandboxFindings, IsolatedDrillRecord> store,
            String copy,
            Call call,
            Progress begun) {
        this.context = context;
        this.store = store;
        this.copy = copy;
        this.call = call;
        setup = begun.drill().setup();
        progress = begun;
    }

    String module() {
        return setup.module();
    }

    /** Ends the drill soon, because something more important needs the files. */
    void preempt() {
        preempted = true;
    }

    IsolatedDrillRecord run() {
        var _ = store.apply(progress.drill(), progress.findings());
        long usedMib = 0;
        try {
            PrimarySample primary = copy.isEmpty() ? askPrimary() : PrimarySample.NONE;
            var sandbox = new Sandbox(context.home().module(module()), setup.timeoutSeconds());
            try {
                watch(sandbox, primary);
                usedMib = sandbox.usedMib();
            } catch (DrillStopped stopped) {
                boolean outOfMemory = !sandbox.isAlive() && sandbox.ranOutOfMemory();
                progress =
                        progress.endedBy(
                                outOfMemory
                                        ? IsolatedDrillFailure.inconclusive(
                                                setup, phrase("isolated.limit.memory"))
                                        : stopped.problem());
            } finally {
                thaw(sandbox);
            }
        } catch (IOException e) {
            progress =
                    progress.endedBy(
                            IsolatedDrillFailure.inconclusive(
                                    setup, phrase("isolated.limit.error", e.toString())));
        }
        return store.apply(progress.drill(), progress.findings().withUsedMib(usedMib));
    }

    private PrimarySample askPrimary() throws IOException {
        var request = DrillOperations.SAMPLE.forModule(module());
        NodeClient client = context.client();
        try {
            return client.ask(setup.primary(), request, CATCH_UP_TIMEOUT).sample();
        } catch (CommandFailed failed) {
            throw new IOException(failed.sentence(), failed);
        }
    }

    private void freeze(Sandbox sandbox) throws DrillStopped {
        int seconds = setup.timeoutSeconds() + Sandbox.OVERHEAD_SECONDS;
        String _ =
                ask(
                        new BackupRequests.Begin(
                                        sandbox.pid(),
                                        sandbox.pid(),
                                        BackupPlan.DEFAULTS.spoolMib(),
                                        seconds,
                                        true)
                                .words());
    }

    private void watch(Sandbox sandbox, PrimarySample primary) throws IOException, DrillStopped {
        if (copy.isEmpty()) {
            freeze(sandbox);
        }
        awaitFrozen(sandbox);
        String options = copy.isEmpty() ? "" : call.text(DrillOperations.MOUNT_OPTIONS);
        try {
            sandbox.begin(
                    setup,
                    progress.findings().probes(),
                    call.text(DrillOperations.PROBE),
                    copy,
                    options.isEmpty() ? MountOptions.NONE : Json.read(MountOptions.class, options),
                    primary);
            while (progress.isRunning()) {
                Poll.pause(POLL);
                Progress next = sandbox.progress().orElse(progress);
                // A result counts only if the files were still frozen after it was written.
                awaitFrozen(sandbox);
                if (next.isRunning() && !next.equals(progress)) {
                    var _ = store.apply(next.drill(), next.findings());
                }
                Optional<Path> full =
                        next.drill().outcome() == Drill.Outcome.PASSED
                                ? sandbox.writtenFullVolume()
                                : Optional.empty();
                if (full.isPresent()) {
                    throw new DrillStopped(
                            new IsolatedDrillFailure(phrase("isolated.failed.full", full.get()), "")
                                    .asFault(setup));
                }
                progress = next;
            }
        } catch (IOException e) {
            // The files of the sandbox disappear a moment before its process does.
            Poll.pause(POLL);
            awaitFrozen(sandbox);
            throw e;
        }
    }

    /** Fails with the reason if the drill must end. Files that have thawed never freeze again. */
    private void awaitFrozen(Sandbox sandbox) throws IOException, DrillStopped {
        while (true) {
            if (preempted || call.isAbandoned()) {
                throw DrillStopped.interrupted(
                        preempted ? phrase("isolated.preempted") : phrase("drill.cancelled"));
            }
            if (sandbox.lacksSpace()) {
                throw new DrillStopped(
                        IsolatedDrillFailure.inconclusive(setup, phrase("isolated.limit.space")));
            }
            BackupRequests.State state =
                    copy.isEmpty()
                            ? state(sandbox)
                            : sandbox.isAlive()
                                    ? BackupRequests.State.FROZEN
                                    : BackupRequests.State.ENDED;
            if (state == BackupRequests.State.ENDED) {
                throw DrillStopped.interrupted(
                        phrase("isolated.killed", setup.secondary(), Sandbox.UNIT));
            }
            if (state == BackupRequests.State.FROZEN && sandbox.isAlive()) {
                return;
            }
            Poll.pause(POLL);
        }
    }

    /**
     * Waits until the snapshot is removed, because a backup or another drill may follow at once.
     */
    private void thaw(Sandbox sandbox) {
        sandbox.stop();
        if (!copy.isEmpty()) {
            return;
        }
        try {
            Poll.until(CATCH_UP_TIMEOUT, POLL, () -> state(sandbox) == BackupRequests.State.ENDED);
        } catch (DrillStopped alreadyThawed) {
            // The freeze was refused or aborted, and the outcome of the drill is known.
        }
    }

    private BackupRequests.State state(Sandbox sandbox) throws DrillStopped {
        return BackupRequests.State.valueOf(ask(BackupRequests.STATE, "" + sandbox.pid()).strip());
    }

    private String ask(String... words) throws DrillStopped {
        try {
            return context.askModule(call, module(), words);
        } catch (IOException | CommandFailed e) {
            if (String.valueOf(e.getMessage()).contains(" cannot take more changes")) {
                throw new DrillStopped(
                        IsolatedDrillFailure.inconclusive(
                                setup,
                                phrase("isolated.limit.snapshot", String.valueOf(e.getMessage()))));
            }
            throw DrillStopped.interrupted(
                    phrase("isolated.unfrozen", Objects.requireNonNullElse(e.getMessage(), e)));
        }
    }
}
