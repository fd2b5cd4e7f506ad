package safekit.node.admin.replica;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.replica.ReplicaState;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.status.ReplicaVerdict;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.ha.site.Move;
import safekit.core.ha.site.ReplicaMove;
import safekit.core.ha.site.StartGate;
import safekit.core.ha.site.StartGate.Obstacle;
import safekit.core.replication.replica.FeedStatus;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.core.replication.volume.WrongVolume;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.linux.mount.MountOptions;
import safekit.node.admin.data.ResyncHandlers;
import safekit.node.admin.encryption.EncryptionComparison;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.module.Requirements;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.volume.Volumes;
import safekit.node.admin.replica.store.Receipt;
import safekit.node.admin.replica.store.Receivers;
import safekit.node.admin.restore.Restore;
import safekit.node.home.ModuleHome;
import safekit.node.local.CollectedReports;
import safekit.node.local.Reporter;
import safekit.node.setup.ActiveConfig;
import safekit.node.store.GenerationFile;

/**
 * The part of a node that has the module: it keeps the feed running, and keeps the module stopped
 * while another node owns the application. Thread-safe.
 */
final class PairKeeper {
    private static final System.Logger LOG = System.getLogger(PairKeeper.class.getName());

    private final DaemonContext context;
    private final Nodes nodes;
    private final Replicas replicas;
    private final Restore restore;
    private final PairGate gate;
    private final Receivers failbacks;

    /** The modules that are giving up their data after a failback, or preparing for the next. */
    private final Set<String> overwritten = ConcurrentHashMap.newKeySet();

    /** Why the last attempt to rejoin has failed. */
    private final Map<String, String> failures = new ConcurrentHashMap<>();

    /** Since when each module has run the application, in milliseconds since 1970. */
    private final Map<String, Long> servingSince = new ConcurrentHashMap<>();

    PairKeeper(Nodes nodes, Replicas replicas, Restore restore, PairGate gate) {
        this.gate = gate;
        context = nodes.context();
        this.nodes = nodes;
        this.replicas = replicas;
        this.restore = restore;
        failbacks = new Receivers(context.home());
    }

    /** The configured modules that have a replica, or had one until now. */
    List<String> modules() throws IOException {
        var modules = new ArrayList<String>();
        for (String name : context.modules().configured()) {
            if (replicas.find(name) != null
                    || Files.exists(context.home().module(name).replicaNode())) {
                modules.add(name);
            }
        }
        return modules;
    }

    Optional<Problem> reconcile(String name) throws IOException, CommandFailed {
        ModuleHome module = context.home().module(name);
        var feed = new Feed(nodes, module);
        ReplicaPlan plan = replicas.find(name);
        if (plan != null && !nodes.isOnline(plan.node())) {
            askBucket(name);
        } else if (plan != null) {
            new BucketNotice(nodes, replicas, name).renewPermit(plan);
        }
        Obstacle obstacle = gate.update(name).orElse(null);
        if (obstacle != Obstacle.NOT_OWNER) {
            failbacks.stop(name);
        } else if (context.runs(name)) {
            nodes.run(nodes.own(), ControlOperations.STOP.forModule(name));
        }
        rejoinIfOutdated(name);
        FeedStatus status = FeedStatus.IDLE;
        if (plan == null) {
            feed.end();
            Files.deleteIfExists(module.replicaArchive());
            new Marker(module.replicaNode()).set(null);
        } else if (replicas.promotion(name) == null
                && context.states().of(name).state() != ModuleState.STOP) {
            status = sendOnceStarted(feed, plan);
        }
        if (plan == null || status.phase() == FeedStatus.Phase.IDLE) {
            servingSince.remove(name);
            return Optional.empty();
        }
        replicas.setMountOptions(
                name, MountOptions.of(FreedDirectories.of(context.modules().active(name))));
        long now = System.currentTimeMillis();
        return ReplicaVerdict.lag(plan, status, servingSince.computeIfAbsent(name, _ -> now), now);
    }

    private void askBucket(String module) throws CommandFailed {
        try {
            boolean _ = new BucketNotice(nodes, replicas, module).fetch();
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "cannot check the bucket of {0} for a promotion: {1}",
                    module,
                    e);
        }
    }

    /** It takes as long as the owner's start, so it must not hold up {@link #reconcile}. */
    private void rejoinIfOutdated(String name) throws IOException, CommandFailed {
        StartGate records = replicas.gate(name);
        String sole = records.soleCopy();
        if (sole == null || records.promotion() != null) {
            failures.remove(name);
            return;
        }
        ModuleState state = context.states().of(name).state();
        if (state == ModuleState.PRIM || state == ModuleState.SECOND) {
            replicas.setSoleCopy(name, null);
        } else if (records.isOutdated(nodes.own()) && overwritten.add(name)) {
            Threads.start("rejoin of " + name, () -> rejoin(name, sole));
        }
        String failure = failures.get(name);
        if (failure != null) {
            throw new IOException(failure);
        }
    }

    private void rejoin(String name, String owner) {
        try {
            if (replicas.gate(name).isOutdated(nodes.own())) {
                follow(Move.rejoin(nodes.own(), owner), name, new CollectedReports());
            }
        } catch (IOException | CommandFailed e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} has not rejoined {1}: {2}",
                    name,
                    owner,
                    Failures.reason(e));
            failures.put(name, Failures.reason(e));
            Poll.pause(Nodes.QUERY_TIMEOUT);
        } finally {
            overwritten.remove(name);
        }
    }

    private void follow(Move move, String name, Reporter reporter)
            throws IOException, CommandFailed {
        var common = new NodeSteps(nodes, replicas, name, reporter);
        new MoveRun(
                        move,
                        new PairSteps(
                                common,
                                restore.mirrors().records(),
                                gate,
                                replicas.promotionEntry(name)),
                        reporter)
                .complete();
    }

    /** A process that is starting or ending need not answer. */
    private FeedStatus sendOnceStarted(Feed feed, ReplicaPlan plan)
            throws IOException, CommandFailed {
        try {
            return feed.sendTo(plan.node(), plan.port(), plan);
        } catch (IOException e) {
            if (context.states().of(plan.module()).isReady()) {
                throw e;
            }
            return FeedStatus.IDLE;
        }
    }

    ReplicaState state(Call call) throws IOException, CommandFailed {
        return ReplicaState.of(
                replicas.required(call.module()),
                new Feed(nodes, context.configured(call)).status(),
                System.currentTimeMillis());
    }

    /**
     * The primary's part of a planned move. It records the promotion itself, so a lost link cannot
     * leave two owners.
     */
    void movePlanned(Call call) throws IOException, CommandFailed {
        String name = context.configured(call).name();
        long now = System.currentTimeMillis();
        replicas.requireNotPromoted(name);
        var sites = new ReplicaMove(nodes.conditions(name), null);
        // The plan may be from before a long drill.
        ReplicaState feed = state(call);
        if (!feed.state().equals("streaming")) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "%s keeps running, because its replica is no longer up to date"
                                    .formatted(name))
                    .because(feed.sentence());
        }
        follow(Move.plannedMove(sites, nodes.own(), replicas.required(name), now), name, call);
    }

    /** Prepares this node to be overwritten by a failback. */
    void receive(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        if (!Poll.until(
                Nodes.QUERY_TIMEOUT,
                Duration.ofMillis(100),
                () -> overwritten.add(module.name()))) {
            throw new CommandFailed(
                    Code.BUSY, module.name() + " is still returning from an earlier failback");
        }
        try {
            receive(module, call);
        } finally {
            overwritten.remove(module.name());
        }
    }

    void verifyReceived(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        Receipt receipt = Receipt.read(module);
        Optional<Path> misplaced = receipt == null ? Optional.empty() : receipt.misplaced(module);
        if (misplaced.isPresent()) {
            throw new CommandFailed(Code.CONFLICT, Receipt.explain(misplaced.get()));
        }
    }

    private void receive(ModuleHome module, Call call) throws IOException, CommandFailed {
        String name = module.name();
        Promotion promotion = replicas.promotion(name);
        if (promotion == null
                || !promotion.receiver().equals(nodes.own())
                || !gate.update(name).equals(Optional.of(Obstacle.NOT_OWNER))) {
            throw new CommandFailed(
                    Code.CONFLICT, "no failback of %s to this node has begun".formatted(name));
        }
        nodes.stop(nodes.own(), name);
        failbacks.stop(name);
        Volumes volumes = Volumes.inspect(module, ActiveConfig.read(module));
        for (WrongVolume wrong : volumes.wrong()) {
            if (!wrong.isAcceptedBy(ModuleCommand.by(call.author(), Command.primforce))) {
                throw new CommandFailed(Code.CONFLICT, wrong.explanation());
            }
        }
        if (!volumes.unmounted().isEmpty()) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "%s had a volume with the data of %s, and is not mounted"
                                    .formatted(volumes.unmounted().getFirst(), name))
                    .advise(
                            "mount it or, if it is gone for good, run there: %s",
                            "rm " + Volumes.file(module));
        }
        String unmet = Requirements.unmetByDirectories(module, ActiveConfig.read(module));
        if (!unmet.isEmpty()) {
            throw new CommandFailed(Code.CONFLICT, nodes.own() + " cannot receive the data")
                    .because(unmet);
        }
        if (!GenerationFile.hasData(module.generationSlots())) { // A new server.
            var comparison = new EncryptionComparison(context, name, ActiveConfig.read(module));
            EncryptionComparison.refuse(comparison.receivingFrom(promotion.plan().node()));
        }
        restore.requireUnused(name);
        // Without common ids, such a peer cannot overwrite this data after a split brain.
        boolean peerMayHaveDiverged =
                new ReplicaMove(nodes.conditions(name), promotion).peerMayHaveDiverged();
        new ResyncHandlers(context, restore.mirrors().records())
                .beginOverwrite(module, peerMayHaveDiverged);
        Receipt.begin(module);
        failbacks.ensure(
                new Receivers.Order(
                        promotion.plan(),
                        promotion,
                        call.has(ReplicaOperations.DISCARD_EXCESS),
                        nodes.localAddress(),
                        nodes.port(nodes.own(), name),
                        nodes.keyId(promotion.plan())));
    }
}
