package safekit.node.admin.notification;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.diagnostics.notification.DeliveryProblems;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.status.Verdict;
import safekit.node.admin.link.NodeClient;
import safekit.node.admin.operation.Handlers;
import safekit.node.admin.web.account.SharedEntries;
import safekit.node.cluster.ClusterCommands;
import safekit.node.home.Home;
import safekit.node.problem.ProblemBoard;

/** Connects the parts of the notifications. No thread runs before they are first enabled. */
public final class Notifications implements AutoCloseable {
    private final Home home;
    private final ClusterCommands cluster;
    private final SharedEntries entries;
    private final ClusterTargets targets;
    private final SenderService service;

    // Guarded by this.
    private @Nullable StatusSource status;
    private @Nullable Collector collector;

    /** Gives the status of the cluster without asking anyone. */
    public interface StatusSource {
        Verdict current() throws IOException, CommandFailed;

        /** The URL of this node's web console; null if it is not set up. */
        @Nullable String console();
    }

    public Notifications(Home home, ClusterCommands cluster, SharedEntries entries) {
        this.home = home;
        this.cluster = cluster;
        this.entries = entries;
        targets = new ClusterTargets(home, entries);
        service = new SenderService(home, cluster, targets);
    }

    public synchronized void register(Handlers handlers, NodeClient query, StatusSource source) {
        status = source;
        var nodes = new AllNodes(cluster, query, service);
        new TargetHandlers(home, targets, service, nodes).register(handlers);
        new SenderHandlers(home, service, nodes).register(handlers);
    }

    public void start(ProblemBoard board) {
        entries.addListener(() -> startIfEnabled(board));
        startIfEnabled(board);
    }

    private synchronized void startIfEnabled(ProblemBoard board) {
        if (collector != null) {
            board.refreshSoon();
        } else if (targets.seemsEnabled() || Files.exists(service.enabledFile())) {
            var started = new Collector(home, service, Objects.requireNonNull(status));
            collector = started;
            started.start();
            board.addSource("its notifications", () -> problems(started));
        }
    }

    private List<Problem> problems(Collector running) throws IOException {
        var problems = new ArrayList<>(service.supervise());
        problems.addAll(targets.notices());
        String error = running.error();
        if (error != null) {
            problems.add(DeliveryProblems.notCollected(error));
        }
        return problems;
    }

    @Override
    public void close() {
        synchronized (this) {
            if (collector != null) {
                collector.close();
            }
        }
        service.close();
    }
}
