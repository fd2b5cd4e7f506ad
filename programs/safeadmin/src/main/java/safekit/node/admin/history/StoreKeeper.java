package safekit.node.admin.history;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Node;
import safekit.core.config.module.network.LanReference;
import safekit.core.config.module.network.ModulePorts;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.replication.replica.HistoryPlan;
import safekit.core.replication.replica.PointRetention;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.linux.file.VolumeSpace;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.firewall.Firewall;
import safekit.node.admin.platform.supervision.ExclusiveWork;
import safekit.node.admin.replica.store.PointStore;
import safekit.node.admin.replica.store.Receivers;
import safekit.node.admin.replica.store.StoreVolume;
import safekit.node.socket.HostNames;

/**
 * Runs the stores of this node's histories: their receivers, their size and their thinning.
 * Thread-safe.
 */
final class StoreKeeper {
    private static final Duration THINNING = Duration.ofSeconds(30);

    private final Histories histories;
    private final Receivers receivers;
    private final Map<String, Kept> modules = new ConcurrentHashMap<>();

    /** Guarded by its own monitor. */
    private static final class Kept {
        /** The history whose store and port are open. */
        @Nullable HistoryPlan open;

        Deadline nextThinning = Deadline.after(Duration.ZERO);
        Future<?> emptying = CompletableFuture.completedFuture(true);
    }

    StoreKeeper(Histories histories) {
        this.histories = histories;
        receivers = new Receivers(histories.context().home());
    }

    private Kept of(String module) {
        return modules.computeIfAbsent(module, _ -> new Kept());
    }

    boolean isOpen(String module) {
        Kept kept = of(module);
        synchronized (kept) {
            return kept.open != null;
        }
    }

    /** Opens or closes the module's store, as its settings want it. */
    Optional<Problem> reconcile(String module) throws IOException, CommandFailed {
        Kept kept = of(module);
        synchronized (kept) {
            HistoryPlan plan = histories.find(module);
            if (plan != null
                    && !(plan.node().equals(histories.nodes().own())
                            && histories.context().modules().isConfigured(module))) {
                plan = null;
            }
            if (kept.open != null
                    && (plan == null || !plan.directory().equals(kept.open.directory()))) {
                receivers.stop(module);
                setPort(module, null);
                StoreVolume.of(kept.open.store()).close();
            }
            kept.open = plan;
            return plan == null ? Optional.empty() : run(plan, kept);
        }
    }

    private Optional<Problem> run(HistoryPlan plan, Kept kept) throws IOException, CommandFailed {
        var volume = StoreVolume.of(plan.store());
        PointStore store = volume.open();
        VolumeSpace around = VolumeSpace.of(volume.file());
        var outside = new HistoryPlan.Volume(around.totalBytes(), around.freeBytes());
        long size = Files.size(volume.file());
        if (outside.needsSpace(volume.returnedBytes())) {
            receivers.stop(plan.module());
            if (thinIfDue(plan, store, kept)) {
                volume.trim();
            }
            return Optional.of(plan.paused(outside));
        }
        if (volume.returnedBytes() > 0) {
            volume.reallocate();
            return Optional.empty();
        }
        receive(plan);
        if (store.fill() != PointRetention.Space.AMPLE && plan.grownBytes(size, outside) > size) {
            volume.enlarge(plan.grownBytes(size, outside));
            return Optional.empty();
        }
        boolean _ = thinIfDue(plan, store, kept);
        VolumeSpace space = store.space();
        return plan.spaceProblem(space.totalBytes(), space.freeBytes());
    }

    private static boolean thinIfDue(HistoryPlan plan, PointStore store, Kept kept)
            throws IOException {
        boolean isDue = kept.nextThinning.hasPassed();
        if (isDue) {
            kept.nextThinning = Deadline.after(THINNING);
            new NamedStore(store).thin(plan.keepHours());
        }
        emptyTrash(store, kept);
        return isDue;
    }

    /** On the lan of the replication. A change of the retention needs no new receiver. */
    private void receive(HistoryPlan plan) throws IOException, CommandFailed {
        DaemonContext context = histories.context();
        int port = ModulePorts.history(context.modules().id(context.home().module(plan.module())));
        setPort(plan.module(), port);
        LanReference reference = context.modules().requiredConfig(plan.module()).replicationLan();
        Lan lan = reference == null ? null : reference.in(context.cluster().required().config());
        Node own = lan == null ? null : lan.node(plan.node());
        if (own == null) {
            throw new IOException("the cluster has no lan for the replication");
        }
        ReplicaPlan place =
                new HistoryPlan(plan.module(), plan.node(), plan.directory(), 0, 0).store();
        String address = HostNames.address(own.ownAddress()).getHostAddress();
        receivers.ensure(
                new Receivers.Order(
                        place, null, false, address, port, histories.nodes().keyId(place)));
    }

    /** It can take minutes, during which the store may have to grow. */
    private static void emptyTrash(PointStore store, Kept kept) throws IOException {
        Future<?> last = kept.emptying;
        if (last.isDone() && store.hasTrash()) {
            kept.emptying =
                    Threads.call(
                            "history trash",
                            () -> {
                                store.emptyTrash();
                                return true;
                            });
            if (last.state() == Future.State.FAILED) {
                throw new IOException(last.exceptionNow().getMessage(), last.exceptionNow());
            }
        }
    }

    private void setPort(String module, @Nullable Integer port) throws IOException {
        new Firewall(histories.context().home()).setHistoryPort(module, port);
    }

    /** No recovery point is added during the work, and nothing uses the working copy. */
    void withoutReceiver(String module, ExclusiveWork work) throws IOException, CommandFailed {
        synchronized (of(module)) {
            receivers.stop(module);
            work.run();
        }
    }
}
