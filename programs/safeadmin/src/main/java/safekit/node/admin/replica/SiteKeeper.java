package safekit.node.admin.replica;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.diagnostics.status.ReplicaVerdict;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Poll;
import safekit.node.admin.platform.firewall.Firewall;
import safekit.node.admin.platform.supervision.ExclusiveWork;
import safekit.node.admin.replica.store.PointStore;
import safekit.node.admin.replica.store.Receivers;
import safekit.node.admin.replica.store.StoreVolume;

/**
 * The part of a node that has a replica: it runs either the receiver or, after a promotion, the
 * {@link SiteModule}. Thread-safe.
 */
final class SiteKeeper {
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration PREEMPTION_TIMEOUT = Duration.ofMinutes(2);

    private final Nodes nodes;
    private final Replicas replicas;
    private final Receivers receivers;

    /** The replicas whose store and port are open. */
    private final Map<String, ReplicaPlan> open = new ConcurrentHashMap<>();

    private final Map<String, ReentrantLock> locks = new ConcurrentHashMap<>();

    private final Map<String, Object> monitors = new ConcurrentHashMap<>();

    /** The modules whose site module belongs to a drill, and whether that drill must end. */
    private final Map<String, AtomicBoolean> drills = new ConcurrentHashMap<>();

    SiteKeeper(Nodes nodes, Replicas replicas) {
        this.nodes = nodes;
        this.replicas = replicas;
        receivers = new Receivers(nodes.context().home());
    }

    /** The replicas that are on this node, or have left something here. */
    Collection<ReplicaPlan> plans() throws IOException, CommandFailed {
        var plans = new TreeMap<>(open);
        installed().forEach(each -> plans.put(each.module(), each));
        for (ReplicaVerdict each : replicas.all()) {
            if (each.plan().node().equals(nodes.own())) {
                plans.put(each.plan().module(), each.plan());
            }
        }
        return plans.values();
    }

    /** The plans that have a configured site module. */
    List<ReplicaPlan> installed() throws IOException {
        var plans = new ArrayList<ReplicaPlan>();
        for (String name : nodes.context().modules().configured()) {
            Optional.ofNullable(SiteModule.planOf(nodes.context().home().module(name)))
                    .ifPresent(plans::add);
        }
        return plans;
    }

    /**
     * Runs a command's work, while neither another command nor {@link #reconcile} touches the
     * replica.
     */
    void exclusively(String module, ExclusiveWork work) throws IOException, CommandFailed {
        ReentrantLock lock = lockOf(module);
        if (!Interrupts.orElse(
                () -> lock.tryLock(LOCK_TIMEOUT.toSeconds(), TimeUnit.SECONDS), false)) {
            throw new CommandFailed(
                            Code.BUSY, "another command is working on the replica of " + module)
                    .advise("%s shows it", "safekit -H %s job list".formatted(nodes.own()));
        }
        try {
            work.run();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Lends the site module to a drill until {@link #endDrill}. The result tells whether it is
     * needed back.
     */
    BooleanSupplier beginDrill(ReplicaPlan plan) throws IOException, CommandFailed {
        var preempted = new AtomicBoolean();
        exclusively(
                plan.module(),
                () -> {
                    replicas.requireNotPromoted(plan.module());
                    if (drills.containsKey(plan.module())) {
                        throw new CommandFailed(
                                Code.BUSY,
                                "another drill is running on the replica of " + plan.module());
                    }
                    reconcile(plan);
                    if (new SiteModule(nodes, plan).isInstalled()) {
                        throw new CommandFailed(
                                        Code.CONFLICT,
                                        plan.siteModule()
                                                + " is left from an earlier attempt, and may have your edits")
                                .advise(
                                        "remove it with %s",
                                        "safekit -H %s module uninstall -m %s"
                                                .formatted(plan.node(), plan.siteModule()));
                    }
                    drills.put(plan.module(), preempted);
                });
        return preempted::get;
    }

    /** Takes no lock on a promoted replica, whose failback holds it for as long as it copies. */
    void makeRoom(ReplicaPlan plan, ExclusiveWork work) throws IOException, CommandFailed {
        if (Files.exists(new PointStore(StoreVolume.of(plan).root()).promoted())) {
            work.run();
        } else {
            exclusively(plan.module(), work);
        }
    }

    void endDrill(ReplicaPlan plan) throws IOException, CommandFailed {
        try {
            new SiteModule(nodes, plan).remove();
        } finally {
            drills.remove(plan.module());
        }
    }

    /** Returns when the drill, if there is one, has removed its site module. */
    void preemptDrill(String module) throws CommandFailed {
        Optional.ofNullable(drills.get(module)).ifPresent(preempted -> preempted.set(true));
        if (!Poll.until(
                PREEMPTION_TIMEOUT, Duration.ofMillis(100), () -> !drills.containsKey(module))) {
            throw new CommandFailed(Code.BUSY, "the drill of %s does not end".formatted(module))
                    .advise("on the replica, run %s", "systemctl restart safeadmin");
        }
    }

    private ReentrantLock lockOf(String module) {
        return locks.computeIfAbsent(module, _ -> new ReentrantLock());
    }

    /** Does nothing while a command on another thread is working on the replica. */
    void reconcile(ReplicaPlan known) throws IOException, CommandFailed {
        unlessBusy(known.module(), () -> apply(known));
    }

    void unlessBusy(String module, ExclusiveWork work) throws IOException, CommandFailed {
        ReentrantLock lock = lockOf(module);
        if (lock.tryLock()) {
            try {
                work.run();
            } finally {
                lock.unlock();
            }
        }
    }

    private void apply(ReplicaPlan known) throws IOException, CommandFailed {
        String module = known.module();
        if (replicas.promotion(module) != null) {
            receivers.stop(module);
            updateStartBlock(known);
            StoreVolume.of(known).open().deleteStalePins();
            return;
        }
        var site = new SiteModule(nodes, known);
        if (!drills.containsKey(module) && site.isConfigured()) {
            site.remove();
            StoreVolume.of(known).open().demote(System.currentTimeMillis());
        }
        ReplicaPlan plan = replicas.find(module);
        if (plan == null || !plan.node().equals(nodes.own())) {
            preemptDrill(module);
            receivers.stop(module);
            new Firewall(nodes.context().home()).setReplicaPort(module, null);
            StoreVolume.of(known).close();
            open.remove(module);
            return;
        }
        PointStore store = StoreVolume.of(plan).open();
        store.demote(System.currentTimeMillis());
        store.deleteStalePins();
        open.put(module, plan);
        new Firewall(nodes.context().home()).setReplicaPort(module, plan.port());
        receivers.ensure(
                new Receivers.Order(
                        plan, null, false, nodes.localAddress(), plan.port(), nodes.keyId(plan)));
    }

    /** The caller has the lock, so no recovery point is added or deleted until it releases that. */
    void stopReceiving(String module) throws IOException {
        receivers.stop(module);
    }

    /**
     * The site module may start only while this node owns the application, and has mounted its
     * data.
     */
    void updateStartBlock(ReplicaPlan plan) throws IOException {
        synchronized (monitors.computeIfAbsent(plan.module(), _ -> new Object())) {
            mountOrBlock(plan);
        }
    }

    private void mountOrBlock(ReplicaPlan plan) throws IOException {
        var site = new SiteModule(nodes, plan);
        if (!site.isConfigured()) {
            return;
        }
        boolean mayStart = false;
        try {
            Promotion promotion = replicas.promotion(plan.module());
            Path data = StoreVolume.of(plan).open().promoted();
            if (promotion != null && Files.exists(data)) {
                site.mount(data, replicas.mountOptions(plan.module()));
                mayStart = replicas.gate(plan.module()).admitsReplica();
            }
        } finally {
            if (mayStart) {
                site.unblock();
            } else {
                site.block();
            }
        }
    }
}
