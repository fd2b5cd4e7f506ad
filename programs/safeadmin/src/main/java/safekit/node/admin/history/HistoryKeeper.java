package safekit.node.admin.history;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.history.HistoryStore;
import safekit.core.diagnostics.metrics.Metric;
import safekit.core.diagnostics.metrics.Samples;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.replication.replica.FeedStatus;
import safekit.core.replication.replica.HistoryPlan;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.PeriodicTask;
import safekit.node.admin.platform.supervision.ExclusiveWork;
import safekit.node.admin.replica.Failures;
import safekit.node.admin.replica.Nodes;
import safekit.node.admin.replica.store.PointDestination;
import safekit.node.problem.ProblemBoard;

/**
 * Keeps this node's part of one module's history running: its store, its stream, or both. Each
 * module has a thread, because its process or its disk can hang.
 */
final class HistoryKeeper {
    static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Longer than a restart of the other node's safeadmin, or the growth of a store. */
    private static final Duration FAILURE_DELAY = Duration.ofMinutes(2);

    private final String module;
    private final Histories histories;
    private final Nodes nodes;
    private final StoreKeeper stores;
    private final ProblemBoard board;
    final PeriodicTask task;
    private volatile FeedStatus feed = FeedStatus.IDLE;
    private volatile @Nullable HistoryStore store;
    private Deadline failing = Deadline.after(FAILURE_DELAY);

    HistoryKeeper(String module, Histories histories, StoreKeeper stores, ProblemBoard board) {
        this.histories = histories;
        this.stores = stores;
        this.board = board;
        nodes = histories.nodes();
        this.module = module;
        task = new PeriodicTask("history of " + module, INTERVAL, this::run);
    }

    /** Gauges from what the keeper has last seen, so that a scrape waits for no process or disk. */
    void addMetrics(Samples samples) {
        FeedStatus.Phase phase = feed.phase();
        if (phase != FeedStatus.Phase.IDLE) {
            samples.addFlag(Metric.HISTORY_STREAMING, phase == FeedStatus.Phase.STREAMING, module);
        }
        HistoryStore store = this.store;
        if (store != null) {
            samples.add(Metric.HISTORY_STORE_FREE_BYTES, (double) store.freeBytes(), module);
            samples.add(Metric.HISTORY_STORE_SIZE_BYTES, (double) store.totalBytes(), module);
            if (!store.points().isEmpty()) {
                Duration age =
                        Duration.between(Instant.parse(store.points().getLast()), Instant.now());
                samples.add(
                        Metric.HISTORY_OLDEST_POINT_AGE_SECONDS, (double) age.toSeconds(), module);
            }
        }
    }

    private void run() {
        var problems = new ArrayList<Problem>();
        // Status reports both of these itself.
        if (nodes.context().cluster().current() != null && histories.entries().isReadable()) {
            attempt(problems, () -> keepStore(problems));
            attempt(problems, this::keepFeed);
        }
        board.replace("the history of " + module, problems.stream().limit(1).toList());
    }

    private void attempt(List<Problem> problems, ExclusiveWork work) {
        try {
            work.run();
        } catch (IOException | CommandFailed | RuntimeException e) {
            problems.add(HistoryPlan.failure(module, Failures.reason(e)));
        }
    }

    private void keepStore(List<Problem> problems) throws IOException, CommandFailed {
        HistoryStore seen = null;
        try {
            stores.reconcile(module).ifPresent(problems::add);
            seen = stores.isOpen(module) ? histories.storeHere(module).describe() : null;
        } finally {
            store = seen;
        }
    }

    private void keepFeed() throws IOException, CommandFailed {
        HistoryPlan plan = histories.find(module);
        var stream = new HistoryFeed(nodes, nodes.context().home().module(module));
        String error = "";
        FeedStatus now = FeedStatus.IDLE;
        try {
            if (plan != null && nodes.context().runs(module)) {
                now = stream.sendTo(plan);
                error = now.error();
            } else if (Files.deleteIfExists(stream.module().historyArchive())
                    && nodes.context().runs(module)) {
                stream.end();
            }
        } catch (IOException | CommandFailed e) {
            error = Failures.reason(e); // A process that is starting or ending need not answer.
        }
        feed = now;
        // Other problems report a node that is lost, and a store that is full.
        if (plan == null
                || error.isEmpty()
                || error.contains(PointDestination.STORE_FULL)
                || !nodes.isOnline(plan.node())) {
            failing = Deadline.after(FAILURE_DELAY);
        } else if (failing.hasPassed()) {
            throw new IOException(error);
        }
    }
}
