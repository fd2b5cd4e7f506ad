package safekit.node.admin.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.BackupOperations;
import safekit.api.catalog.HistoryOperations;
import safekit.api.catalog.ModuleOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.config.ArchivePiece;
import safekit.api.history.HistoryReport;
import safekit.api.history.HistoryState;
import safekit.api.history.HistoryStore;
import safekit.api.history.PointValue;
import safekit.api.monitoring.ClusterStatus;
import safekit.core.diagnostics.metrics.Samples;
import safekit.core.diagnostics.status.InterruptedRestore;
import safekit.core.replication.replica.FeedStatus;
import safekit.core.replication.replica.HistoryPlan;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.PeriodicTask;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.monitoring.StatusHandlers;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.admin.replica.Failures;
import safekit.node.admin.replica.Nodes;
import safekit.node.admin.replica.PointArchive;
import safekit.node.admin.restore.Restore;
import safekit.node.problem.ProblemBoard;

/**
 * Registers the commands for histories, keeps their stores and streams running, and reports on
 * them.
 */
public final class HistoryFeature implements Feature {
    private static final System.Logger LOG = System.getLogger(HistoryFeature.class.getName());
    private static final Duration STATE_TIMEOUT = Duration.ofSeconds(3);

    private final ProblemBoard board;
    private final Restore restore;
    private final StatusHandlers status;
    private final Nodes nodes;
    private final Histories histories;
    private final StoreKeeper stores;
    private final PeriodicTask listing =
            new PeriodicTask("histories", HistoryKeeper.INTERVAL, this::listModules);
    private final Map<String, HistoryKeeper> keepers = new ConcurrentHashMap<>();

    public HistoryFeature(
            DaemonContext context,
            ProblemBoard board,
            SharedEntries entries,
            Restore restore,
            StatusHandlers status) {
        this.board = board;
        this.restore = restore;
        this.status = status;
        nodes = new Nodes(context);
        histories = new Histories(nodes, entries);
        stores = new StoreKeeper(histories);
    }

    @Override
    public void register(Handlers handlers) {
        var names = new NamedPoints(histories, stores, status);
        names.register(handlers);
        new HistorySetup(histories, stores, restore.mirrors()).register(handlers);
        new PatchSource(histories).register(handlers);
        new PointListing(histories).register(handlers);
        handlers.addAction(HistoryOperations.ROLLBACK, new Rollback(histories, names)::run);
        handlers.add(HistoryOperations.SHELL_COMMAND, new PointShell(histories)::start);
        handlers.add(HistoryOperations.LIST, this::list);
        handlers.add(
                HistoryOperations.POINTS, call -> histories.storeHere(call.module()).describe());
        handlers.add(HistoryOperations.FEED, this::feedState);
        handlers.addAction(HistoryOperations.RESTORE, this::restore);
        handlers.addStream(HistoryOperations.EXPORT, this::export);
        handlers.addStream(HistoryOperations.DOWNLOAD, this::download);
        handlers.guard(ModuleOperations.DECONFIG, this::requireCompleteFiles);
        handlers.guard(ModuleOperations.UNINSTALL, this::requireCompleteFiles);
        status.addDetail((shown, _, _) -> withHistories(shown));
    }

    public void addMetrics(Samples samples) {
        keepers.values().forEach(each -> each.addMetrics(samples));
    }

    /**
     * No rollback outlasts the safeadmin that runs it, unless its module has accepted the patch.
     */
    @Override
    public void recover() throws IOException {
        for (String module : nodes.context().modules().configured()) {
            Rollback.deleteDrafts(nodes.context().home().module(module));
        }
    }

    @Override
    public void start() {
        histories.entries().addListener(this::modulesChanged);
        listing.start();
    }

    @Override
    public void modulesChanged() {
        listing.wake();
        keepers.values().forEach(each -> each.task.wake());
    }

    @Override
    public void close() {
        listing.close();
        keepers.values().forEach(each -> each.task.close());
    }

    /** A keeper stays until safeadmin ends, so that a module never has two. */
    private void listModules() {
        try {
            for (HistoryPlan each : histories.all()) {
                if (!keepers.containsKey(each.module())) {
                    var keeper = new HistoryKeeper(each.module(), histories, stores, board);
                    keepers.put(each.module(), keeper);
                    keeper.task.start();
                }
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.ERROR, "the settings of a history cannot be read: {0}", e);
        }
    }

    private PointValue feedState(Call call) throws IOException, CommandFailed {
        FeedStatus feed =
                new HistoryFeed(nodes, nodes.context().configured(call))
                        .sendTo(histories.required(call.module()));
        return new PointValue(feed.phase().name().toLowerCase(Locale.ROOT));
    }

    private HistoryReport list(Call call) throws IOException, CommandFailed {
        String module = call.module();
        HistoryPlan plan = histories.find(module);
        if (plan == null) {
            return new HistoryReport(
                    nodes.context().installed(call).name(), null, null, null, null);
        }
        String feed = "idle";
        for (String primary : status.lastKnown().primariesOf(module)) {
            try {
                feed =
                        nodes.ask(primary, HistoryOperations.FEED.forModule(module), STATE_TIMEOUT)
                                .value();
            } catch (IOException | CommandFailed e) {
                LOG.log(System.Logger.Level.DEBUG, "the feed of a history is unknown", e);
                feed = "unknown";
            }
        }
        try {
            return new HistoryReport(
                    module, plan, feed, histories.ask(plan, Nodes.QUERY_TIMEOUT), null);
        } catch (IOException | CommandFailed e) {
            return new HistoryReport(module, plan, feed, null, Failures.reason(e));
        }
    }

    /** Asks all stores at once, so that status takes no longer with many modules. */
    private ClusterStatus withHistories(ClusterStatus shown) throws IOException {
        var answers = new LinkedHashMap<HistoryPlan, Future<@Nullable HistoryStore>>();
        for (HistoryPlan plan : histories.all()) {
            if (shown.modules().stream().anyMatch(each -> each.module().equals(plan.module()))) {
                answers.put(
                        plan,
                        Threads.call(
                                "history state",
                                () ->
                                        nodes.isOnline(plan.node())
                                                ? histories.ask(plan, STATE_TIMEOUT)
                                                : null));
            }
        }
        Deadline end = Deadline.after(STATE_TIMEOUT);
        var states = new ArrayList<HistoryState>();
        for (var each : answers.entrySet()) {
            HistoryPlan plan = each.getKey();
            try {
                states.add(HistoryState.of(plan, end.await(each.getValue())));
            } catch (ExecutionException | TimeoutException e) {
                LOG.log(System.Logger.Level.DEBUG, "the state of a history is unknown", e);
                states.add(HistoryState.of(plan, null));
            }
        }
        return shown.withHistories(states);
    }

    private void restore(Call call) throws IOException, CommandFailed {
        HistoryPlan plan = histories.required(call.module());
        String time = histories.chosen(call);
        restore.restore(
                new PointArchive.Source(
                        new PointArchive(nodes),
                        HistoryOperations.EXPORT,
                        plan.node(),
                        time,
                        time + InterruptedRestore.IN_HISTORY,
                        call),
                call);
    }

    private void download(Call call, Consumer<ArchivePiece> pieces)
            throws IOException, CommandFailed {
        var request =
                HistoryOperations.EXPORT
                        .forModule(call.module())
                        .with(ReplicaOperations.POINT, histories.chosen(call))
                        .with(BackupOperations.ONLY, List.of(call.get(HistoryOperations.PATH)))
                        .with(ReplicaOperations.FROM_IMAGES, true);
        new PointArchive(nodes)
                .receive(
                        histories.required(call.module()).node(),
                        request,
                        bytes -> pieces.accept(new ArchivePiece(0, bytes)),
                        call);
    }

    private void requireCompleteFiles(Call call) throws CommandFailed {
        Path patch = nodes.context().home().module(Modules.valid(call.module())).rollbackPatch();
        if (Files.exists(patch)) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "a rollback of %s is not complete".formatted(call.module()))
                    .advise(
                            "finish it with %s, or give up the files with %s",
                            "safekit module start -m " + call.module(), "rm " + patch);
        }
    }

    private void export(Call call, Consumer<ArchivePiece> pieces)
            throws IOException, CommandFailed {
        NamedStore store = histories.storeHere(call.module());
        new PointArchive(nodes)
                .export(
                        store.points(),
                        store.at(call.get(ReplicaOperations.POINT), call),
                        call,
                        pieces);
    }
}
