package safekit.node.admin.notification;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.diagnostics.notification.DeliveryProblems;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.status.Verdict;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.home.Home;
import safekit.node.problem.ProblemBoard;

/** Connects the parts of the notifications. No thread runs before they are first enabled. */
public final class Notifications implements AutoCloseable {
    private final Home home;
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
     * Registers the handlers.
     *
     * @param console the URL of this node's web console; null while it is not set up
     */
    public Notifications(
            DaemonContext context,
            SharedEntries entries,
            StatusSource status,
            Supplier<@Nullable String> console) {
        this.status = status;
        this.console = console;
        home = context.home();
        targets = new ClusterTargets(home, entries);
        service = new SenderService(home, context.cluster(), targets);
        var senders = new SenderHandlers(home, service, context.client());
        senders.register(context.handlers());
        new TargetHandlers(home, targets, service, senders).register(context.handlers());
    }

    public void start(ProblemBoard board) {
        targets.entries().addListener(() -> startIfEnabled(board));
        startIfEnabled(board);
    }

    private synchronized void startIfEnabled(ProblemBoard board) {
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
