package safekit.node.admin.coverage;

import static java.lang.System.Logger.Level.DEBUG;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import safekit.api.CommandFailed;
import safekit.core.base.ModuleState;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.Paths;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.replication.coverage.UndecidedPaths;
import safekit.linux.concurrent.Deadline;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.cluster.Cluster;
import safekit.node.errd.ModuleServices;
import safekit.node.problem.ProblemBoard;

/**
 * Reports each module's {@link UndecidedPaths} until they are replicated, synced, declared local,
 * deleted, or equal on both nodes. Other threads may call only {@link #open}.
 */
public final class UndecidedMonitor implements ProblemBoard.Source {
    static final String SUBJECT = "what stays behind";
    private static final System.Logger LOG = System.getLogger(UndecidedMonitor.class.getName());
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private final DaemonContext context;
    private final SyncedFiles synced;
    private Deadline nextComparison = Deadline.after(INTERVAL);

    /** Finds the paths of a module's synced files. */
    public interface SyncedFiles {
        Set<String> of(String module) throws IOException;
    }

    public UndecidedMonitor(DaemonContext context, SyncedFiles synced) {
        this.context = context;
        this.synced = synced;
    }

    public UndecidedPaths open(String module) throws IOException {
        UndecidedPaths stored = file(module).read();
        if (stored.places().isEmpty()) {
            return stored;
        }
        List<String> decided = decided(module);
        stored.paths().stream()
                .filter(each -> Files.notExists(Path.of(each)))
                .forEach(decided::add);
        return stored.without(decided);
    }

    private UndecidedFile file(String module) {
        return new UndecidedFile(context.home().module(module));
    }

    private List<String> decided(String module) throws IOException {
        var paths = new ArrayList<>(StandbyFiles.covered(context));
        ModuleConfig config = context.modules().readable(module);
        if (config != null && StandbyFiles.appliesTo(config)) {
            paths.addAll(StandbyFiles.realPaths(config.replication().localPaths()));
            paths.addAll(synced.of(module));
        }
        return paths;
    }

    @Override
    public List<Problem> find() throws IOException {
        Cluster cluster = context.cluster().current();
        if (cluster == null) {
            return List.of();
        }
        boolean isDue = nextComparison.hasPassed();
        nextComparison = isDue ? Deadline.after(INTERVAL) : nextComparison;
        var problems = new ArrayList<Problem>();
        for (String module : context.modules().configured()) {
            if (isDue) {
                try {
                    compare(module);
                } catch (IOException | CommandFailed e) {
                    // What is open stays open, and ComparisonMonitor reports a peer that cannot
                    // compare.
                    LOG.log(DEBUG, "cannot compare what {0} leaves behind: {1}", module, e);
                }
            }
            open(module).problem(module, cluster.ownNode()).ifPresent(problems::add);
        }
        return problems;
    }

    private void compare(String module) throws IOException, CommandFailed {
        boolean isFirst =
                !file(module).exists()
                        && wasLearned(module)
                        && context.states().of(module).state() == ModuleState.PRIM;
        UndecidedPaths open = open(module);
        if (!isFirst && open.places().isEmpty()) {
            return;
        }
        String peer = context.nodes().peerOf(context.home().module(module)).orElse(null);
        if (peer == null || context.members().unreachable().containsKey(peer)) {
            return;
        }
        var standby = new StandbyFiles(context);
        List<String> decided = decided(module);
        List<String> examples =
                open.places().stream()
                        .map(UndecidedPaths.Place::example)
                        .filter(each -> !Paths.isInAny(each, decided))
                        .toList();
        if (isFirst || standby.differing(peer, examples).size() < open.places().size()) {
            NodeFiles.LeftBehind now =
                    new NodeFiles()
                            .leftBehind(
                                    standby, peer, decided, isFirst ? List.of("/") : open.paths());
            if (isFirst || now.unexamined() == 0) {
                file(module).write(now.undecided());
            }
        }
    }

    /** Whether {@code init --services} has made the module, which gives it synced files. */
    private boolean wasLearned(String module) throws IOException {
        ModuleConfig config = context.modules().readable(module);
        return config != null
                && StandbyFiles.appliesTo(config)
                && config.replication().fileStore().isPresent()
                && !ModuleServices.started(config.user()).isEmpty();
    }
}
