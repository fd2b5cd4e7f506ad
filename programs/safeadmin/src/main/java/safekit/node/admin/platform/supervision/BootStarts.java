package safekit.node.admin.platform.supervision;

import static java.lang.System.Logger.Level.ERROR;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import safekit.api.CommandFailed;
import safekit.core.config.module.ModuleConfig;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.module.Modules;
import safekit.node.home.ModuleHome;
import safekit.node.store.ExitCode;

/**
 * Starts modules automatically: at boot, each after its {@code boot_delay}, and after a restart of
 * safeadmin, those that were running. A start is retried until it succeeds. Each pending start has
 * a file, in case safeadmin crashes meanwhile. Thread-safe.
 */
public final class BootStarts {
    private static final System.Logger LOG = System.getLogger(BootStarts.class.getName());
    private static final long RETRY_SECONDS = 10;
    private static final long DELAY_MILLIS = 200;
    private static final String WITH_MACHINE = "starts with the machine\n";
    private static final String RAN = "ran when safeadmin ended\n";

    private final Modules modules;
    private final Supervisor supervisor;
    private final ScheduledExecutorService scheduler;
    private final List<? extends StartRules> features;

    /** The command for each module that still has to start. */
    private final Map<String, ModuleCommand> pending = new TreeMap<>();

    public BootStarts(
            Modules modules,
            Supervisor supervisor,
            ScheduledExecutorService scheduler,
            List<? extends StartRules> features) {
        this.features = features;
        this.modules = modules;
        this.supervisor = supervisor;
        this.scheduler = scheduler;
    }

    /**
     * Finds out which modules have to start.
     *
     * @param newBoot whether the machine was started since the last safeadmin; otherwise what that
     *     one left counts
     * @param marked whether the last safeadmin left a {@link BootMark}. The first version removed
     *     it at its end, and did not note which modules ran
     */
    public synchronized void findPending(boolean newBoot, boolean marked) throws IOException {
        for (String name : modules.configured()) {
            try {
                ModuleHome module = modules.required(name);
                Path file = file(module);
                boolean ranUnmarked = !marked && endedSinceBoot(module);
                if (ranUnmarked) {
                    DurableFile.write(file, RAN);
                }
                boolean atBoot = newBoot && !ranUnmarked;
                boolean starts = atBoot ? startsAtBoot(module) : Files.exists(file);
                if (starts && atBoot) {
                    pending.put(name, ModuleCommand.WITH_MACHINE);
                    DurableFile.write(file, WITH_MACHINE);
                } else if (starts) {
                    boolean ran = Files.readString(file).equals(RAN);
                    pending.put(name, ran ? ModuleCommand.AUTOMATIC : ModuleCommand.WITH_MACHINE);
                } else {
                    Files.deleteIfExists(file);
                }
            } catch (IOException | CommandFailed e) {
                LOG.log(ERROR, "cannot plan the automatic start of {0}: {1}", name, e);
            }
        }
    }

    /** Whether the module was started, nobody ordered it to stop, and it ended since the boot. */
    private static boolean endedSinceBoot(ModuleHome module) throws IOException {
        Instant ended = ExitCode.last(module);
        Instant boot =
                ProcessHandle.of(1).flatMap(first -> first.info().startInstant()).orElse(null);
        boolean since = ended != null && boot != null && ended.isAfter(boot);
        return since && StartMark.of(module).isSet();
    }

    /**
     * Records the running modules before safeadmin stops them, so that the next safeadmin restarts
     * them. After a reboot, their boot setting applies instead.
     */
    public synchronized void noteRunning() {
        for (String name : supervisor.wanted()) {
            try {
                DurableFile.write(file(modules.required(name)), RAN);
            } catch (IOException | CommandFailed e) {
                LOG.log(ERROR, "module {0} will not start again by itself: {1}", name, e);
            }
        }
    }

    /** Starts the modules that {@link #findPending} found. */
    public synchronized void begin() {
        for (var entry : pending.entrySet()) {
            String name = entry.getKey();
            ModuleConfig config = modules.readable(name);
            boolean atBoot = entry.getValue().equals(ModuleCommand.WITH_MACHINE);
            long delay = config == null || !atBoot ? 0 : config.service().bootDelay().toMillis();
            Future<?> _ = scheduler.schedule(() -> start(name), delay, TimeUnit.MILLISECONDS);
        }
    }

    /** Called before somebody starts the module. It may get a newer configuration first. */
    public void prepare(String module) {
        features.forEach(feature -> feature.beforeModuleStart(module));
    }

    /** Whether the module still has to start. */
    public synchronized boolean awaits(String module) {
        return pending.containsKey(module);
    }

    /** Whether it has to start with the machine, and nobody has started it meanwhile. */
    public synchronized boolean awaitsFirstStart(String module) {
        return ModuleCommand.WITH_MACHINE.equals(pending.get(module)) && !supervisor.runs(module);
    }

    /** Called when somebody stops the module. After this it no longer starts by itself. */
    public synchronized void cancel(ModuleHome module) throws IOException {
        pending.remove(module.name());
        supervisor.settings().publisher().startCancelled(module.name());
        Files.deleteIfExists(file(module));
    }

    /** Calls {@link #cancel} for all configured modules. */
    public void cancelAll() throws IOException {
        for (String name : modules.configured()) {
            try {
                cancel(modules.required(name));
            } catch (CommandFailed uninstalled) {
                LOG.log(
                        ERROR,
                        "cannot cancel the automatic start of {0}: {1}",
                        name,
                        uninstalled.getMessage());
            }
        }
    }

    /** A failed start is retried, because a full disk or another command can block it for long. */
    private void start(String name) {
        if (awaitsFirstStart(name)
                && features.stream().anyMatch(each -> each.delaysStartAtBoot(name))) {
            Future<?> _ =
                    scheduler.schedule(() -> start(name), DELAY_MILLIS, TimeUnit.MILLISECONDS);
        } else if (awaits(name)) {
            prepare(name);
            startNow(name);
        }
    }

    private synchronized void startNow(String name) {
        ModuleCommand command = pending.get(name);
        if (command == null) {
            return;
        }
        if (!modules.isInstalled(name)) {
            pending.remove(name);
            return;
        }
        try {
            if (modules.isConfigured(name) && !supervisor.runs(name)) {
                supervisor.start(name, command);
            }
            cancel(modules.required(name));
        } catch (IOException | CommandFailed e) {
            String reason =
                    e instanceof CommandFailed failed && !failed.problem().cause().isEmpty()
                            ? failed.problem().cause()
                            : String.valueOf(e.getMessage());
            supervisor.settings().publisher().startRefused(name, reason);
            LOG.log(ERROR, "module {0} does not start yet: {1}", name, e);
            Future<?> _ = scheduler.schedule(() -> start(name), RETRY_SECONDS, TimeUnit.SECONDS);
        }
    }

    private boolean startsAtBoot(ModuleHome module) throws IOException {
        boolean starts = supervisor.settings().startsAtBoot(module);
        for (StartRules feature : features) {
            starts = starts && !feature.skipsStartAtBoot(module);
        }
        return starts;
    }

    private static Path file(ModuleHome module) {
        return module.userVar().resolve("boot.pending");
    }
}
