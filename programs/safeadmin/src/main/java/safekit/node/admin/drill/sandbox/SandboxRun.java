package safekit.node.admin.drill.sandbox;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import safekit.core.base.ModuleState;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.User;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.drill.Drill;
import safekit.core.ha.drill.Drill.Outcome;
import safekit.core.ha.drill.DrillStep;
import safekit.core.ha.drill.IsolatedDrillFailure;
import safekit.core.ha.drill.SandboxFindings;
import safekit.core.ha.script.Action;
import safekit.core.ha.script.ScriptCall;
import safekit.core.ha.script.ScriptTable;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.linux.process.Program;
import safekit.node.admin.drill.sandbox.SandboxFiles.Progress;
import safekit.node.admin.drill.sandbox.SandboxFiles.Request;
import safekit.node.admin.platform.module.ServiceTemplate;
import safekit.node.home.ModuleHome;
import safekit.node.script.Scripts;
import safekit.node.setup.ActiveConfig;

/** Runs inside the sandbox: starts the application as a primary would, and tests it. */
public final class SandboxRun {
    private static final SandboxFiles FILES = SandboxFiles.OWN;
    private static final Duration POLL = Duration.ofSeconds(1);

    /** A service that no checker waits for may not be listening yet when a probe first runs. */
    private static final Duration PROBE_RETRIES = Duration.ofSeconds(15);

    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(5);

    /** With this exit code, the module's script reports that it cannot log in. */
    private static final int EXIT_SKIPPED = 77;

    private final ModuleHome module;
    private final ModuleConfig config;
    private final Request request;
    private final Scripts scripts;
    private final SandboxLogs logs;
    private final SandboxChecks checks;
    private final List<String> untested = new CopyOnWriteArrayList<>();

    /** Guarded by this. */
    private Drill drill;

    /** The checker that the drill is waiting for, which explains a timeout. */
    private volatile @Nullable IsolatedDrillFailure awaited;

    private SandboxRun(ModuleHome module) throws IOException {
        this.module = module;
        // First: without this file, the process is not in a sandbox and must change nothing.
        request = FILES.read(Request.class).orElseThrow();
        config = ActiveConfig.read(module);
        drill = Progress.begun(request.setup(), request.probes()).drill();
        User user = Objects.requireNonNull(config.user());
        var logged =
                new User(
                        user.niceStopTimeout(),
                        user.forceStopTimeout(),
                        User.Logging.USERLOG,
                        user.userLogSizeKilobytes(),
                        user.variables(),
                        user.source());
        scripts = new Scripts(module, logged, _ -> {});
        logs = new SandboxLogs(module, Scripts.environment(module, user));
        checks = new SandboxChecks(module, config, scripts);
    }

    public static void main(String[] arguments) throws IOException, ExecutionException {
        new SandboxRun(Sandbox.module(arguments)).run();
    }

    private void run() throws IOException, ExecutionException {
        int seconds = request.setup().timeoutSeconds();
        try {
            finish(
                    Deadline.after(Duration.ofSeconds(seconds))
                            .await(Threads.call("drill", this::test)));
        } catch (TimeoutException late) {
            var cause =
                    Objects.requireNonNullElse(awaited, new IsolatedDrillFailure(Text.empty(), ""));
            finish(
                    Optional.of(
                            new IsolatedDrillFailure(
                                    phrase("isolated.failed.timeout", seconds, cause.finding()),
                                    cause.quote())));
        }
    }

    private Optional<IsolatedDrillFailure> test() throws IOException {
        untested.addAll(request.primary().unfitProbes());
        var same = new SameApplication(config, request.primary());
        Optional<IsolatedDrillFailure> failure = start();
        if (failure.isEmpty()) {
            failure = check();
        }
        if (failure.isEmpty()) {
            failure = same.otherData();
        }
        if (failure.isEmpty() && !request.probes().isEmpty()) {
            begin(DrillStep.PROBE);
            for (String probe : request.probes()) {
                if (failure.isEmpty() && !untested.contains(probe)) {
                    failure =
                            probe.startsWith(SandboxFindings.PAGE)
                                    ? comparePage(same, probe)
                                    : probe(probe);
                }
            }
        }
        if (failure.isEmpty()) {
            failure = checks.stoppedApplication();
        }
        if (failure.isEmpty()) {
            failure = checks.failingChecker();
        }
        // Only now, because even a redirect that cannot be followed is compared with the primary's.
        checks.broken().stream().filter(each -> !untested.contains(each)).forEach(untested::add);
        return failure;
    }

    private Optional<IsolatedDrillFailure> start() throws IOException {
        begin(DrillStep.START);
        Files.deleteIfExists(module.virtualHostShown("second"));
        for (String role : List.of("prim", "both")) {
            Files.write(module.virtualHostShown(role), new byte[0]);
        }
        scriptsOf(ModuleState.STOP, ModuleState.WAIT).forEach(scripts::run);

        for (ScriptCall call : scriptsOf(ModuleState.WAIT, ModuleState.ALONE)) {
            if (!scripts.run(call) && scripts.lastFailedStart().isPresent()) {
                return Optional.of(
                        new IsolatedDrillFailure(
                                phrase("isolated.failed.script", call.name()),
                                logs.outputOf(call.name())));
            }
        }
        return SandboxChecks.requestedStop();
    }

    private static List<ScriptCall> scriptsOf(ModuleState from, ModuleState to) {
        return ScriptTable.calls(from, to, Action.start, ScriptTable.Options.MIRROR);
    }

    private Optional<IsolatedDrillFailure> check() throws IOException {
        begin(DrillStep.CHECK);
        checks.start();
        Deadline monitored = Deadline.after(checks.monitoringDelay());
        while (true) {
            Poll.pause(POLL);
            Optional<IsolatedDrillFailure> stopped = checks.stoppedApplication();
            if (stopped.isPresent() && monitored.hasPassed()) {
                return stopped;
            }
            awaited = stopped.isPresent() ? stopped.get() : checks.failingChecker().orElse(null);
            if (awaited == null && checks.hasSettled()) {
                untested.addAll(checks.untested());
                return Optional.empty();
            }
        }
    }

    /** Some applications show another page while they start. */
    private Optional<IsolatedDrillFailure> comparePage(SameApplication same, String resource)
            throws IOException {
        Deadline retries = Deadline.after(PROBE_RETRIES);
        do {
            awaited = same.otherPage(resource).orElse(null);
        } while (awaited != null && Poll.again(retries, PROBE_INTERVAL));
        return Optional.ofNullable(awaited);
    }

    private Program programOf(String probe) {
        return switch (probe) {
            case SandboxFindings.COMMAND -> Program.of("sh", "-c", request.command());
            case SandboxFindings.SCRIPT ->
                    Program.of(String.valueOf(Scripts.find(module.userBin(), probe)));
            default ->
                    ServiceTemplate.of(
                                    module.home(),
                                    probe.substring(SandboxFindings.SERVICE.length()))
                            .orElseThrow()
                            .probe();
        };
    }

    private Optional<IsolatedDrillFailure> probe(String probe) throws IOException {
        boolean isScript = !probe.equals(SandboxFindings.COMMAND);
        Drill.Setup setup = request.setup();
        Program program =
                programOf(probe)
                        .directory(isScript ? module.userBin() : Path.of("/"))
                        .environment(Scripts.environment(module, config.user()))
                        .environment(
                                Map.of(
                                        "DRILL_ID",
                                        "" + setup.id(),
                                        "DRILL_STEP",
                                        DrillStep.PROBE.name(),
                                        "DRILL_ADDRESS",
                                        Objects.requireNonNullElse(setup.address(), "")))
                        .mergeErrors();
        Deadline retries = Deadline.after(PROBE_RETRIES);
        do {
            Program.Result result = program.run(Deadline.UNLIMITED);
            logs.addProbe(probe, result.stdout().tail());
            boolean skipped = isScript && result.code() == EXIT_SKIPPED;
            if (skipped) {
                untested.add(probe);
            }
            awaited =
                    skipped || result.succeeded()
                            ? null
                            : new IsolatedDrillFailure(
                                    phrase(
                                            "isolated.failed.probe",
                                            SandboxFindings.describe(probe),
                                            result.code()),
                                    result.stdout().tail());
        } while (awaited != null && Poll.again(retries, PROBE_INTERVAL));
        return Optional.ofNullable(awaited);
    }

    private synchronized void begin(DrillStep step) throws IOException {
        if (drill.outcome() == Outcome.RUNNING) {
            drill = drill.begin(step);
            FILES.write(new Progress(drill, SandboxFindings.planned(request.probes())));
        }
    }

    private synchronized void finish(Optional<IsolatedDrillFailure> failure) throws IOException {
        drill =
                failure.map(each ->
                                new IsolatedDrillFailure(each.finding(), logs.quote(each.quote())))
                        .map(each ->
                                drill.endedBy(
                                        each.toProblem(
                                                request.setup(), config, request.missingMounts())))
                        .orElse(drill.passed());
        FILES.write(
                new Progress(
                        drill,
                        new SandboxFindings(
                                request.probes(), List.copyOf(untested), logs.lines(), 0)));
    }
}
