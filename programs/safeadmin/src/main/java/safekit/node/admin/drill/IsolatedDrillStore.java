package safekit.node.admin.drill;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.ERROR;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.catalog.DrillOperations;
import safekit.api.monitoring.StandbyStart;
import safekit.core.ha.drill.Drill;
import safekit.core.ha.drill.IsolatedDrillRecord;
import safekit.core.ha.drill.SandboxFindings;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Json;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;

/**
 * The records of isolated drills, which the node that ran a drill copies to its peer. Thread-safe.
 */
public final class IsolatedDrillStore {
    private static final System.Logger LOG = System.getLogger(IsolatedDrillStore.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final DaemonContext context;
    private final ProblemBoard board;

    /** Records that the disk has refused. They apply all the same. Guarded by this. */
    private final Map<String, IsolatedDrillRecord> unwritten = new HashMap<>();

    /** What the other node has confirmed, by module. */
    private final Map<String, IsolatedDrillRecord> shared = new ConcurrentHashMap<>();

    IsolatedDrillStore(DaemonContext context, ProblemBoard board) {
        this.context = context;
        this.board = board;
    }

    /** For status. */
    public static Optional<StandbyStart> lastPass(ModuleHome module) {
        IsolatedDrillRecord stored = read(module);
        if (stored == null || stored.lastPass() == null || stored.lastResult() == null) {
            return Optional.empty();
        }
        Drill.Setup pass = stored.lastPass();
        return Optional.of(
                new StandbyStart(
                        module.name(),
                        pass.secondary(),
                        Instant.ofEpochSecond(pass.id() / 1000).toString(),
                        stored.lastResult().foundFault()));
    }

    private static Path file(ModuleHome module) {
        return module.userVar().resolve("isolated-drill.json");
    }

    private static @Nullable IsolatedDrillRecord read(ModuleHome module) {
        return DrillStore.read(file(module), IsolatedDrillRecord.class, IsolatedDrillRecord::drill);
    }

    synchronized @Nullable IsolatedDrillRecord find(String module) {
        IsolatedDrillRecord stored = unwritten.get(module);
        return stored != null ? stored : read(context.home().module(module));
    }

    /** Stores the progress of a drill that runs on this node. */
    synchronized IsolatedDrillRecord save(Drill drill, SandboxFindings findings) {
        var next = IsolatedDrillRecord.after(find(drill.setup().module()), drill, findings);
        keepIfNewer(next);
        return next;
    }

    synchronized void keepIfNewer(IsolatedDrillRecord next) {
        String module = next.drill().setup().module();
        if (!context.modules().isConfigured(module) || !next.replaces(find(module))) {
            return;
        }
        try {
            DurableFile.writePrivately(
                    file(context.home().module(module)),
                    (Json.write(next) + "\n").getBytes(StandardCharsets.UTF_8));
            unwritten.remove(module);
        } catch (IOException e) {
            unwritten.put(module, next);
            LOG.log(ERROR, "the isolated drill of {0} cannot be stored: {1}", module, e);
        }
        board.refreshSoon();
    }

    /**
     * Sends the record to the node that was primary, unless it has it. A later call tries again.
     */
    void share(IsolatedDrillRecord stored) {
        Drill.Setup setup = stored.drill().setup();
        if (stored.equals(shared.get(setup.module()))) {
            return;
        }
        var request =
                DrillOperations.RECORD
                        .forModule(setup.module())
                        .with(DrillOperations.VALUE, Json.write(stored));
        try {
            String _ = context.client().run(setup.primary(), request, TIMEOUT);
            shared.put(setup.module(), stored);
        } catch (IOException | CommandFailed e) {
            LOG.log(DEBUG, "cannot send the drill record to {0}: {1}", setup.primary(), e);
        }
    }
}
