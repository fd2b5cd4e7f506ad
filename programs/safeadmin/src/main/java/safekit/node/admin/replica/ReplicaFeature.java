package safekit.node.admin.replica;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.Role;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.LockOperations;
import safekit.api.catalog.ReleaseOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.monitoring.ClusterStatus;
import safekit.api.replica.ReplicaReport;
import safekit.api.replica.ReplicaState;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.health.Fact;
import safekit.core.diagnostics.metrics.Samples;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.status.ReplicaVerdict;
import safekit.core.diagnostics.status.Verdict;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.PeriodicTask;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.files.FilesFeature;
import safekit.node.admin.monitoring.StatusHandlers;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handler;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.admin.platform.supervision.BootStarts;
import safekit.node.admin.platform.supervision.ExclusiveWork;
import safekit.node.admin.platform.supervision.StartObstacle;
import safekit.node.admin.replica.store.PointStore;
import safekit.node.admin.replica.store.StoreVolume;
import safekit.node.admin.restore.PromotedCopies;
import safekit.node.admin.restore.Restore;
import safekit.node.cluster.Cluster;
import safekit.node.home.ModuleHome;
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
    private final PairGate gate;
    private final BootWait bootWait;
    private final Fitness fitness;
    private final Site site;
    private final StoreCare stores;
    private final ReplicaMetrics metrics;
    private final PeriodicTask listing = new PeriodicTask("replicas", INTERVAL, this::listModules);

    /** Each module has its thread, because its stop or its disk can hang. */
    private final Map<String, PeriodicTask> keepers = new ConcurrentHashMap<>();

    private interface SiteAction {
        void run(ReplicaPlan plan, Call call) throws IOException, CommandFailed;
    }

    public ReplicaFeature(
            DaemonContext context,
            ProblemBoard board,
            SharedEntries entries,
            Restore restore,
            StatusHandlers status,
            FilesFeature files,
            BootStarts boots) {
        this.board = board;
        this.restore = restore;
        this.status = status;
        nodes = new Nodes(context);
        replicas = new Replicas(entries);
        gate = new PairGate(nodes, replicas);
        pair = new PairKeeper(nodes, replicas, restore, gate);
        bootWait = new BootWait(nodes, replicas, boots);
        fitness = new Fitness(nodes);
        site = new Site(nodes, replicas, new SiteKeeper(nodes, replicas), restore, files);
        stores = new StoreCare(site);
        metrics = new ReplicaMetrics(nodes, replicas);
    }

    public Consumer<Samples> metrics() {
        return metrics;
    }

    @Override
    public void register(Handlers handlers) {
        var setup = new SetupHandlers(nodes, replicas, site.keeper(), restore.mirrors(), fitness);
        var transfer = new PointTransfer(nodes, replicas, restore);
        setup.register(handlers);
        new ReplicaAccess(nodes, replicas).register(handlers);
        new PointDrill(site).register(handlers);
        new MoveHandlers(site, new Moves(site, board)).register(handlers);
        handlers.add(ReplicaOperations.LIST, this::list);
        handlers.add(ReplicaOperations.STATE, pair::state);
        handlers.addAction(ReplicaOperations.PLANNED_MOVE, pair::movePlanned);
        handlers.addAction(ReplicaOperations.RECEIVE, pair::receive);
        handlers.addAction(ReplicaOperations.RESTORE, transfer::restore);
        handlers.addStream(ReplicaOperations.EXPORT, transfer::export);
        handlers.addAction(ReplicaOperations.RECEIVED, pair::verifyReceived);

        handlers.addAction(ReplicaOperations.VOUCH, bootWait::vouch);
        handlers.add(ReplicaOperations.PACKAGES, Fitness::versions);
        handlers.addAction(
                ReplicaOperations.PRUNE,
                onReplica((plan, call) ->
                        site.keeper().makeRoom(plan, () -> setup.prune(plan, call))));
        handlers.addAction(ReplicaOperations.DEPLOY, onReplica(locked(new Deployment(site)::run)));
        handlers.addAction(ReplicaOperations.SCRUB, onReplica(stores::scrub));
        handlers.guard(ControlOperations.PRIMFORCE, gate::force);
        handlers.guard(LockOperations.LOCK, gate::guardLock);
        handlers.guard(ReleaseOperations.RELEASE, this::requireNoReplica);
        status.setReplicas(replicas::all);
        status.addDetail((shown, verdict, _) -> withReplicas(shown, verdict));
    }

    /** Any node accepts the command, and passes it to the replica. */
    private Handler.Action onReplica(SiteAction action) {
        return call -> {
            ReplicaPlan plan = replicas.required(call.module());
            if (plan.node().equals(nodes.own())) {
                action.run(plan, call);
            } else {
                nodes.forward(plan.node(), call);
            }
        };
    }

    private SiteAction locked(SiteAction action) {
        return (plan, call) ->
                site.keeper().exclusively(plan.module(), () -> action.run(plan, call));
    }

    public PromotedCopies promotedCopies() {
        return new PromotedCopies() {
            @Override
            public @Nullable ModuleHome siteOf(String module) throws IOException {
                Promotion promotion =
                        replicas.entries().isReadable() ? replicas.promotion(module) : null;
                SiteModule running =
                        promotion == null ? null : new SiteModule(nodes, promotion.plan());
                return running != null && running.isConfigured() ? running.home() : null;
            }

            @Override
            public PromotedCopies.Copy snapshot(String module) throws IOException, CommandFailed {
                PointStore store = StoreVolume.of(replicas.required(module)).open();
                return store.pin(store.promoted());
            }
        };
    }

    /** The replica's part of a health check, from the node that runs the application. */
    public List<Fact> risks(ModuleHome module, ModuleConfig config) throws IOException {
        ReplicaPlan plan = config.directories().isEmpty() ? null : feeding(module.name());
        return plan == null
                ? List.of()
                : Stream.concat(
                                fitness.check(plan).stream(),
                                board.all().stream()
                                        .filter(each ->
                                                each.code() == ProblemCode.REPLICA_LAGGING
                                                        && each.module().equals(module.name())))
                        .<Fact>map(Fact.Risk::new)
                        .toList();
    }

    /** The replica that this node sends to. */
    private @Nullable ReplicaPlan feeding(String module) throws IOException {
        ReplicaPlan plan = replicas.entries().isReadable() ? replicas.find(module) : null;
        return plan != null
                        && replicas.promotion(module) == null
                        && nodes.context().states().of(module).state().serves()
                ? plan
                : null;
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
        site.keeper().installed().forEach(plan -> beforeModuleStart(plan.siteModule()));
    }

    @Override
    public void beforeBootStarts(boolean isNewBoot) throws IOException {
        Cluster cluster = nodes.context().cluster().current();
        if (cluster != null) {
            new ReplicaAccess(nodes, replicas).withdrawConsents(cluster.ownNode());
        }
    }

    @Override
    public void beforeModuleStart(String module) {
        try {
            ReplicaPlan plan = SiteModule.planOf(nodes.context().home().module(module));
            if (plan == null) {
                var _ = gate.update(module);
            } else {
                site.keeper().updateStartBlock(plan);
            }
        } catch (IOException | CommandFailed e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "cannot update whether a replica blocks the start of {0}: {1}",
                    module,
                    e.getMessage());
        }
    }

    @Override
    public List<StartObstacle> startObstacles(ModuleHome module, ModuleCommand command)
            throws IOException {
        String reason = new Marker(module.moved()).read();
        return reason == null
                ? List.of()
                : List.of(new StartObstacle(StartObstacle.Kind.RUNS_ELSEWHERE, reason));
    }

    @Override
    public boolean isOnlyHere(ModuleHome module) {
        return Files.exists(module.replicaSite());
    }

    @Override
    public List<String> nodesWithout(String module) throws IOException {
        String node = new Marker(nodes.context().home().module(module).replicaNode()).read();
        return node == null ? List.of() : List.of(node);
    }

    @Override
    public boolean delaysStartAtBoot(String module) {
        try {
            return bootWait.delays(module);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} starts without asking its replica: {1}",
                    module,
                    e.getMessage());
            return false;
        }
    }

    @Override
    public void start() {
        replicas.entries().addListener(this::modulesChanged);
        listing.start();
        metrics.start();
    }

    @Override
    public void modulesChanged() {
        listing.wake();
        keepers.values().forEach(PeriodicTask::wake);
    }

    @Override
    public void close() {
        metrics.close();
        listing.close();
        keepers.values().forEach(PeriodicTask::close);
    }

    /** Status reports both of these itself. */
    private boolean hasRecords() {
        return nodes.context().cluster().current() != null && replicas.entries().isReadable();
    }

    /** A keeper stays until safeadmin ends, so that a module never has two. */
    private void listModules() {
        var problems = new ArrayList<Problem>();
        attempt(
                "",
                problems,
                () -> {
                    if (hasRecords()) {
                        var modules = new TreeSet<>(pair.modules());
                        site.keeper().plans().forEach(each -> modules.add(each.module()));
                        replicas.all().forEach(each -> modules.add(each.plan().module()));
                        modules.removeAll(keepers.keySet());
                        for (String module : modules) {
                            var keeper =
                                    new PeriodicTask(
                                            "replica of " + module,
                                            INTERVAL,
                                            () -> reconcile(module));
                            keepers.put(module, keeper);
                            keeper.start();
                        }
                    }
                });
        board.replace("the replicas", problems);
    }

    private void reconcile(String module) {
        var problems = new ArrayList<Problem>();
        if (hasRecords()) {
            attempt(module, problems, () -> reconcilePair(module, problems));
            attempt(module, problems, () -> reconcileSite(module, problems));
        }
        board.replace("the replica of " + module, problems);
    }

    private void reconcilePair(String module, List<Problem> problems)
            throws IOException, CommandFailed {
        ReplicaPlan plan = replicas.find(module);
        if (pair.modules().contains(module)) {
            bootWait.problem(module).ifPresent(problems::add);
            pair.reconcile(module).ifPresent(problems::add);
            Optional.ofNullable(feeding(module)).map(fitness::known).ifPresent(problems::addAll);
        } else if (plan != null && nodes.isOnline(plan.node())) {
            boolean _ = bootWait.hears(plan.node()); // This node may be the arbiter.
        }
    }

    private void reconcileSite(String module, List<Problem> problems)
            throws IOException, CommandFailed {
        for (ReplicaPlan known : site.keeper().plans()) {
            if (known.module().equals(module)) {
                site.keeper().reconcile(known);
            }
        }
        ReplicaPlan plan = replicas.find(module);
        if (plan != null && plan.node().equals(nodes.own())) {
            problems.addAll(stores.run(plan));
        }
    }

    private static void attempt(String module, List<Problem> problems, ExclusiveWork work) {
        try {
            work.run();
        } catch (IOException | CommandFailed | RuntimeException e) {
            problems.add(
                    ProblemCode.REPLICA_FAILS.here().in(module).with("error", Failures.reason(e)));
        }
    }

    private ClusterStatus withReplicas(ClusterStatus shown, Verdict verdict) throws IOException {
        var states = new ArrayList<ReplicaState>();
        for (ReplicaVerdict replica : replicas.all()) {
            String module = replica.plan().module();

            // When both nodes of the pair are lost, only a problem names the module.
            if (shown.modules().stream().anyMatch(each -> each.module().equals(module))
                    || shown.matters().stream().anyMatch(each -> each.module().equals(module))) {
                states.add(state(replica, verdict.primariesOf(module)));
            }
        }
        return shown.withReplicas(states);
    }

    private ReplicaState state(ReplicaVerdict replica, List<String> primaries) throws IOException {
        String module = replica.plan().module();
        return feedState(replica, primaries)
                .with(replicas.drill(module), replicas.scrub(module))
                .withMoves(
                        replica.promotion(),
                        nodes.clientAddresses(replica.plan()),
                        replicas.marks(module));
    }

    private ReplicaState feedState(ReplicaVerdict replica, List<String> primaries) {
        ReplicaPlan plan = replica.plan();
        if (replica.promotion() != null || primaries.isEmpty()) {
            return ReplicaState.of(plan, replica.promotion() == null ? "idle" : "promoted");
        }
        try {
            return Deadline.after(STATE_TIMEOUT)
                    .await(
                            Threads.call(
                                    "replica state",
                                    () ->
                                            nodes.ask(
                                                    primaries.getFirst(),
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
                    nodes.context().installed(call).name(), null, null, null, null, null);
        }
        List<String> primaries = status.lastKnown().primariesOf(module);
        ReplicaState state = state(new ReplicaVerdict(plan, replicas.promotion(module)), primaries);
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
                    null,
                    replicas.options(module));
        } catch (IOException | CommandFailed e) {
            return new ReplicaReport(
                    module, shown, state, null, Failures.reason(e), replicas.options(module));
        }
    }
}
