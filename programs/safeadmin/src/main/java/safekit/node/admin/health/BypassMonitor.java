package safekit.node.admin.health;

import static java.lang.System.Logger.Level.WARNING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.catalog.MonitoringOperations;
import safekit.core.base.ModuleState;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.Image;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.health.BypassProblem;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.status.Condition;
import safekit.core.ha.farm.MemberTable;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.linux.fuse.FuseMount;
import safekit.linux.mount.Bypasses;
import safekit.linux.mount.Mount;
import safekit.linux.mount.MountTable;
import safekit.linux.mount.StaleMounts;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.cluster.Cluster;
import safekit.node.problem.ProblemBoard;

/**
 * Reports processes that can write to a replicated directory without replication, and mounts that
 * no longer lead to one. Searching all processes is not cheap, so it is done when the mounts have
 * changed (as at each start of a module), while a problem is open, and otherwise once a minute.
 * Used by the board's thread only.
 */
public final class BypassMonitor implements ProblemBoard.Source {
    private static final System.Logger LOG = System.getLogger(BypassMonitor.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(60);
    private static final Duration LOG_TIMEOUT = Duration.ofSeconds(5);

    private final DaemonContext context;
    private final ModuleProbe probe;
    private final BypassRepair repair;
    private @Nullable MountTable lastMounts;
    private Deadline nextSearch = Deadline.after(Duration.ZERO);
    private List<Problem> open = List.of();

    public BypassMonitor(DaemonContext context, ModuleProbe probe) {
        this.context = context;
        this.probe = probe;
        repair = new BypassRepair(context);
    }

    @Override
    public List<Problem> find() throws IOException {
        Cluster applied = context.cluster().current();
        MountTable mounts = MountTable.read();
        boolean recent = !nextSearch.hasPassed();
        if (applied == null || (open.isEmpty() && recent && mounts.equals(lastMounts))) {
            return List.of();
        }
        var found = new ArrayList<Problem>();
        for (String module : context.modules().configured()) {
            ModuleConfig config = context.modules().readable(module);
            List<Problem> own = config == null ? List.of() : search(module, config, mounts);
            if (own.isEmpty()) {
                repair.beginIfDue(module, secondary(module, applied.ownNode()));
            } else {
                repair.remember(module);
            }
            found.addAll(own);
        }
        List<String> known = open.stream().map(Problem::id).toList();
        found.stream()
                .filter(each -> !known.contains(each.id()))
                .forEach(each -> log(applied.ownNode(), each.reportedBy(applied.ownNode())));
        for (Bypasses.Bypass stale : StaleMounts.find(Image.FILE)) {
            found.add(describe(stale));
        }
        lastMounts = mounts;
        nextSearch = Deadline.after(INTERVAL);
        open = found;
        return found;
    }

    private List<Problem> search(String module, ModuleConfig config, MountTable mounts)
            throws IOException {
        var found = new ArrayList<Problem>();
        for (ReplicatedDirectory replicated : config.directories()) {
            String directory = replicated.directory();
            for (Bypasses.Bypass bypass : Bypasses.find(Path.of(directory), FuseMount.TYPE)) {
                if (isReplicaStore(module, directory, bypass)) {
                    continue;
                }
                found.add(describe(new BypassProblem(module, directory), bypass, mounts));
            }
        }
        return found;
    }

    /** A promoted replica has its directories bound from its store, which only root can enter. */
    private boolean isReplicaStore(String module, String directory, Bypasses.Bypass bypass) {
        return bypass.path().endsWith("/promoted" + directory)
                && Files.exists(context.home().module(module).replicaSite());
    }

    private static Problem describe(
            BypassProblem problem, Bypasses.Bypass bypass, MountTable mounts) {
        String path = bypass.path();
        List<Long> pids = bypass.processes().stream().map(Bypasses.Holder::pid).toList();
        String name = pids.isEmpty() ? "" : bypass.processes().getFirst().name();
        return switch (bypass.kind()) {
            case SECOND_MOUNT -> {
                Mount mount = mounts.containing(Path.of(path));
                yield problem.secondMount(path, mount == null ? path : mount.point());
            }
            case OTHER_NAMESPACE -> problem.otherNamespace(path, name, pids);
            case OPEN_FILE -> problem.openFile(path, name, pids.getFirst());
            case WORKING_DIRECTORY -> problem.workingDirectory(path, name, pids.getFirst());
        };
    }

    private static Problem describe(Bypasses.Bypass stale) {
        return stale.processes().stream()
                .findFirst()
                .map(first -> BypassProblem.staleMount(stale.path(), first.name(), first.pid()))
                .orElseGet(() -> BypassProblem.staleMount(stale.path()));
    }

    /** The node on which the module is SECOND; empty if there is none. */
    private String secondary(String module, String self) {
        if (isSecondary(probe.lastKnown().get(module))) {
            return self;
        }
        for (MemberTable table : context.members().others()) {
            if (isSecondary(Condition.parse(table.conditions().getOrDefault(module, "")))) {
                return table.confinfo().node();
            }
        }
        return "";
    }

    private static boolean isSecondary(@Nullable Condition condition) {
        return condition != null && condition.state().state() == ModuleState.SECOND;
    }

    /** Writes to the module's log on another thread, because the log's disk may hang. */
    private void log(String self, Problem problem) {
        Arguments<?> request = MonitoringOperations.PRINTE.forModule(problem.module());
        String message = problem.what() + ". " + problem.cause();
        Arguments<?> arguments = request.with(MonitoringOperations.MESSAGE, message);
        Threads.start(
                "log a bypass",
                () -> {
                    try {
                        String _ = context.client().run(self, arguments, LOG_TIMEOUT);
                    } catch (IOException | CommandFailed failed) {
                        LOG.log(WARNING, "cannot write to the module log: " + message, failed);
                    }
                });
    }
}
