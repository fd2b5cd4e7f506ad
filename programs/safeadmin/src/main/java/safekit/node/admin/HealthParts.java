package safekit.node.admin;

import safekit.node.admin.handler.monitoring.HealthHandlers;
import safekit.node.admin.health.BypassMonitor;
import safekit.node.admin.health.HealthChecker;
import safekit.node.admin.health.HealthMonitor;
import safekit.node.admin.health.LocalFacts;
import safekit.node.admin.health.ModuleProbe;
import safekit.node.admin.install.Modules;
import safekit.node.admin.install.UnfencedStorage;
import safekit.node.admin.link.NodeClient;
import safekit.node.admin.operation.Handlers;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.ClusterMembers;
import safekit.node.home.Home;
import safekit.node.local.Answer;
import safekit.node.problem.ProblemBoard;

/** Connects the parts of the health check. */
final class HealthParts {
    private final HealthMonitor monitor;
    private final BypassMonitor bypasses;
    private final UnfencedStorage storage;

    /** Registers the handlers; nothing runs in the background before {@link #start}. */
    HealthParts(
            Home home,
            ClusterCommands cluster,
            ClusterMembers members,
            ModuleProbe probe,
            Handlers handlers,
            Answer.Handler here) {
        var modules = new Modules(home);
        HealthChecker.Query query = new NodeClient(home, cluster, here)::ask;
        var checker = new HealthChecker(home, modules, cluster, members, query);
        new HealthHandlers(modules, new LocalFacts(home, modules, cluster, probe), checker)
                .register(handlers);
        monitor = new HealthMonitor(home, modules, cluster, members, probe, checker);
        bypasses = new BypassMonitor(modules, cluster, members, probe, query);
        storage = new UnfencedStorage(modules);
    }

    HealthMonitor monitor() {
        return monitor;
    }

    void start(ProblemBoard board) {
        monitor.register(board);
        board.addSource("for writes that bypass replication", bypasses);
        board.addSource("for shared storage", storage::problems);
    }
}
