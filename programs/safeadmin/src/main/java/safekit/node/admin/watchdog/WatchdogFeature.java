package safekit.node.admin.watchdog;

import static java.lang.System.Logger.Level.ERROR;
import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.network.Watchdog;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.protection.WatchdogTimer;
import safekit.core.ha.protection.WatchdogTimer.Action;
import safekit.linux.concurrent.PeriodicTask;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.module.Modules;
import safekit.node.problem.ProblemBoard;
import safekit.node.script.ApplicationMark;

/**
 * Operates the watchdog devices of all modules, because only one process can open a device. Before
 * each keepalive it asks the supervisor for the started modules, so the keepalives also stop when
 * the supervisor hangs.
 */
public final class WatchdogFeature implements Feature {
    private static final System.Logger LOG = System.getLogger(WatchdogFeature.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Path SYSFS = Path.of("/sys");

    private final Modules modules;
    private final Supplier<List<String>> started;
    private final ProblemBoard board;
    private final PeriodicTask task = new PeriodicTask("watchdog", INTERVAL, this::run);

    // Only the watchdog thread uses these.
    private final Map<String, Watched> watched = new HashMap<>();
    private List<Problem> reported = List.of();

    /** Guarded by this. */
    private final Map<String, WatchdogDevice> devices = new HashMap<>();

    private volatile boolean closed;

    /**
     * @param started the modules that run or restart, and that nobody has asked to stop
     */
    public WatchdogFeature(Modules modules, Supplier<List<String>> started, ProblemBoard board) {
        this.modules = modules;
        this.started = started;
        this.board = board;
    }

    @Override
    public void modulesAdopted() {
        task.start();
    }

    @Override
    public void beforeShutdown() {
        close();
    }

    private void run() {
        try {
            check();
        } catch (IOException | RuntimeException e) {
            // An error says nothing about the application, so it must not reset the node.
            Map<String, Problem> _ = drive(Map.of());
            report(List.of(ProblemCode.WATCHDOG_OFF.here().with("error", e)));
        }
    }

    private void check() throws IOException {
        List<String> names = started.get();
        for (Watched module : List.copyOf(watched.values())) {
            if (!names.contains(module.name)) {
                watched.remove(module.name);
                module.mark.clear();
            }
        }
        var actions = new HashMap<String, Action>();
        for (String name : names) {
            Watched module = watched.computeIfAbsent(name, Watched::new);
            module.update(System.nanoTime());
            Watchdog config = module.config;
            if (config != null && config.mode() == Watchdog.Mode.RESET) {
                actions.merge(config.device(), module.action, Action::combine);
            }
        }
        Map<String, Problem> failures = drive(actions);
        var problems = new ArrayList<Problem>();
        watched.values().forEach(module -> problems.addAll(module.problems(failures)));
        report(problems);
    }

    /** Applies the actions and releases all other devices. Returns the problems by device. */
    private synchronized Map<String, Problem> drive(Map<String, Action> actions) {
        var failures = new HashMap<String, Problem>();
        for (var entry : Map.copyOf(devices).entrySet()) {
            String path = entry.getKey();
            if (!actions.containsKey(path)) {
                devices.remove(path);
                try {
                    entry.getValue().release();
                } catch (IOException e) {
                    LOG.log(ERROR, "the watchdog {0} cannot be disarmed: {1}", path, e);
                }
            }
        }
        if (closed) {
            return failures;
        }
        for (var entry : actions.entrySet()) {
            String path = entry.getKey();
            WatchdogDevice device =
                    devices.computeIfAbsent(path, _ -> new WatchdogDevice(Path.of(path), SYSFS));
            try {
                device.apply(entry.getValue());
                Text advice = device.shortTimeout();
                if (advice != null) {
                    Problem tooShort = ProblemCode.WATCHDOG_TIMEOUT_SHORT.here().about(path);
                    failures.put(path, tooShort.with("advice", advice));
                }
            } catch (IOException e) {
                failures.put(path, unusable(path, String.valueOf(e.getMessage())));
            }
        }
        return failures;
    }

    private static Problem unusable(String device, String failure) {
        return ProblemCode.WATCHDOG_UNUSABLE
                .here()
                .about(device)
                .with("error", failure)
                .with(
                        "advice",
                        failure.contains("busy")
                                ? phrase("watchdog.busy")
                                : phrase("watchdog.driver"));
    }

    private void report(List<Problem> problems) {
        for (Problem problem : problems) {
            if (!reported.contains(problem)) {
                Problem named = problem.reportedBy("this node");
                LOG.log(ERROR, "{0}. {1}", named.what(), named.cause());
            }
        }
        reported = problems;
        board.replace("watchdog", problems);
    }

    /** Disarms all devices for good. */
    @Override
    public void close() {
        closed = true;
        task.close();
        Map<String, Problem> _ = drive(Map.of());
    }

    /** A started module, with or without a watchdog: one can be added while it runs. */
    private final class Watched {
        private final String name;
        private final ApplicationMark mark;
        private @Nullable FileTime configuredAt;
        private @Nullable Watchdog config;
        private WatchdogTimer timer = WatchdogTimer.IDLE;
        private Action action = Action.DISARM;

        Watched(String name) {
            this.name = name;
            mark = new ApplicationMark(modules.home(name));
        }

        void update(long now) throws IOException {
            readConfiguration();
            Watchdog current = config;
            if (current == null) {
                timer = WatchdogTimer.IDLE;
            } else {
                timer = timer.observe(mark.read(), now);
                action = timer.action(now, current.timeout().toNanos());
            }
        }

        private void readConfiguration() throws IOException {
            FileTime modified;
            try {
                modified = Files.getLastModifiedTime(modules.home(name).safeconf());
            } catch (NoSuchFileException beingReplaced) {
                return;
            }
            ModuleConfig module = modified.equals(configuredAt) ? null : modules.readable(name);
            if (module != null) {
                Heart heart = module.heart();
                config = heart == null ? null : heart.watchdog();
                configuredAt = modified;
            }
        }

        List<Problem> problems(Map<String, Problem> failures) {
            Watchdog current = config;
            if (current == null) {
                return List.of();
            }
            boolean resets = current.mode() == Watchdog.Mode.RESET;
            Problem device = resets ? failures.get(current.device()) : null;
            if (device != null
                    && (device.code() == ProblemCode.WATCHDOG_UNUSABLE
                            || action != Action.EXPIRE)) {
                return List.of(device.in(name).fixedBy(WatchdogDriver.SHOW_SETTINGS));
            }
            if (action != Action.EXPIRE) {
                return List.of();
            }
            return List.of(
                    ProblemCode.WATCHDOG_EXPIRED
                            .here()
                            .in(name)
                            .with(
                                    "action",
                                    resets ? phrase("watchdog.resets") : phrase("watchdog.logs"))
                            .with("mode", resets ? "" : "(mode=\"log\")")
                            .with("seconds", current.timeout().toSeconds())
                            .fixedBy("safekit stop -m " + name));
        }
    }
}
