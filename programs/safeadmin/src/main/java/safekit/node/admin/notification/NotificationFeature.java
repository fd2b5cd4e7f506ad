package safekit.node.admin.notification;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.diagnostics.notification.DeliveryProblems;
import safekit.core.diagnostics.notification.SharedTargets;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.status.Verdict;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.store.RestrictedShare;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.home.Home;
import safekit.node.problem.ProblemBoard;

/** Connects the parts of the notifications. No thread runs before they are first enabled. */
public final class NotificationFeature implements Feature {
    private final Home home;
    private final NodeClient client;
    private final ProblemBoard board;
    private final ClusterTargets targets;
    private final SenderService service;
    private final StatusSource status;
    private final Supplier<@Nullable String> console;

    // Guarded by this.
    private @Nullable Collector collector;

    /** Gives the status of the cluster without asking anyone. */
    public interface StatusSource {
        Verdict current() throws IOException, CommandFailed;
    }

    /**
     * @param console the URL of this node's web console; null while it is not set up
     */
    public NotificationFeature(
            NodeClient client,
            ProblemBoard board,
            SharedEntries entries,
            StatusSource status,
            Supplier<@Nullable String> console) {
        this.client = client;
        this.board = board;
        this.status = status;
        this.console = console;
        home = client.home();
        targets = new ClusterTargets(home, entries);
        // Only an arbiter or a replica can report the loss of both nodes.
        entries.shareWithRestricted(SharedTargets.PREFIX, RestrictedShare.READ_ONLY);
        service = new SenderService(home, client.clusters(), targets);
    }

    @Override
    public void register(Handlers handlers) {
        var senders = new SenderHandlers(home, service, client);
        senders.register(handlers);
        new TargetHandlers(home, targets, service, senders).register(handlers);
    }

    @Override
    public void start() {
        targets.entries().addListener(this::startIfEnabled);
        startIfEnabled();
    }

    private synchronized void startIfEnabled() {
        if (collector != null) {
            board.refreshSoon();
        } else if (targets.seemsEnabled() || Files.exists(service.enabledFile())) {
            var started = new Collector(home, service, status, console);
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
