package safekit.node.admin.replica;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.Role;
import safekit.api.catalog.ReleaseOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.monitoring.ClusterStatus;
import safekit.api.replica.ReplicaReport;
import safekit.api.replica.ReplicaState;
import safekit.core.diagnostics.metrics.Samples;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.status.ReplicaVerdict;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.PeriodicTask;
import safekit.linux.concurrent.Threads;
import safekit.linux.file.PinnedPath;
import safekit.node.admin.monitoring.StatusHandlers;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handler;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.admin.platform.supervision.ExclusiveWork;
import safekit.node.admin.restore.Restore;
import safekit.node.problem.ProblemBoard;

/** Registers the commands for replicas, runs the keepers, and reports the state. */
public final class ReplicaFeature implements Feature {
    private static final System.Logger LOG = System.getLogger(ReplicaFeature.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration STATE_TIMEOUT = Duration.ofSeconds(3);

    private final ProblemBoard board;
    private final Restore restore;
    private final StatusHandlers status;
    private final Nodes nodes;
    private final Replicas replicas;
    private final PairKeeper pair;
    private final SiteKeeper site;
    private final ReplicaMetrics metrics;
    private final PeriodicTask keeping = new PeriodicTask("replicas", INTERVAL, this::reconcile);

    private interface SiteAction {
        void run(ReplicaPlan plan, Call call) throws IOException, CommandFailed;
    }

    public ReplicaFeature(
            DaemonContext context,
            ProblemBoard board,
            SharedEntries entries,
            Restore restore,
            StatusHandlers status) {
        this.board = board;
        this.restore = restore;
        this.status = status;
        nodes = new Nodes(context);
        replicas = new Replicas(entries);
        pair = new PairKeeper(nodes, replicas, restore);
        site = new SiteKeeper(nodes, replicas);
        metrics = new ReplicaMetrics(nodes, replicas);
    }

    public Consumer<Samples> metrics() {
        return metrics;
    }

    @Override
    public void register(Handlers handlers) {
        var setup = new SetupHandlers(nodes, replicas, site, restore.mirrors());
        var transfer = new PointTransfer(nodes, replicas, restore);
        setup.register(handlers);
        new PointDrill(nodes, replicas, site).register(handlers);
        handlers.add(ReplicaOperations.LIST, this::list);
        handlers.add(ReplicaOperations.STATE, pair::state);
        handlers.addAction(ReplicaOperations.HAND_OVER, pair::handOver);
        handlers.addAction(ReplicaOperations.RECEIVE, pair::receive);
        handlers.addAction(ReplicaOperations.RESTORE, transfer::restore);
        handlers.addStream(ReplicaOperations.EXPORT, transfer::export);
        handlers.addAction(ReplicaOperations.PRUNE, onReplica(setup::prune));
        handlers.addAction(
                ReplicaOperations.PROMOTE,
                onReplica(new Promote(nodes, replicas, site, restore)::run));
        handlers.addAction(
                ReplicaOperations.FAILBACK, onReplica(new Failback(nodes, replicas, site)::run));
        handlers.guard(ReleaseOperations.RELEASE, this::requireNoReplica);
        status.setReplicas(replicas::all);
        status.addDetail((shown, _) -> withReplicas(shown));
    }

    /** Any node accepts the command, and passes it to the replica. */
    private Handler.Action onReplica(SiteAction action) {
        return call -> {
            ReplicaPlan plan = replicas.required(call.module());
            if (plan.node().equals(nodes.own())) {
                site.exclusively(plan.module(), () -> action.run(plan, call));
            } else {
                nodes.forward(plan.node(), call);
            }
        };
    }

    private void requireNoReplica(Call call) throws IOException, CommandFailed {
        for (ReplicaVerdict each : replicas.all()) {
            ReplicaPlan plan = each.plan();
            if (List.of(plan.module(), plan.siteModule()).contains(call.module())) {
                replicas.requireNotPromoted(plan.module());
                throw new CommandFailed(
                                Code.CONFLICT,
                                "%s has a replica on %s, which would no longer be updated"
                                        .formatted(plan.module(), plan.node()))
                        .advise(
                                "first run %s, which keeps its recovery points",
                                "safekit replica remove -m " + plan.module());
            }
        }
    }

    /** The data of a promoted replica must be in place before anything examines its directories. */
    @Override
    public void recover() throws IOException {
        site.installed().forEach(plan -> beforeModuleStart(plan.siteModule()));
    }

    @Override
    public void beforeModuleStart(String module) {
        try {
            ReplicaPlan plan = SiteModule.planOf(nodes.context().home().module(module));
            if (plan == null) {
                pair.updateStartBlock(module);
            } else {
                site.updateStartBlock(plan);
            }
        } catch (IOException | CommandFailed e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0}, state of the replica: {1}",
                    module,
                    e.getMessage());
        }
    }

    @Override
    public void start() {
        replicas.entries().addListener(keeping::wake);
        keeping.start();
        metrics.start();
    }

    @Override
    public void modulesChanged() {
        keeping.wake();
    }

    @Override
    public void close() {
        metrics.close();
        keeping.close();
    }

    private void reconcile() {
        var problems = new ArrayList<Problem>();
        // Status reports both of these itself.
        if (nodes.context().cluster().current() != null && replicas.entries().isReadable()) {
            attempt(
                    "",
                    problems,
                    () -> {
                        for (String module : pair.modules()) {
                            attempt(
                                    module,
                                    problems,
                                    () -> pair.reconcile(module).ifPresent(problems::add));
                        }
                        for (ReplicaPlan plan : site.plans()) {
                            attempt(plan.module(), problems, () -> site.reconcile(plan));
                        }
                    });
        }
        board.replace("the replicas", problems);
    }

    private static void attempt(String module, List<Problem> problems, ExclusiveWork work) {
        try {
            work.run();
        } catch (IOException | CommandFailed | RuntimeException e) {
            problems.add(ProblemCode.REPLICA_FAILS.here().in(module).with("error", reason(e)));
        }
    }

    private static String reason(Exception e) {
        if (e instanceof CommandFailed failed) {
            return failed.sentence();
        }
        return e.getClass() == IOException.class || e instanceof PinnedPath.UntrustedLink
                ? String.valueOf(e.getMessage())
                : e.toString();
    }

    private ClusterStatus withReplicas(ClusterStatus shown) throws IOException {
        var states = new ArrayList<ReplicaState>();
        for (ReplicaVerdict replica : replicas.all()) {
            String module = replica.plan().module();
            var line =
                    shown.modules().stream()
                            .filter(each -> each.module().equals(module))
                            .findFirst();
            // When both nodes of the pair are lost, only a problem names the module.
            if (line.isPresent()
                    || shown.matters().stream().anyMatch(each -> each.module().equals(module))) {
                states.add(
                        state(replica, line.map(ClusterStatus.Module::serving).orElse(List.of())));
            }
        }
        return shown.withReplicas(states);
    }

    private ReplicaState state(ReplicaVerdict replica, List<String> serving) {
        ReplicaPlan plan = replica.plan();
        if (replica.promotion() != null || serving.isEmpty()) {
            return ReplicaState.of(plan, replica.promotion() == null ? "idle" : "promoted");
        }
        try {
            return Deadline.after(STATE_TIMEOUT)
                    .await(
                            Threads.call(
                                    "replica state",
                                    () ->
                                            nodes.ask(
                                                    serving.getFirst(),
                                                    ReplicaOperations.STATE.forModule(
                                                            plan.module()),
                                                    STATE_TIMEOUT)));
        } catch (IOException | ExecutionException | TimeoutException e) {
            LOG.log(System.Logger.Level.DEBUG, "the state of a replica is unknown", e);
            return ReplicaState.of(plan, "unknown");
        }
    }

    private ReplicaReport list(Call call) throws IOException, CommandFailed {
        String module = call.module();
        ReplicaPlan plan = replicas.find(module);
        if (plan == null) {
            return new ReplicaReport(
                    nodes.context().installed(call).name(), null, null, null, null);
        }
        List<String> serving =
                status.lastKnown().modules().stream()
                        .filter(line -> line.module().equals(module))
                        .flatMap(line -> line.serving().stream())
                        .toList();
        ReplicaState state = state(new ReplicaVerdict(plan, replicas.promotion(module)), serving);
        ReplicaPlan shown = call.caller().role().includes(Role.ADMIN) ? plan : plan.masked();
        try {
            return new ReplicaReport(
                    module,
                    shown,
                    state,
                    nodes.ask(
                            plan.node(),
                            ReplicaOperations.POINTS.forModule(module),
                            Nodes.QUERY_TIMEOUT),
                    null);
        } catch (IOException | CommandFailed e) {
            return new ReplicaReport(module, shown, state, null, reason(e));
        }
    }
}
