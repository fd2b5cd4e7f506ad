package safekit.node.admin.maintenance;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.base.DisplayState;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.ha.farm.MemberTable;
import safekit.core.ha.maintenance.Announcement;
import safekit.core.ha.maintenance.Announcement.Run;
import safekit.core.ha.maintenance.Directive;
import safekit.core.ha.maintenance.Directive.Supervision;
import safekit.core.ha.maintenance.Observation;
import safekit.core.ha.maintenance.Reports;
import safekit.core.ha.maintenance.Window;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.TimedOptions;
import safekit.node.admin.platform.supervision.BootStarts;
import safekit.node.admin.platform.supervision.ModuleStates;
import safekit.node.admin.platform.supervision.Supervisor;
import safekit.node.cluster.ClusterMembers;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;
import safekit.node.script.StartHold;
import safekit.node.store.MaintenanceFiles;

/**
 * Keeps this node in step with planned maintenance. Each {@link #reconcile} adopts newer windows
 * from the other nodes, directs the module processes, ends what is over, and announces the result.
 * It depends on stored state only, so a restart of safeadmin or a reboot loses nothing.
 * Thread-safe.
 */
public final class MaintenanceKeeper implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(MaintenanceKeeper.class.getName());
    private static final long BUSY_MILLIS = 500;
    private static final long IDLE_MILLIS = 60_000;
    private static final Duration HOLD_LIMIT = Duration.ofMinutes(5);

    private static final Reports REPORTS = new Reports(TimedOptions::date);

    private final Modules modules;
    private final Supervisor supervisor;
    private final ClusterMembers members;
    private final ProblemBoard board;
    private final DrainMark drain;
    private final Semaphore wakeups = new Semaphore(0);
    private volatile boolean closed;

    /** The directive that each module has last confirmed, or will read when it starts. */
    private final Map<String, Directive> applied = new ConcurrentHashMap<>();

    private final Map<String, Observation> observations = new ConcurrentHashMap<>();

    /** Until when a checker's refused command counts as a failed check, by module. */
    private final Map<String, Deadline> refusals = new ConcurrentHashMap<>();

    /** Why the last reconciliation failed, by module. Guarded by this. */
    private final Map<String, String> failures = new HashMap<>();

    /** Whether the last reconciliation found nothing to watch. Guarded by this. */
    private boolean idle = true;

    public MaintenanceKeeper(
            Modules modules, Supervisor supervisor, ClusterMembers members, ProblemBoard board) {
        this.modules = modules;
        this.supervisor = supervisor;
        this.members = members;
        this.board = board;
        drain = new DrainMark(modules.home().var().resolve("drained"));
    }

    /**
     * Starts the background work. On a drained node it keeps farms from starting with the machine.
     *
     * @param boot whether the machine was started since the last safeadmin
     */
    public void start(BootStarts starts, boolean boot) throws IOException {
        if (boot && drain.isSet()) {
            for (String name : modules.configured()) {
                if (mode(name) == Mode.FARM && starts.awaits(name)) {
                    drain.addStopped(List.of(name));
                    starts.cancel(modules.home(name));
                }
            }
        }
        applied.clear(); // Only now are the processes known that an earlier safeadmin left.
        Threads.start("maintenance", this::loop);
    }

    /** Has {@link #reconcile} run soon, without waiting for it. */
    public void wake() {
        wakeups.release();
    }

    private void loop() throws InterruptedException {
        while (!closed) {
            long pause = reconcile() ? BUSY_MILLIS : IDLE_MILLIS;
            boolean _ = wakeups.tryAcquire(pause, TimeUnit.MILLISECONDS);
            int _ = wakeups.drainPermits();
        }
    }

    public DrainMark drain() {
        return drain;
    }

    /** Replaces a module's window, and applies it on this node. */
    public synchronized Window change(ModuleHome module, UnaryOperator<Window> change)
            throws IOException {
        Window next = change.apply(adoptNewest(module));
        store(module, next);
        boolean _ = reconcile();
        return next;
    }

    /** Stores the begin or the end of a command, and applies it. Only one may run at a time. */
    synchronized void record(ModuleHome module, RunRecord run) throws IOException, CommandFailed {
        RunRecord before = run.ended() ? null : currentRun(module);
        if (before != null && !before.ended()) {
            throw new CommandFailed(
                    Code.BUSY,
                    "a maintenance command of %s is already running for %s (process %d)"
                            .formatted(before.author(), module.name(), before.owner().id()));
        }
        run.write(module);
        if (run.holdsStart() && !run.ended()) {
            new StartHold(module).set(run.owner(), HOLD_LIMIT);
        }
        boolean _ = reconcile();
        requireApplied(module.name());
    }

    /**
     * Blocks the services for a run. If its process has died meanwhile, the cleanup is over and
     * nobody would lift the block, so this fails instead.
     */
    synchronized void blockServices(ModuleHome module, RunRecord run)
            throws IOException, CommandFailed {
        if (!run.equals(RunRecord.read(module))) {
            throw new CommandFailed(Code.CONFLICT, "the maintenance command has ended");
        }
        ServiceGuard.block(module, run);
    }

    /** Whether a command still holds back the module's supervision. */
    synchronized boolean hasRun(ModuleHome module) throws IOException {
        return RunRecord.read(module) != null;
    }

    /** Fails if the last reconciliation could not apply the module's directive. */
    public synchronized void requireApplied(String module) throws CommandFailed {
        String why = failures.get(module);
        if (why != null) {
            throw new CommandFailed(
                            Code.FAILED, module + ": the maintenance settings are not applied")
                    .because(why);
        }
    }

    /** The announcements of the other reachable nodes that have the module, by node. */
    public Map<String, Announcement> others(String module) {
        var all = new TreeMap<String, Announcement>();
        for (MemberTable table : members.others()) {
            if (table.modules().stream().anyMatch(each -> each.name().equals(module))) {
                String text = table.maintenance().getOrDefault(module, "");
                all.put(table.confinfo().node(), Announcement.parse(text));
            }
        }
        return all;
    }

    /** What the module last observed. */
    Observation observation(String module) {
        return observations.getOrDefault(module, Observation.PENDING);
    }

    /**
     * Whether a checker's restart command is to be refused, because checkers only observe now. The
     * attempt counts as a failed check.
     */
    public boolean refusesChecker(String module) {
        boolean observing =
                applied.getOrDefault(module, Directive.NONE).supervision() == Supervision.OBSERVING;
        if (observing) {
            refusals.put(module, Deadline.after(Duration.ofSeconds(Observation.GRACE_SECONDS)));
        }
        return observing;
    }

    /** Brings all modules in step. Returns whether anything can change by itself. */
    public synchronized boolean reconcile() {
        var announced = new TreeMap<String, String>();
        var problems = new ArrayList<Problem>();
        failures.clear();
        try {
            for (String name : modules.configured()) {
                try {
                    reconcile(modules.home(name), announced, problems);
                } catch (IOException | CommandFailed | RuntimeException e) {
                    failures.put(name, e instanceof CommandFailed c ? c.sentence() : e.toString());
                }
            }
            if (drain.isSet()) {
                problems.add(REPORTS.drained(drain.author(), drain.since(), served()));
            }
        } catch (IOException e) {
            failures.put("", e.toString());
        }
        failures.forEach((name, why) -> problems.add(Reports.notApplied(name, why)));
        // Problems first: whoever sees the announcement shall see a status that matches it.
        board.replace("maintenance", problems);
        members.publishMaintenance(announced);
        if (!problems.isEmpty() && idle) {
            wake();
        }
        idle = problems.isEmpty();
        return !problems.isEmpty();
    }

    private void reconcile(ModuleHome module, Map<String, String> announced, List<Problem> problems)
            throws IOException, CommandFailed {
        String name = module.name();
        long now = System.currentTimeMillis();
        Window window = adoptNewest(module);
        RunRecord run = currentRun(module);
        Run stage = run == null ? Run.NONE : run.ended() ? Run.ENDED : Run.RUNNING;
        var own = new Announcement(window, drain.isSet(), stage, Observation.Result.PENDING);
        announce(name, own, announced); // Also if the module's process does not answer.
        boolean held = run != null && run.holdsStart();
        var directing =
                held ? new Announcement(window, own.drained(), Run.NONE, own.result()) : own;
        Observation seen =
                direct(module, directing.directive(now, held || isPeerUnavailable(module)));
        own = new Announcement(window, own.drained(), stage, seen.result());
        announce(name, own, announced);
        boolean covered = window.on() && !window.isOverdue(now);
        if (stage == Run.ENDED && (held || covered || seen.isHealthy())) {
            RunRecord.delete(module);
            reconcile(module, announced, problems);
            return;
        }
        if (own.mayExpire(now, others(name).values())) {
            store(module, window.expired());
            reconcile(module, announced, problems);
            return;
        }
        if (window.on()) {
            problems.add(REPORTS.window(name, window, now));
        }
        if (run != null && held && isStartDelayed(module)) {
            problems.add(REPORTS.startDelayed(name, run.author(), run.since(), HOLD_LIMIT));
        } else if (run != null) {
            problems.add(
                    held
                            ? REPORTS.installing(name, run.author(), run.since())
                            : REPORTS.run(name, run.author(), run.since(), run.ended()));
        }
        if (seen.result() == Observation.Result.FAILED) {
            problems.add(REPORTS.failed(name, seen, state(name).isReady()));
        }
    }

    private boolean isStartDelayed(ModuleHome module) throws IOException {
        return state(module.name()).state().serves() && Files.exists(new StartHold(module).file());
    }

    private static void announce(String module, Announcement own, Map<String, String> announced) {
        if (own.equals(Announcement.NONE)) {
            announced.remove(module);
        } else {
            announced.put(module, own.print());
        }
    }

    /** The newest window of all reachable nodes. This node need not have the module. */
    public Window window(ModuleHome module) throws IOException {
        Window newest = new MaintenanceFiles(module).window();
        for (Announcement other : others(module.name()).values()) {
            newest = newest.newest(other.window());
        }
        return newest;
    }

    private Window adoptNewest(ModuleHome module) throws IOException {
        Window stored = new MaintenanceFiles(module).window();
        Window newest = window(module);
        if (!newest.equals(stored)) {
            store(module, newest);
        }
        return newest;
    }

    /** Stores a new window. It supersedes a command that has ended. */
    private static void store(ModuleHome module, Window window) throws IOException {
        new MaintenanceFiles(module).write(window);
        LOG.log(
                System.Logger.Level.INFO,
                "module {0}: maintenance {1} ({2})",
                module.name(),
                window.isRepair()
                        ? "on for a repair"
                        : window.on() ? "on until " + TimedOptions.date(window.until()) : "off",
                window.author());
        RunRecord run = RunRecord.read(module);
        if (run != null && run.ended()) {
            RunRecord.delete(module);
        }
    }

    /** Reads the module's run, and cleans up if its process is gone. */
    private static @Nullable RunRecord currentRun(ModuleHome module) throws IOException {
        RunRecord run = RunRecord.read(module);
        if (run == null || run.ended() || run.owner().isAlive()) {
            return run;
        }
        List<String> _ = ServiceGuard.restore(module, run);
        run.asEnded().write(module);
        return run.asEnded();
    }

    /** While no other node is reachable, what was last known stays: a drained node may reboot. */
    private boolean isPeerUnavailable(ModuleHome module) throws IOException {
        Map<String, Announcement> others = others(module.name());
        return others.isEmpty()
                ? new MaintenanceFiles(module).directive().keepRoles()
                : others.values().stream().anyMatch(Announcement::isUnavailable);
    }

    /** Stores the directive for the module's next start, then gives it to its process. */
    private Observation direct(ModuleHome module, Directive directive)
            throws IOException, CommandFailed {
        String name = module.name();
        var files = new MaintenanceFiles(module);
        if (!files.directive().equals(directive)) {
            applied.remove(name);
            files.write(directive);
        }
        boolean observing = directive.supervision() == Supervision.OBSERVING;
        boolean confirmed = directive.equals(applied.get(name)) || !files.hasDirective();
        Observation seen = observing ? Observation.STANDBY : Observation.PENDING;
        if ((observing || !confirmed) && supervisor.runs(name)) {
            seen = ask(name, directive);
        }
        if (!observing) {
            refusals.remove(name); // It must not count against the next maintenance.
        }
        Deadline refusal = refusals.get(name);
        if (refusal != null && !refusal.hasPassed()) {
            seen = new Observation(Observation.Result.FAILED, "a checker asks for a restart");
        }
        applied.put(name, directive);
        observations.put(name, seen);
        return seen;
    }

    private Observation ask(String module, Directive directive) throws IOException, CommandFailed {
        var reply = supervisor.calls().call(module, "maintenance", directive.print());
        String text = reply.output() + reply.errors();
        if (reply.code() != 0) {
            throw new CommandFailed(Code.FAILED, "the module's process answers: " + text.strip());
        }
        return Observation.parse(text);
    }

    /** The mirrors and farms whose application runs on this node. */
    private List<String> served() throws IOException {
        var names = new ArrayList<String>();
        for (String name : supervisor.running()) {
            if (mode(name) != Mode.LIGHT && state(name).state().serves()) {
                names.add(name);
            }
        }
        return names;
    }

    private DisplayState state(String module) throws IOException {
        return new ModuleStates(supervisor).of(module);
    }

    private @Nullable Mode mode(String module) {
        ModuleConfig config = modules.readable(module);
        return config == null ? null : config.mode();
    }

    @Override
    public void close() {
        closed = true;
        wake();
    }
}
