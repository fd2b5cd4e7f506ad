package safekit.node.admin.history;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.DrillOperations;
import safekit.api.catalog.HistoryOperations;
import safekit.api.control.ShellCommand;
import safekit.api.drill.DrillReply;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.ApplicationKind;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.linux.mount.MountOptions;
import safekit.linux.process.ProcessEntry;
import safekit.linux.process.ProcessIdentity;
import safekit.linux.process.ProcessTable;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.ForwardingReporter;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.replica.PointDrill;
import safekit.node.admin.replica.store.PointStore;
import safekit.node.errd.SandboxProcesses;
import safekit.node.home.ModuleHome;
import safekit.node.local.CollectedReports;
import safekit.node.local.Reporter;
import safekit.node.script.Scripts;

/**
 * safeadmin's part of {@code point shell}: an isolated drill on a recovery point, whose last probe
 * waits for as long as the caller's process lives. The script {@code point-shell} enters the
 * namespaces of that probe. Thread-safe.
 */
final class PointShell {
    private static final System.Logger LOG = System.getLogger(PointShell.class.getName());
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration LIFETIME = Duration.ofHours(12);
    private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(20);

    private final Histories histories;
    private volatile Future<?> last = CompletableFuture.completedFuture(true);

    /** Ends the drill with the process. */
    private record Owned(Reporter target, ProcessIdentity owner) implements ForwardingReporter {
        @Override
        public boolean isAbandoned() {
            try {
                return !owner.isAlive();
            } catch (IOException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "the caller of point shell cannot be found: {0}",
                        e);
                return true;
            }
        }
    }

    PointShell(Histories histories) {
        this.histories = histories;
    }

    ShellCommand start(Call call) throws IOException, CommandFailed {
        ProcessIdentity owner = ProcessIdentity.of(call.get(HistoryOperations.OWNER));
        if (!call.caller().isRoot() || owner == null) {
            throw new CommandFailed(
                            Code.FORBIDDEN, "only root can open a shell on a recovery point")
                    .advise("run safekit point shell with sudo");
        }
        DaemonContext context = histories.context();
        ModuleHome module = context.configured(call);
        ModuleConfig config = context.modules().requiredConfig(module.name());
        NamedStore store = histories.storeHere(module.name());
        RecoveryPoint point = store.chosen(call);
        boolean _ = Poll.until(CLEANUP_TIMEOUT, POLL, () -> last.isDone());
        call.warn(
                "Starting %s in a sandbox, with its data of %s. Changes there are discarded."
                        .formatted(module.name(), point.time()));
        String seconds = "" + ThreadLocalRandom.current().nextInt(1_000_000_000, Integer.MAX_VALUE);
        Call background = call.reportingTo(new Owned(new CollectedReports(), owner));
        Future<DrillReply> drill =
                Threads.call(
                        "point shell", () -> drill(store.points(), point, seconds, background));
        last = drill;
        while (!drill.isDone()) {
            Optional<ProcessEntry> probe =
                    ProcessTable.read().processes().stream()
                            .filter(each -> isProbe(each, seconds))
                            .findFirst();
            if (probe.isPresent()) {
                var environment = new LinkedHashMap<>(Scripts.environment(module, config.user()));
                environment.put("SAFEKIT_SANDBOX_PID", "" + probe.get().id());
                environment.put(
                        "SAFEKIT_SANDBOX_SHELL",
                        Objects.toString(
                                Scripts.find(
                                        module.userBin(),
                                        config.kind(),
                                        ApplicationKind.Hook.SHELL),
                                ""));
                return new ShellCommand(
                        module.userBin().toString(),
                        environment,
                        context.home().bin().resolve("point-shell").toString());
            }
            Poll.pause(POLL);
        }
        throw new CommandFailed(
                        Code.FAILED, "the application does not start on that recovery point")
                .because(
                        drill.state() == Future.State.SUCCESS
                                ? PointDrill.failure(drill.resultNow())
                                : String.valueOf(drill.exceptionNow().getMessage()))
                .advise("its files are still there: see %s", "safekit help point restore");
    }

    /** Any account can start a process with these arguments, but none as root in the sandbox. */
    private static boolean isProbe(ProcessEntry process, String seconds) {
        return process.arguments().equals(List.of("sleep", seconds))
                && ProcessTable.user(process.id()).equals(Optional.of(0))
                && SandboxProcesses.contains(process.id());
    }

    private DrillReply drill(PointStore store, RecoveryPoint point, String seconds, Call call)
            throws IOException, CommandFailed {
        MountOptions options =
                MountOptions.of(
                        FreedDirectories.of(histories.context().modules().active(call.module())));
        try (var reading = store.read(point)) {
            return histories
                    .context()
                    .handlers()
                    .invoke(
                            DrillOperations.COPY
                                    .forModule(call.module())
                                    .with(DrillOperations.VALUE, reading.tree().toString())
                                    .with(DrillOperations.MOUNT_OPTIONS, Json.write(options))
                                    .with(DrillOperations.PROBE, "exec sleep " + seconds)
                                    .with(DrillOperations.TIMEOUT, (int) LIFETIME.toSeconds()),
                            call);
        }
    }
}
