package safekit.node.admin.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import safekit.api.monitoring.PassedDrill;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.health.Fact;
import safekit.core.diagnostics.health.SetupChecks;
import safekit.core.ha.drill.Drill;
import safekit.core.ha.drill.DrillRecord;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.module.ConfigSignature;
import safekit.node.admin.platform.operation.Json;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;

/** The drill records of this node's modules. Thread-safe. */
public final class DrillStore {
    private static final System.Logger LOG = System.getLogger(DrillStore.class.getName());

    private final Home home;

    /** The records that are not closed. They apply even if the disk refuses them. */
    private final Map<String, DrillRecord> unfinished = new ConcurrentHashMap<>();

    DrillStore(Home home) {
        this.home = home;
    }

    /** For status. Null if no drill of the module has passed on this node. */
    public static @Nullable PassedDrill lastPass(ModuleHome module) throws IOException {
        DrillRecord stored = read(module);
        DrillRecord.Pass pass = stored == null ? null : stored.lastPass();
        return pass == null
                ? null
                : new PassedDrill(
                        module.name(),
                        Instant.ofEpochSecond(pass.id() / 1000).toString(),
                        !pass.signature().equals(signature(module)),
                        pass.failedSince());
    }

    /** For the health check. */
    public static List<Fact> risks(ModuleHome module, ModuleConfig config) throws IOException {
        return SetupChecks.ofDrills(module.name(), config, read(module), signature(module));
    }

    private static String signature(ModuleHome module) throws IOException {
        try {
            return ConfigSignature.of(module.active()).hex();
        } catch (NoSuchFileException beingReplaced) {
            return "changing";
        }
    }

    private static Path file(ModuleHome module) {
        return module.userVar().resolve("drill.json");
    }

    private static @Nullable DrillRecord read(ModuleHome module) {
        return read(file(module), DrillRecord.class, DrillRecord::drill);
    }

    /** A damaged record must not break status or the next drill, so it counts as absent. */
    static <T extends Record> @Nullable T read(Path file, Class<T> type, Function<T, Drill> drill) {
        try {
            T stored = Files.exists(file) ? Json.read(type, Files.readString(file)) : null;
            if (stored != null
                    && (drill.apply(stored) == null || drill.apply(stored).setup() == null)) {
                throw new IOException("it describes no drill");
            }
            return stored;
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "{0} is ignored: {1}", file, e.getMessage());
            return null;
        }
    }

    /** Picks up what an earlier safeadmin has left unfinished. */
    synchronized void load(String module) {
        DrillRecord stored = find(module);
        if (stored != null && stored.phase() != DrillRecord.Phase.CLOSED) {
            unfinished.put(module, stored);
        }
    }

    Map<String, DrillRecord> unfinished() {
        return Map.copyOf(unfinished);
    }

    @Nullable DrillRecord find(String module) {
        DrillRecord open = unfinished.get(module);
        return open != null ? open : read(home.module(module));
    }

    /** Stores the progress of a drill. Returns false if another drill is unfinished. */
    synchronized boolean save(Drill drill) throws IOException {
        String module = drill.setup().module();
        DrillRecord stored = find(module);
        if (stored != null && stored.id() == drill.setup().id()) {
            write(module, stored.reported(drill));
        } else if (unfinished.containsKey(module)) {
            return false;
        } else {
            write(module, DrillRecord.begun(drill, signature(home.module(module)), stored));
        }
        return true;
    }

    /** Changes the current version of a record, unless that is closed by now. */
    synchronized DrillRecord update(DrillRecord known, UnaryOperator<DrillRecord> change)
            throws IOException {
        String module = known.drill().setup().module();
        DrillRecord current = unfinished.get(module);
        if (current == null || current.id() != known.id()) {
            return known.advancedTo(DrillRecord.Phase.CLOSED);
        }
        DrillRecord next = change.apply(current);
        if (!next.equals(current)) {
            write(module, next);
        }
        return next;
    }

    private void write(String module, DrillRecord next) throws IOException {
        boolean closed = next.phase() == DrillRecord.Phase.CLOSED;
        if (!closed) {
            unfinished.put(module, next);
        }
        // The directory of an uninstalled module must not come back.
        if (Files.isDirectory(home.module(module).userVar())) {
            DurableFile.write(file(home.module(module)), Json.write(next) + "\n");
        }
        if (closed) {
            unfinished.remove(module);
        }
    }
}
