package safekit.node.admin.platform.supervision;

import static java.lang.System.Logger.Level.ERROR;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.core.config.module.ModuleConfig;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.platform.module.ActiveTree;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.proxy.Cleaner;
import safekit.node.admin.platform.proxy.HeartbeatProxies;
import safekit.node.home.ModuleHome;
import safekit.node.order.ModuleStart;
import safekit.node.store.Incarnations;

/**
 * Starts and supervises this node's module processes. It cleans up after a crash and restarts the
 * process with a backoff, kills processes that hang, and adopts those of an earlier safeadmin.
 * Decisions are serialized by this object's lock; requests to the processes do not hold it.
 */
public final class Supervisor implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Supervisor.class.getName());

    private final Modules modules;
    private final ModuleCalls calls;
    private final ModuleSettings settings;
    private final Launcher launcher;
    private final HeartbeatProxies proxies;
    private final Cleaner cleaner;
    private final Supplier<String> nodeName;
    private final Map<String, SupervisedProcess> running = new TreeMap<>();
    private final RestartBackoff backoff = new RestartBackoff();
    private final StartConditions conditions;
    private final ScheduledExecutorService scheduler = Threads.scheduler("restart");
    private final Map<String, LifeCheck> lifeChecks = new ConcurrentHashMap<>();
    private final Set<String> reserved = new HashSet<>();

    /** Modules whose dead process is being cleaned up after. They count as running. */
    private final Set<String> cleaning = new HashSet<>();

    /** Modules that will restart when their pause is over. */
    private final Set<String> restarting = new HashSet<>();

    private boolean closing;

    public Supervisor(
            Modules modules,
            Launcher launcher,
            HeartbeatProxies proxies,
            Cleaner cleaner,
            List<? extends StartRules> features,
            Supplier<String> nodeName) {
        this.modules = modules;
        this.settings = new ModuleSettings(modules, new MembershipPublisher());
        this.calls = new ModuleCalls(modules.home(), this::runs);
        this.launcher = launcher;
        this.proxies = proxies;
        this.cleaner = cleaner;
        this.conditions = new StartConditions(features);
        this.nodeName = nodeName;
    }

    /**
     * Adopts the running, crashed and ended processes of an earlier safeadmin. After a reboot there
     * are none, and {@link BootStarts} decides which modules start.
     */
    public synchronized void adopt(boolean newBoot) throws IOException {
        // Scripts of dead modules may take long, so the addresses of all of them go first.
        modules.configured().stream()
                .filter(name -> !newBoot && SupervisedProcess.diedUnsupervised(modules.home(name)))
                .forEach(cleaner::cutOff);
        for (String name : modules.configured()) {
            try {
                adopt(name, newBoot);
            } catch (IOException | RuntimeException e) {
                LOG.log(ERROR, "the module " + name + " cannot be adopted", e);
            }
        }
    }

    private void adopt(String name, boolean newBoot) throws IOException {
        ModuleHome module = modules.home(name);
        Files.createDirectories(module.userVar());
        SupervisedProcess.Recorded recorded = SupervisedProcess.adoptOrInvalidate(module);
        if (recorded != null && recorded.running() != null) {
            LOG.log(System.Logger.Level.INFO, "the module {0} runs: adopted", name);
            watch(name, recorded.running());
        } else if (recorded == null || newBoot) {
            SupervisedProcess.forget(module);
            proxies.begin(name, Incarnations.last(module));
        } else {
            // This returns at once: the scripts of the module may ask safeadmin, which does not
            // answer yet.
            watch(name, SupervisedProcess.dead(module, recorded.incarnation()));
        }
    }

    public synchronized boolean runs(String name) {
        return running.containsKey(name);
    }

    /** Whether safeadmin is shutting down. */
    public synchronized boolean isClosing() {
        return closing;
    }

    public ModuleSettings settings() {
        return settings;
    }

    /** Sends requests to the module processes. */
    public ModuleCalls calls() {
        return calls;
    }

    /** The modules that a shutdown must stop: they run, are cleaned up after, or will restart. */
    public synchronized List<String> running() {
        var names = new LinkedHashSet<>(running.keySet());
        names.addAll(restarting);
        return List.copyOf(names);
    }

    /** The modules that run or restart and that nobody has ordered to stop. */
    public synchronized List<String> wanted() {
        var names = new ArrayList<String>();
        for (String name : running()) {
            if (!running.containsKey(name) || !running.get(name).isUnwanted()) {
                names.add(name);
            }
        }
        return names;
    }

    private static CommandFailed busy(String name) {
        return new CommandFailed(
                        Problem.Code.BUSY, "another command is working on the module " + name)
                .advise("wait for it");
    }

    /** Starts the process of a configured module. Refuses when one runs. */
    public synchronized void start(String name, ModuleCommand command)
            throws IOException, CommandFailed {
        if (closing) {
            throw new CommandFailed(Problem.Code.BUSY, "safeadmin is stopping");
        }
        if (running.containsKey(name)) {
            throw new CommandFailed(
                    Problem.Code.CONFLICT, "the module " + name + " is already running");
        }
        if (reserved.contains(name)) {
            throw busy(name);
        }
        ModuleHome module = modules.requiredActive(name);
        Files.createDirectories(module.userVar());
        conditions.require(module, modules.readable(name), command);
        proxies.protect(name);
        new ActiveTree(module).forget();
        long incarnation = Incarnations.next(module);
        HeartbeatProxies.LastState last = proxies.end(name);
        boolean started = false;
        try {
            launch(
                    new ModuleStart(
                            module,
                            modules.id(module),
                            nodeName.get(),
                            incarnation,
                            last.diedAsPrimary(),
                            last.reservedNanos(),
                            settings.failover(module),
                            command));
            started = true;
        } finally {
            if (!started) {
                proxies.begin(name, incarnation);
            }
        }
    }

    /** Fails if this machine lacks something without which {@link #start} would refuse. */
    public synchronized void requireStartable(String name, ModuleCommand command)
            throws IOException, CommandFailed {
        conditions.require(modules.requiredActive(name), modules.readable(name), command);
    }

    /**
     * Why {@link #start} would refuse, or an empty text. Takes no lock, because a disk may hang.
     */
    public String startObstacle(String name, ModuleCommand command)
            throws IOException, CommandFailed {
        ModuleConfig config = modules.readable(name);
        return config == null
                ? ""
                : conditions.obstacle(modules.requiredActive(name), config, command);
    }

    /** Starts the process. If it cannot be recorded or watched, it is killed and this fails. */
    private void launch(ModuleStart start) throws IOException {
        ModuleHome module = start.module();
        Process child = launcher.launch(module, start.words());
        boolean watched = false;
        try {
            watch(module.name(), SupervisedProcess.started(module, child, start.incarnation()));
            watched = true;
        } finally {
            if (!watched) {
                running.remove(module.name());
                Process _ = child.destroyForcibly().onExit().join();
            }
        }
    }

    /**
     * Called when the configuration of a stopped module has changed.
     *
     * @param configured false when it has none any more
     */
    public synchronized void configurationChanged(String name, boolean configured)
            throws IOException {
        proxies.end(name);
        if (configured) {
            proxies.begin(name, Incarnations.last(modules.home(name)));
        }
    }

    /** Whether no live process is left to stop. If so, this also cancels the module's restart. */
    public synchronized boolean isStopped(String name) throws IOException {
        SupervisedProcess process = running.get(name);
        if (process == null) {
            if (restarting.remove(name)) {
                SupervisedProcess.forget(modules.home(name));
            }
            return true;
        }
        if (cleaning.contains(name)) {
            process.preventRestart(true);
            return true;
        }
        return false;
    }

    /** Kills the script that cleans up after the module, if one runs. */
    public synchronized void abortCleanup(String name) {
        if (cleaning.contains(name)) {
            cleaner.cutOff(name);
        }
    }

    /**
     * Restarts the heartbeat proxies with the new cluster configuration.
     *
     * @param applied false when there is no cluster any more
     */
    public synchronized void clusterChanged(boolean applied) throws IOException {
        for (String name : modules.configured()) {
            if (running.containsKey(name) || reserved.contains(name)) {
                continue;
            }
            if (applied) {
                proxies.begin(name, Incarnations.last(modules.home(name)));
            } else {
                proxies.end(name);
            }
        }
    }

    /** The process that runs for this module; null when none does. */
    public synchronized @Nullable SupervisedProcess process(String name) {
        return running.get(name);
    }

    /** Kills the process of a module and cleans up. The module does not restart. */
    public void killWithoutRestart(String name) {
        SupervisedProcess process = process(name);
        if (process != null) {
            process.preventRestart(true);
            kill(name, process);
        }
    }

    /**
     * Simulates the loss of this node for one module. Its process is killed and cleaned up after as
     * in any crash, so it can write nothing more. But the peer is not told, and the module does not
     * restart, until {@link SupervisedProcess#endSilence}, the limit, or a restart of safeadmin.
     */
    public void killSilently(String name, Duration limit) {
        SupervisedProcess process = process(name);
        if (process != null) {
            process.beginSilence(limit);
            kill(name, process);
        }
    }

    private void kill(String name, SupervisedProcess process) {
        process.kill(() -> cleaner.cutOff(name));
    }

    /** Does the work while no process of the module runs or starts. Refuses when one runs. */
    public void whileStopped(String name, ExclusiveWork work) throws IOException, CommandFailed {
        whileStartBlocked(
                name,
                () -> {
                    if (runs(name)) {
                        throw refusal(name, "is running");
                    }
                    work.run();
                });
    }

    /** Does the work while no process of the module starts. One that runs may end meanwhile. */
    public void whileStartBlocked(String name, ExclusiveWork work)
            throws IOException, CommandFailed {
        synchronized (this) {
            if (!reserved.add(name)) {
                throw busy(name);
            }
        }
        try {
            work.run();
        } finally {
            synchronized (this) {
                reserved.remove(name);
            }
        }
    }

    /** Applies the heartbeat timeout of a running module's new configuration. */
    public void updateHangTimeout(String name) throws IOException {
        LifeCheck check = lifeChecks.get(name);
        if (check != null) {
            check.reconfigure(settings.hangTimeout(name));
        }
    }

    private void watch(String name, SupervisedProcess process) throws IOException {
        var check = new LifeCheck(modules.home(name), settings, process, () -> kill(name, process));
        lifeChecks.put(name, check);
        check.start();
        running.put(name, process);
        Threads.start(
                "end of " + name,
                () -> {
                    int code = process.awaitEnd();
                    check.close();
                    lifeChecks.remove(name, check);
                    handleExit(name, process, code);
                });
    }

    /**
     * Cleans up after a process and then notes its end. The scripts for that may take minutes.
     * Meanwhile the module still counts as running, and commands for other modules are answered.
     */
    private void handleExit(String name, SupervisedProcess process, int code) {
        if (code == SupervisedProcess.HELD && adoptLockHolder(name, process)) {
            return;
        }
        try {
            if (beginCleanup(name, process, code)) {
                clean(name, process.death(code));
                process.awaitEndOfSilence();
            }
        } finally {
            unregister(name, process, code);
        }
    }

    private synchronized void unregister(String name, SupervisedProcess process, int code) {
        if (running.get(name) != process) {
            return;
        }
        running.remove(name);
        cleaning.remove(name);
        int kind = process.isUnwanted() ? SupervisedProcess.BY_FORCE : code;
        try {
            ended(name, process.incarnation(), kind, process.since());
        } catch (IOException | RuntimeException e) {
            LOG.log(ERROR, "cannot handle the exit of the module " + name, e);
        }
    }

    /** Adopts the process whose lock has made a new process exit. */
    private synchronized boolean adoptLockHolder(String name, SupervisedProcess process) {
        try {
            SupervisedProcess.Recorded other = SupervisedProcess.lockHolder(modules.home(name));
            if (other == null || other.running() == null || running.get(name) != process) {
                return false;
            }
            LOG.log(ERROR, "another process of the module {0} runs: adopted", name);
            watch(name, other.running());
            other.running().writeRecord();
            return true;
        } catch (IOException e) {
            LOG.log(ERROR, "cannot check which process holds the lock of the module " + name, e);
            return false;
        }
    }

    private synchronized boolean beginCleanup(String name, SupervisedProcess process, int code) {
        boolean ours = running.get(name) == process;
        boolean dead = ours && (code != SupervisedProcess.IN_ORDER || process.isForced());
        if (dead) {
            cleaning.add(name);
        }
        return dead;
    }

    private void clean(String name, List<String> death) {
        LOG.log(System.Logger.Level.WARNING, "module {0}: {1}", name, String.join(": ", death));
        try {
            cleaner.clean(name, death);
        } catch (RuntimeException e) {
            LOG.log(ERROR, "module " + name + " is not cleaned up", e);
        }
    }

    private void ended(String name, long incarnation, int code, Instant since) throws IOException {
        try {
            proxies.begin(name, incarnation);
        } catch (RuntimeException e) {
            LOG.log(ERROR, "cannot send heartbeats for the module " + name, e);
        }
        if (code == SupervisedProcess.IN_ORDER || code == SupervisedProcess.BY_FORCE) {
            SupervisedProcess.forget(modules.home(name));
            backoff.forget(name);
            restarting.remove(name);
        } else if (!closing) {
            restartIn(backoff.next(name, since), name);
        }
    }

    private void restartIn(Duration pause, String name) {
        restarting.add(name);
        Future<?> _ =
                scheduler.schedule(() -> restart(name), pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    private synchronized void restart(String name) {
        try {
            boolean wanted = restarting.remove(name);
            if (wanted && !runs(name) && modules.isConfigured(name) && !closing) {
                start(name, ModuleCommand.AUTOMATIC);
            }
        } catch (IOException | CommandFailed | RuntimeException e) {
            LOG.log(ERROR, "module {0} does not restart: {1}", name, e);
            restartIn(backoff.next(name, Instant.now()), name);
        }
    }

    /** Starts no process any more. Those that run go on. */
    @Override
    public synchronized void close() {
        closing = true;
        scheduler.shutdownNow();
    }

    /** Refuses a command because the module runs. */
    public static CommandFailed refusal(String name, String why) {
        return new CommandFailed(Problem.Code.CONFLICT, "the module %s %s".formatted(name, why))
                .advise("stop it first with %s", "safekit stop -m " + name);
    }
}
