package safekit.node.admin.platform.event;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import safekit.api.event.Event;
import safekit.core.base.DisplayState;
import safekit.core.diagnostics.message.Level;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.admin.platform.supervision.ProcessListener;
import safekit.node.event.EventBuffer;
import safekit.node.event.StoreEvents;
import safekit.node.home.Home;
import safekit.node.store.Dates;
import safekit.node.store.LogEntry;
import safekit.node.store.ModuleLog;
import safekit.node.store.ResourceStore;
import safekit.node.store.StoreListeners;

/**
 * Publishes the events of this node's modules: those that their processes push, and what safeadmin
 * itself writes to their logs and resources. Thread-safe.
 */
public final class ModuleEvents implements ProcessListener, AutoCloseable {
    static final String STOPPED = "STOP NotReady";

    private static final System.Logger LOG = System.getLogger(ModuleEvents.class.getName());

    /** How long the first subscribers wait for adopted processes to report their states. */
    private static final long ADOPTION_MILLIS = 3000;

    private static final int MAX_REPLAYED_LINES = 200;

    /** The resources that are part of a module's condition in {@code safekit status}. */
    private static final Set<String> CONDITION =
            Set.of("state.remote", "rfs.uptodate", "rfs.rei_progress");

    private final Home home;
    private final Modules modules;
    private final EventBus bus;
    private final Consumer<String> conditionChanged;
    private final StoreListeners.Registration ownWrites;

    /** Held while the disk is read, which must not block the threads that publish. */
    private final Object listing = new Object();

    private final Map<String, ModuleWatch> watches = new HashMap<>();
    private final Set<String> known = new HashSet<>();
    private volatile boolean adopting = true;

    /**
     * @param conditionChanged gets the name of a module whose condition may have changed
     */
    public ModuleEvents(Home home, EventBus bus, Consumer<String> conditionChanged) {
        this.home = home;
        this.modules = new Modules(home);
        this.bus = bus;
        this.conditionChanged = conditionChanged;
        ownWrites = StoreListeners.add(home.var(), new StoreEvents(bus.buffer(), this::written));
    }

    /** Called when the processes of an earlier safeadmin are adopted; later ones are new. */
    public void adoptionDone() {
        adopting = false;
        modulesChanged();
        CompletableFuture<?>[] reports;
        synchronized (this) {
            reports =
                    watches.values().stream()
                            .map(ModuleWatch::reported)
                            .toArray(CompletableFuture<?>[]::new);
        }
        var _ =
                CompletableFuture.allOf(reports)
                        .completeOnTimeout(null, ADOPTION_MILLIS, TimeUnit.MILLISECONDS)
                        .thenRun(bus::open);
    }

    /** Publishes the modules that were configured or removed since the last call. */
    public void modulesChanged() {
        if (adopting) {
            return;
        }
        synchronized (listing) {
            try {
                List<String> configured = modules.configured();
                retain(configured);
                for (String module : configured) {
                    if (!isKnown(module)) {
                        addStopped(module, storedValues(module));
                    }
                }
            } catch (IOException e) {
                LOG.log(System.Logger.Level.ERROR, "the modules cannot be listed: {0}", e);
            }
        }
    }

    private synchronized boolean isKnown(String module) {
        return known.contains(module);
    }

    /** A module that runs stays, because its configuration is absent while it is replaced. */
    private synchronized void retain(List<String> configured) {
        for (String module : List.copyOf(known)) {
            ModuleWatch watch = watches.get(module);
            if (!configured.contains(module) && (watch == null || watch.hasEnded())) {
                known.remove(module);
                watches.remove(module);
                var removed = Event.of(Event.Type.REMOVED, Dates.now(), EventBuffer.LOCAL, module);
                bus.buffer().publish(removed);
            }
        }
    }

    private synchronized void addStopped(String module, List<Event> values) {
        if (known.add(module)) {
            values.forEach(bus.buffer()::publish);
        }
    }

    /** The state and the last resources of a module without a process. */
    private List<Event> storedValues(String module) {
        var values = new ArrayList<Event>();
        values.add(Event.ofState(Dates.now(), EventBuffer.LOCAL, module, STOPPED));
        readOrWarn(home.module(module).resources(), ResourceStore::current).stream()
                .map(assignment -> StoreEvents.of(module, assignment))
                .filter(event -> event.type() == Event.Type.RESOURCE)
                .forEach(values::add);
        return values;
    }

    @Override
    public synchronized void started(String module) {
        if (known.add(module)) {
            String state = adopting ? DisplayState.PEER_UNKNOWN.toString() : STOPPED;
            publish(Event.ofState(Dates.now(), EventBuffer.LOCAL, module, state));
        }
        var watch = new ModuleWatch(module, home.module(module).socket(), adopting, this);
        watch.start(watches.put(module, watch));
    }

    @Override
    public synchronized void answered(String module) {
        ModuleWatch watch = watches.get(module);
        if (watch != null) {
            watch.answered();
        }
    }

    @Override
    public synchronized void ended(String module) {
        ModuleWatch watch = watches.get(module);
        if (watch != null) {
            watch.ended();
        }
    }

    /** States come from the watches alone, which keeps them in order. */
    private void written(Event event) {
        if (event.type() != Event.Type.STATE) {
            publish(event);
        }
    }

    synchronized void publish(Event event) {
        if (known.contains(event.module())) {
            bus.buffer().publish(event);
        }
    }

    /** Publishes an event of a process, and has its condition read again if that may differ. */
    void pushed(Event event) {
        publish(event);
        String module = event.module();
        String resource = event.resource();
        Level level = event.level();
        boolean changed =
                event.type() == Event.Type.STATE
                        || (resource != null && CONDITION.contains(resource))
                        || (level != null && !level.verboseOnly());
        if (changed && module != null) {
            conditionChanged.accept(module);
        }
    }

    /**
     * Replaces the resources of a module, and its state if the values have one.
     *
     * @param gap whether events were missed
     */
    synchronized void replace(String module, List<Event> values, boolean gap) {
        if (!known.contains(module)) {
            return;
        }
        if (gap) {
            publish(Event.of(Event.Type.GAP, Dates.now(), EventBuffer.LOCAL, module));
        }
        bus.buffer().replace(StoreEvents.resourcesOf(module), values);
    }

    List<LogEntry> lastLogEntries(String module) {
        return readOrWarn(
                home.module(module).log(), file -> ModuleLog.last(file, MAX_REPLAYED_LINES, true));
    }

    private static <T> List<T> readOrWarn(Path file, OptionalFiles.Query<T> query) {
        try {
            return Files.exists(file) ? query.run(file) : List.of();
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.WARNING, "{0} cannot be read: {1}", file, e.getMessage());
            return List.of();
        }
    }

    @Override
    public synchronized void close() {
        ownWrites.close();
        known.clear();
        watches.values().forEach(ModuleWatch::ended);
    }
}
