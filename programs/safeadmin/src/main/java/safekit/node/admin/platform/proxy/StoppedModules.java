package safekit.node.admin.platform.proxy;

import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.WARNING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.message.Level;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.generation.GenerationRecord;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.mount.WriteProtection;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.volume.Volumes;
import safekit.node.home.ModuleHome;
import safekit.node.setup.ModuleSetup;
import safekit.node.setup.StartDeferredException;
import safekit.node.store.Dates;
import safekit.node.store.GenerationFile;
import safekit.node.store.ModuleLog;
import safekit.node.store.ResourceStore;

/** Runs the heartbeat proxies of stopped mirrors, and cleans up after crashes. Thread-safe. */
public final class StoppedModules implements HeartbeatProxies, Cleaner {
    private static final System.Logger LOG = System.getLogger(StoppedModules.class.getName());

    /** Limits the search for changes in all directories of a module, because its start waits. */
    private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(2);

    private final Modules modules;
    private final Predicate<ModuleSetup> anchorHolds;
    private final Map<String, ModuleProxy> proxies = new TreeMap<>();
    private final Set<String> died = new HashSet<>();

    /** The modules between {@link #begin} and {@link #end}, with their last dead incarnation. */
    private final Map<String, Long> stopped = new TreeMap<>();

    /**
     * @param anchorHolds whether the directories of a module carry its generation record's anchor
     */
    public StoppedModules(Modules modules, Predicate<ModuleSetup> anchorHolds) {
        this.modules = modules;
        this.anchorHolds = anchorHolds;
    }

    /** If the proxy cannot start, the peer waits for its heartbeat timeout, which is safe. */
    @Override
    public synchronized void begin(String module, long deadIncarnation) {
        LastState before = stop(module);
        stopped.put(module, deadIncarnation);
        try {
            ModuleHome files = modules.home(module);
            ModuleConfig config = modules.readable(module);
            if (config == null || config.heart() == null) {
                return;
            }
            protectData(files, config);
            ModuleSetup setup = ModuleSetup.read(files, modules.id(files), "");
            boolean anchored = anchorHolds.test(setup);
            var proxy = ModuleProxy.start(setup, deadIncarnation, anchored, before.reservedNanos());
            proxies.put(module, proxy);
        } catch (StartDeferredException expected) {
            // In a cluster of three nodes, a new mirror learns its peer after its configuration.
            LOG.log(
                    WARNING,
                    "{0} cannot report its state to a peer yet: {1}",
                    module,
                    expected.getMessage());
        } catch (IOException e) {
            LOG.log(ERROR, "cannot send heartbeats for {0}: {1}", module, e);
        }
    }

    @Override
    public synchronized void protect(String module) {
        Long deadIncarnation = stopped.get(module);
        ModuleConfig config = modules.readable(module);
        if (deadIncarnation == null || config == null) {
            return;
        }
        try {
            boolean allProtected = true;
            for (ReplicatedDirectory directory : config.directories()) {
                allProtected &= WriteProtection.raised(Path.of(directory.directory()));
            }
            if (!allProtected && paired(modules.home(module), config)) {
                // Protecting may change the generation record, which the running proxy has open.
                begin(module, deadIncarnation);
            }
        } catch (IOException e) {
            LOG.log(ERROR, "{0} is not write-protected: {1}", module, e);
        }
    }

    @Override
    public synchronized LastState end(String module) {
        stopped.remove(module);
        LastState last = stop(module);
        boolean receiver = died.remove(module) && last.diedAsPrimary();
        return new LastState(last.reservedNanos(), receiver);
    }

    private LastState stop(String module) {
        ModuleProxy proxy = proxies.remove(module);
        if (proxy == null) {
            return new LastState(0, false);
        }
        try {
            Interrupts.run(proxy::stop);
        } catch (IOException e) {
            LOG.log(ERROR, "cannot stop the heartbeat proxy of {0}: {1}", module, e);
        }
        return new LastState(proxy.reservedNanos(), proxy.diedAsPrimary());
    }

    @Override
    public void cutOff(String module) {
        ModuleHome files = modules.home(module);
        try (var log = new ModuleLog(files.log())) {
            ModuleConfig config = modules.readable(module);
            if (config != null) {
                logProblems(module, Leftovers.cutOff(files, config, log));
            }
        }
    }

    private static void logProblems(String module, List<String> problems) {
        problems.forEach(
                each -> LOG.log(ERROR, "the cleanup of {0} is incomplete: {1}", module, each));
    }

    @Override
    public void clean(String module, List<String> death) {
        synchronized (this) {
            died.add(module);
        }
        ModuleHome files = modules.home(module);
        try (var log = new ModuleLog(files.log())) {
            death.forEach(line -> log.write(new LogLine(Level.E, "safeadmin", 0, line), 0));
            ModuleConfig config = modules.readable(module);
            if (config == null) {
                return;
            }
            logProblems(
                    module, Leftovers.clean(files, config, log, pairedOrUnknown(files, config)));
        }
        try (var store = new ResourceStore(files.resources())) {
            store.put(
                    new ResourceStore.Assignment(
                            "state.local", "STOP NotReady", Dates.nowMicros(), "safeadmin"));
        }
    }

    /**
     * Protects the data of a pair from changes while the module does not serve, also after a boot.
     * A directory whose volume is missing gets no write protection, which would stay beneath the
     * volume.
     */
    private static void protectData(ModuleHome files, ModuleConfig config) throws IOException {
        Volumes volumes = Volumes.inspect(files, config);
        if (volumes.wrong().isEmpty()) {
            volumes.accept();
        }
        if (!paired(files, config)) {
            return;
        }
        Instant written = Files.getLastModifiedTime(files.generationSlots()).toInstant();
        var open = new ArrayList<Path>();
        for (ReplicatedDirectory directory : config.directories()) {
            Path path = Path.of(directory.directory());
            if (!volumes.isRight(path)) {
                boolean _ = WriteProtection.lift(path);
            } else if (WriteProtection.raise(path)) {
                open.add(path);
            }
        }
        try {
            lookForChanges(files, open, written);
        } catch (IOException broken) { // The proxy must start nevertheless.
            LOG.log(ERROR, "{0}: changes cannot be detected: {1}", files.name(), broken);
        }
    }

    /** Changes made without write protection are in no extent log, so they force a full resync. */
    private static void lookForChanges(ModuleHome files, List<Path> open, Instant written)
            throws IOException {
        if (open.isEmpty()) {
            return;
        }
        try (var file = GenerationFile.open(files.generationSlots(), GenerationRecord.empty(0))) {
            Optional<Path> found =
                    UnprotectedChanges.change(file.generation(), written, open, SEARCH_TIMEOUT);
            if (found.isPresent() && file.generation().logValid()) {
                file.write(file.generation().logInvalid());
                try (var log = new ModuleLog(files.log())) {
                    log.write(Message.CHANGED_UNFENCED.line(found.get()), 0);
                }
            }
        }
    }

    /** True on a disk error too: it must not abort the cleanup of the application and its VIPs. */
    private static boolean pairedOrUnknown(ModuleHome files, ModuleConfig config) {
        try {
            return paired(files, config);
        } catch (IOException broken) {
            LOG.log(
                    ERROR,
                    "cannot read the generation record of {0}, so it counts as paired: {1}",
                    files.name(),
                    broken);
            return !config.directories().isEmpty();
        }
    }

    /** Whether the directories hold data of a pair, which nobody may change now. */
    private static boolean paired(ModuleHome files, ModuleConfig config) throws IOException {
        if (config.directories().isEmpty() || Files.exists(files.opened())) {
            return false;
        }
        // Opening would create a generation record that describes a module without replicated
        // directories.
        return Files.exists(files.generationSlots())
                && GenerationFile.read(files.generationSlots()).guarded();
    }
}
