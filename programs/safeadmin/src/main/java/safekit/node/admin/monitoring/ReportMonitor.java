package safekit.node.admin.monitoring;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.monitoring.WorkloadState;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.ApplicationKind.Hook;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.metrics.Metric;
import safekit.core.diagnostics.metrics.Samples;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.status.ApplicationReport;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.ReportProblems;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.linux.mount.MountTable;
import safekit.node.admin.imports.BaselineReport;
import safekit.node.admin.imports.EngineReport;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;
import safekit.node.script.QueryScript;
import safekit.node.script.Scripts;
import safekit.node.store.MaintenanceFiles;

/**
 * Runs the script {@code report} of each module that is active on this node. It runs in the
 * background, so that a server that hangs delays no command. Thread-safe.
 */
final class ReportMonitor implements ProblemBoard.Source {
    static final String SUBJECT = "the state of the application";

    private static final String SCRIPT = Hook.REPORT.script();
    private static final Duration INTERVAL = Duration.ofSeconds(20);

    /** An overloaded server answers slowly, just when its usage matters. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** A command gets a report of this age, and otherwise waits a moment for a new one. */
    private static final Duration RECENT = Duration.ofSeconds(1);

    private static final long WAIT_MILLIS = 2000;

    /** For how long the script may fail, as it does while a server boots. */
    private static final Duration GRACE = Duration.ofMinutes(10);

    private final DaemonContext context;
    private final ProblemBoard board;
    private final Map<String, Watch> watches = new ConcurrentHashMap<>();

    ReportMonitor(DaemonContext context, ProblemBoard board) {
        this.context = context;
        this.board = board;
    }

    boolean hasScript(String module) {
        return context.modules().hasHook(module, Hook.REPORT);
    }

    @Override
    public List<Problem> find() throws IOException {
        List<String> active =
                context.modules().configured().stream()
                        .filter(this::isActive)
                        .filter(this::hasScript)
                        .toList();
        watches.keySet().retainAll(active);
        var problems = new ArrayList<Problem>();
        for (String module : active) {
            Watch watch = watch(module);
            watch.runIfDue();
            problems.addAll(watch.problems);
        }
        return problems;
    }

    /** Null if the module has no such script. */
    @Nullable WorkloadState workload(String module) throws IOException {
        if (!hasScript(module)) {
            return null;
        }
        return context.states().of(module).state().serves()
                ? watch(module).current()
                : new WorkloadState(false, null, List.of());
    }

    /** From the last reports, without waiting for new ones. */
    void collect(Samples samples) {
        watches.forEach((module, watch) -> {
            ApplicationReport report = watch.latest.report();
            ApplicationReport.Usage usage = report == null ? null : report.usage();
            if (usage != null) {
                samples.add(Metric.SERVER_CPUS, usage.milliCpus() / 1000.0, module);
                addIfKnown(
                        samples, Metric.SERVER_CPU_LIMIT, usage.milliCpuLimit() / 1000.0, module);
                addIfKnown(
                        samples, Metric.SERVER_MEMORY_BYTES, (double) usage.memoryBytes(), module);
                addIfKnown(
                        samples,
                        Metric.SERVER_MEMORY_LIMIT_BYTES,
                        (double) usage.memoryLimitBytes(),
                        module);
            }
        });
    }

    private static void addIfKnown(Samples samples, Metric metric, double value, String module) {
        if (value > 0) {
            samples.add(metric, value, module);
        }
    }

    /** As of the module's last sign of life, which costs no request. */
    private boolean isActive(String module) {
        String pulse = context.settings().publisher().conditions().getOrDefault(module, "");
        Condition condition = Condition.parse(pulse.lines().findFirst().orElse(""));
        return condition != null
                && condition.state().state().serves()
                && condition.state().isReady();
    }

    private Watch watch(String module) {
        return watches.computeIfAbsent(module, name -> new Watch(context.home().module(name)));
    }

    /** One module, from the end of its start on this node until its next transition. */
    private final class Watch {
        private final ModuleHome module;
        private final EngineReport engine;
        private final BaselineReport baseline;
        private volatile WorkloadState latest = new WorkloadState(true, null, List.of());
        private volatile List<Problem> problems = List.of();
        private volatile Deadline due = Deadline.after(Duration.ZERO);
        private volatile Deadline stale = due;
        private volatile Deadline tolerated = Deadline.after(GRACE);

        /** Guarded by this. */
        private CompletableFuture<Boolean> run = CompletableFuture.completedFuture(true);

        Watch(ModuleHome module) {
            this.module = module;
            engine = new EngineReport(module);
            baseline = new BaselineReport(module);
        }

        /** Rethrows an unexpected failure of the last run, so that the board reports it. */
        synchronized void runIfDue() {
            CompletableFuture<Boolean> last = run;
            var _ = runAfter(due);
            boolean _ = last.getNow(true);
        }

        WorkloadState current() {
            boolean _ =
                    runAfter(stale)
                            .copy()
                            .completeOnTimeout(false, WAIT_MILLIS, TimeUnit.MILLISECONDS)
                            .join();
            return latest;
        }

        private synchronized CompletableFuture<Boolean> runAfter(Deadline time) {
            if (run.isDone() && time.hasPassed()) {
                due = Deadline.after(INTERVAL);
                run = Threads.supply("report of " + module.name(), this::update);
            }
            return run;
        }

        /** Returns whether the script has answered. Until it does, the earlier warnings stay. */
        private boolean update() {
            List<Problem> before = problems;
            List<WorkloadState.ImageSpace> images = List.of();
            ApplicationReport report = null;
            try {
                ModuleConfig config = context.modules().requiredConfig(module.name());
                if (new MaintenanceFiles(module).window().on()) {
                    tolerated = Deadline.after(GRACE);
                }
                images = images(config);
                String output =
                        QueryScript.run(
                                module,
                                Scripts.environment(module, config.user()),
                                SCRIPT,
                                TIMEOUT);
                report =
                        ApplicationReport.parse(
                                output + engine.lines(config) + baseline.lines(config, output));
                tolerated = Deadline.after(GRACE);
                if (!report.stops()) {
                    String node = context.cluster().required().ownNode();
                    problems =
                            new ReportProblems(
                                            module.name(),
                                            node,
                                            config.replication().localPaths(),
                                            path -> new File(path).isFile())
                                    .of(report);
                }
            } catch (IOException | CommandFailed e) {
                problems = afterFailure(before, String.valueOf(e.getMessage()));
            }
            latest = new WorkloadState(true, report, images);
            stale = Deadline.after(RECENT);
            if (!problems.equals(before)) {
                board.refreshSoon();
            }
            return report != null;
        }

        /** At first the failure is only a notice, because a server that boots cannot report. */
        private List<Problem> afterFailure(List<Problem> before, String error) {
            Problem failure =
                    ProblemCode.CHECK_FAILED
                            .here()
                            .in(module.name())
                            .about(SUBJECT)
                            .with("error", error);
            if (tolerated.hasPassed()) {
                return List.of(failure);
            }
            return Stream.concat(
                            before.stream()
                                    .filter(each ->
                                            each.severity() != Severity.NOTICE
                                                    && each.code() != ProblemCode.CHECK_FAILED),
                            Stream.of(failure.with(Severity.NOTICE)))
                    .toList();
        }
    }

    private static List<WorkloadState.ImageSpace> images(ModuleConfig config) throws IOException {
        MountTable mounts = MountTable.read();
        return config.images().stream()
                .map(ReplicatedDirectory::directory)
                .filter(directory -> mounts.image(Path.of(directory)) != null)
                .map(File::new)
                .map(top ->
                        new WorkloadState.ImageSpace(
                                top.getPath(), top.getTotalSpace(), top.getUsableSpace()))
                .toList();
    }
}
