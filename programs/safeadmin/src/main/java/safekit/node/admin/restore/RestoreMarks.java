package safekit.node.admin.restore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.notification.SharedTargets;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.status.InterruptedRestore;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.admin.platform.supervision.ModuleStates;
import safekit.node.admin.platform.supervision.StartObstacle;
import safekit.node.cluster.Cluster;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;
import safekit.node.store.GenerationFile;

/**
 * Records how far a restore into a module has come, and reports one that was interrupted. The file
 * {@link ModuleHome#restoring} keeps the module from starting. A shared entry tells both nodes that
 * the restore has stopped the module and must start it again. Thread-safe.
 */
final class RestoreMarks implements ProblemBoard.Source {
    private static final System.Logger LOG = System.getLogger(RestoreMarks.class.getName());

    private final Mirrors mirrors;
    private final SharedEntries store;

    /** Guarded by this. */
    private final Set<String> inProgress = new HashSet<>();

    /**
     * A restore that has begun to replace the files.
     *
     * @param kept where the previous data is
     */
    record Replacement(String backup, Path kept) {}

    RestoreMarks(Mirrors mirrors, SharedEntries store) {
        this.mirrors = mirrors;
        this.store = store;
    }

    /** Lets modules start whose restore ended with the last safeadmin, before it changed a file. */
    void releaseUnchanged() {
        try {
            for (String module : mirrors.context().modules().configured()) {
                if (replacement(module) == null && Files.exists(file(module))) {
                    Files.delete(file(module));
                }
            }
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "cannot unblock the modules of an interrupted restore: {0}",
                    e.getMessage());
        }
    }

    /** While a restore is in progress, its marks do not mean that it was interrupted. */
    synchronized void setInProgress(String module, boolean running) {
        if (running) {
            inProgress.add(module);
        } else {
            inProgress.remove(module);
        }
    }

    void blockStart(String module, String backup) throws IOException {
        DurableFile.write(file(module), backup + "\n");
    }

    static List<StartObstacle> startObstacles(ModuleHome module, ModuleCommand command)
            throws IOException {
        if (!Files.exists(module.restoring())) {
            return List.of();
        }
        List<String> lines = Files.readAllLines(module.restoring());
        boolean isReplacing = lines.size() > 1;
        // A full resync from a primary replaces the incomplete files.
        if (isReplacing && resyncsEverything(module, command)) {
            return List.of();
        }
        String reason =
                "the restore of a backup has not finished. If it was interrupted, repeat it with %s. To go back instead, %sdelete %s"
                        .formatted(
                                InterruptedRestore.command(
                                        lines.isEmpty() ? "ID" : lines.getFirst(), module.name()),
                                isReplacing
                                        ? "put the files from %s in place and "
                                                .formatted(lines.get(1))
                                        : "",
                                module.restoring());
        return List.of(new StartObstacle(StartObstacle.Kind.INCOMPLETE_DATA, reason));
    }

    /** Status advises {@code second discard} if {@code second fullsync} fills the quarantine. */
    private static boolean resyncsEverything(ModuleHome module, ModuleCommand command)
            throws IOException {
        if (command.command() != Command.second || !(command.fullsync() || command.discard())) {
            return false;
        }
        Path generation = module.generationSlots();
        return command.fullsync()
                || Files.notExists(generation)
                || !GenerationFile.read(generation).logValid();
    }

    void beginReplacement(String module, Replacement replacement) throws IOException {
        DurableFile.write(file(module), replacement.backup() + "\n" + replacement.kept() + "\n");
        Files.deleteIfExists(mirrors.context().home().module(module).rollbackPatch());
    }

    /** If a crash brought the file back, the next restore would not keep the current data. */
    void allowStart(String module) throws IOException {
        Files.deleteIfExists(file(module));
        DurableFile.syncDirectory(mirrors.context().home().module(module).userVar());
    }

    @Nullable Replacement replacement(String module) throws IOException {
        Path file = file(module);
        List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
        return lines.size() < 2 ? null : new Replacement(lines.getFirst(), Path.of(lines.get(1)));
    }

    /** The other node must know it before the stop, in case this one loses power. */
    void markRestartPending(String module) throws IOException, CommandFailed {
        store.put(key(module), mirrors.ownNode());
        Map<String, String> _ = store.exchangeWithAll(); // A node that is down catches up.
    }

    boolean isRestartPending(String module) throws CommandFailed {
        return mirrors.ownNode().equals(store.get(key(module)));
    }

    void started(String module) throws IOException {
        store.put(key(module), null);
    }

    /** The entry names the node whose restore has stopped the module. */
    private static String key(String module) {
        return SharedTargets.BACKUP + module + "/restoring";
    }

    private Path file(String module) {
        return mirrors.context().home().module(module).restoring();
    }

    @Override
    public synchronized List<Problem> find() throws IOException {
        var problems = new ArrayList<Problem>();
        Cluster cluster = mirrors.context().cluster().current();
        for (String module : mirrors.context().modules().configured()) {
            if (cluster != null && !inProgress.contains(module)) {
                problems.addAll(inspect(module, cluster.ownNode()));
            }
        }
        return problems;
    }

    /** Also removes the marks that an administrator has made obsolete by starting the module. */
    private List<Problem> inspect(String module, String ownNode) throws IOException {
        Replacement replacement = replacement(module);
        String node = store.get(key(module));
        if (replacement == null && node == null) {
            return List.of();
        }
        DisplayState state = mirrors.state(module);
        boolean stopped = state.state() == ModuleState.STOP;
        if (replacement != null && ModuleStates.isSecondary(state)) {
            allowStart(module); // The resync has replaced the incomplete files.
        } else if (replacement != null && stopped) {
            return List.of(
                    InterruptedRestore.withIncompleteFiles(
                            module, replacement.backup(), replacement.kept().toString()));
        }
        if (node == null) {
            return List.of();
        }
        boolean own = node.equals(ownNode);
        if (own ? !stopped : state.state().serves()) {
            started(module);
            return List.of();
        }
        return List.of(
                own
                        ? InterruptedRestore.withCompleteFiles(module)
                        : InterruptedRestore.begunOn(node, module));
    }
}
