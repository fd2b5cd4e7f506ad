package safekit.node.admin.replica;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ControlOperations;
import safekit.api.replica.ReplicaState;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.status.ReplicaMove;
import safekit.core.diagnostics.status.ReplicaVerdict;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.replication.replica.FeedStatus;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.core.replication.volume.WrongVolume;
import safekit.linux.concurrent.Poll;
import safekit.linux.mount.MountOptions;
import safekit.node.admin.control.NodeControl;
import safekit.node.admin.data.ResyncHandlers;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.module.Requirements;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.volume.Volumes;
import safekit.node.admin.replica.store.Receivers;
import safekit.node.admin.restore.Restore;
import safekit.node.home.ModuleHome;
import safekit.node.setup.ActiveConfig;

/**
 * The part of a node that has the module: it keeps the feed running, and keeps the module stopped
 * while another node owns the application. Thread-safe.
 */
final class PairKeeper {
    private final DaemonContext context;
    private final Nodes nodes;
    private final Replicas replicas;
    private final Restore restore;
    private final Receivers failbacks;

    /** Since when each module has run the application, in milliseconds since 1970. */
    private final Map<String, Long> servingSince = new ConcurrentHashMap<>();

    PairKeeper(Nodes nodes, Replicas replicas, Restore restore) {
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
        if (updateStartBlock(name) && context.runs(name)) {
            nodes.run(nodes.own(), ControlOperations.STOP.forModule(name));
        }
        resyncIfOutdated(module);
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

    /** A node that has missed a whole promotion and failback still believes in its data. */
    private void resyncIfOutdated(ModuleHome module) throws IOException, CommandFailed {
        String name = module.name();
        String sole = replicas.soleCopy(name);
        if (sole == null || replicas.promotion(name) != null) {
            return;
        }
        ModuleState state = context.states().of(name).state();
        if (state == ModuleState.PRIM || state == ModuleState.SECOND) {
            replicas.setSoleCopy(name, null);
        } else if (!sole.equals(nodes.own())) {
            nodes.stop(nodes.own(), name);
            new ResyncHandlers(context, restore.mirrors().records()).beginOverwrite(module, false);
            replicas.setSoleCopy(name, null);
            ReplicaMove.Rejoin rejoin = new ReplicaMove(nodes.conditions(name), null).rejoin(sole);
            if (rejoin == ReplicaMove.Rejoin.STAY_STOPPED) {
                return;
            }
            if (rejoin == ReplicaMove.Rejoin.RESTART_OWNER) {
                nodes.stop(sole, name);
                nodes.run(sole, ControlOperations.PRIM.forModule(name));
                nodes.run(sole, ControlOperations.WAITSTART.forModule(name));
            }
            nodes.run(
                    nodes.own(),
                    ControlOperations.SECOND
                            .forModule(name)
                            .with(ControlOperations.FULLSYNC, true));
        }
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

    /** Returns whether the module must not run here. */
    synchronized boolean updateStartBlock(String name) throws IOException, CommandFailed {
        ModuleHome module = context.home().module(name);
        ReplicaPlan plan = replicas.find(name);
        if (plan != null) {
            new Marker(module.replicaNode()).set(plan.node());
        }
        Promotion promotion = replicas.promotion(name);
        if (promotion == null || promotion.owner().equals(nodes.own())) {
            failbacks.stop(name);
            new Marker(module.moved()).set(null);
            return false;
        }
        new Marker(module.moved())
                .set(
                        "its replica on %s was promoted, so the data here is out of date. Bring the application back with safekit replica failback -m %s"
                                .formatted(promotion.plan().node(), name));
        return true;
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
    void handOver(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        String name = module.name();
        ReplicaPlan plan = replicas.required(name);
        var peers = new HashMap<>(nodes.conditions(name));
        peers.remove(nodes.own());
        peers.values().removeIf(each -> each.is(ModuleState.STOP));
        try {
            for (String peer : peers.keySet()) {
                nodes.stop(peer, name);
            }
            if (!Poll.until(
                    Nodes.QUERY_TIMEOUT,
                    Duration.ofMillis(100),
                    () -> context.states().of(name).state() == ModuleState.ALONE)) {
                throw new CommandFailed(
                        Code.CONFLICT, "the secondary cannot be stopped, and would take over");
            }
            new Feed(nodes, module).stopFlushed();
            context.supervisor()
                    .whileStopped(
                            name,
                            () -> {
                                CommandFailed.require(
                                        Files.exists(module.flushed()),
                                        name + " was started again meanwhile");
                                replicas.setPromotion(
                                        name,
                                        new Promotion(
                                                plan,
                                                System.currentTimeMillis(),
                                                "",
                                                true,
                                                "",
                                                false));
                                updateStartBlock(name);
                            });
        } catch (IOException | CommandFailed failed) {
            if (!context.runs(name)) {
                nodes.run(nodes.own(), ControlOperations.START.forModule(name));
            }
            for (String peer : peers.keySet()) {
                new NodeControl(context, call).start(peer);
            }
            throw failed;
        }
    }

    /** Prepares this node to be overwritten by a failback. */
    void receive(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        String name = module.name();
        Promotion promotion = replicas.promotion(name);
        if (promotion == null
                || !promotion.receiver().equals(nodes.own())
                || !updateStartBlock(name)) {
            throw new CommandFailed(
                    Code.CONFLICT, "no failback of %s to this node has begun".formatted(name));
        }
        nodes.stop(nodes.own(), name);
        failbacks.stop(name);
        for (WrongVolume wrong : Volumes.inspect(module, ActiveConfig.read(module)).wrong()) {
            if (!wrong.isAcceptedBy(ModuleCommand.by(call.author(), Command.primforce))) {
                throw new CommandFailed(Code.CONFLICT, wrong.explanation());
            }
        }
        String unmet = Requirements.unmetByDirectories(module, ActiveConfig.read(module));
        if (!unmet.isEmpty()) {
            throw new CommandFailed(Code.CONFLICT, nodes.own() + " cannot receive the data")
                    .because(unmet);
        }
        restore.requireUnused(name);
        // Without common ids, such a peer cannot overwrite this data after a split brain.
        boolean peerMayHaveDiverged =
                new ReplicaMove(nodes.conditions(name), promotion).peerMayHaveDiverged();
        new ResyncHandlers(context, restore.mirrors().records())
                .beginOverwrite(module, peerMayHaveDiverged);
        failbacks.ensure(
                new Receivers.Order(
                        promotion.plan(),
                        promotion,
                        nodes.localAddress(),
                        nodes.port(nodes.own(), name),
                        nodes.keyId()));
    }
}
