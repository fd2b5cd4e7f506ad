package safekit.node.admin.watchdog;

import static java.lang.System.Logger.Level.ERROR;
import static safekit.core.status.ReportedProblem.NODE;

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
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.network.Watchdog;
import safekit.core.protection.WatchdogTimer;
import safekit.core.protection.WatchdogTimer.Action;
import safekit.core.status.Matter;
import safekit.core.status.ReportedProblem;
import safekit.node.admin.install.Modules;
import safekit.node.home.Home;
import safekit.node.problem.ProblemBoard;
import safekit.node.script.ApplicationMark;

/**
 * Operates the watchdog devices of all modules, because only one process can open a device. Before
 * each keepalive it asks the supervisor for the started modules, so the keepalives also stop when
 * the supervisor hangs.
 */
public final class Watchdogs implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Watchdogs.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Path SYSFS = Path.of("/sys");

    private record DeviceProblem(boolean usable, String what, String cause) {}

    private final Home home;
    private final Modules modules;
    private final Supplier<List<String>> started;
    private final ProblemBoard board;

    // Only the watchdog thread uses these.
    private final Map<String, Watched> watched = new HashMap<>();
    private List<ReportedProblem> reported = List.of();

    /** Guarded by this. */
    private final Map<String, WatchdogDevice> devices = new HashMap<>();

    private volatile boolean closed;

    /**
     * @param started the modules that run or restart, and that nobody has asked to stop
     */
    public Watchdogs(
            Home home, Modules modules, Supplier<List<String>> started, ProblemBoard board) {
        this.home = home;
        this.modules = modules;
        this.started = started;
        this.board = board;
    }

    /** Call this once the processes of an earlier safeadmin have been adopted. */
    public void start() {
        Thread.ofPlatform().daemon().name("watchdog").start(this::run);
    }

    private void run() {
        while (!closed) {
            try {
                check();
            } catch (IOException | RuntimeException e) {
                // An error says nothing about the application, so it must not reset the node.
                Map<String, DeviceProblem> _ = drive(Map.of());
                report(List.of(problem("", "the watchdog of " + NODE + " is off", e + ".", "")));
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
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
        Map<String, DeviceProblem> failures = drive(actions);
        var problems = new ArrayList<ReportedProblem>();
        watched.values().forEach(module -> problems.addAll(module.problems(failures)));
        report(problems);
    }

    /** Applies the actions and releases all other devices. Returns the problems by device. */
    private synchronized Map<String, DeviceProblem> drive(Map<String, Action> actions) {
        var failures = new HashMap<String, DeviceProblem>();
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
                String cause = device.shortTimeout();
                if (cause != null) {
                    String what =
                            "the timeout of the watchdog %s on %s is too short"
                                    .formatted(path, NODE);
                    failures.put(path, new DeviceProblem(true, what, cause));
                }
            } catch (IOException e) {
                failures.put(path, unusable(path, String.valueOf(e.getMessage())));
            }
        }
        return failures;
    }

    private static DeviceProblem unusable(String device, String failure) {
        String advice =
                failure.contains("busy")
                        ? " Another program uses it, such as systemd with RuntimeWatchdogSec."
                                + " Turn that off, or choose another device in <watchdog>."
                        : " Load a watchdog driver without nowayout, or correct <watchdog>.";
        return new DeviceProblem(
                false,
                NODE + " cannot use the watchdog " + device,
                "Opening or writing it failed: " + failure + "." + advice);
    }

    private void report(List<ReportedProblem> problems) {
        for (ReportedProblem problem : problems) {
            if (!reported.contains(problem)) {
                Matter matter = problem.reportedBy("this node");
                LOG.log(ERROR, "{0}. {1}", matter.what(), matter.cause());
            }
        }
        reported = problems;
        board.replace("watchdog", problems);
    }

    private static ReportedProblem problem(
            String module, String what, String cause, String command) {
        List<Matter.Step> steps =
                command.isEmpty() ? List.of() : List.of(new Matter.Step("", "", command));
        return new ReportedProblem(
                new Matter(Matter.Level.ATTENTION, module, what, cause, steps),
                ReportedProblem.Impact.NONE);
    }

    /** Disarms all devices for good. */
    @Override
    public void close() {
        closed = true;
        Map<String, DeviceProblem> _ = drive(Map.of());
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
            mark = new ApplicationMark(home.module(name));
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
                modified = Files.getLastModifiedTime(home.module(name).safeconf());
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

        List<ReportedProblem> problems(Map<String, DeviceProblem> failures) {
            Watchdog current = config;
            if (current == null) {
                return List.of();
            }
            boolean resets = current.mode() == Watchdog.Mode.RESET;
            DeviceProblem device = resets ? failures.get(current.device()) : null;
            if (device != null && (!device.usable() || action != Action.EXPIRE)) {
                return List.of(
                        problem(name, device.what(), device.cause(), WatchdogDriver.SHOW_SETTINGS));
            }
            if (action != Action.EXPIRE) {
                return List.of();
            }
            String what =
                    resets
                            ? "the watchdog is about to reset " + NODE
                            : "the watchdog would have reset " + NODE + " (mode=\"log\")";
            String cause =
                    "The node lost the primary role of %s, and stop_prim did not succeed within %d s."
                                    .formatted(name, current.timeout().toSeconds())
                            + " The application may still be running: end it, then stop the module.";
            return List.of(problem(name, what, cause, "safekit stop -m " + name));
        }
    }
}
