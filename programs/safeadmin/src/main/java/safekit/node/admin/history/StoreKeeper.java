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
        DaemonContext context = histories.context();
        var volume = StoreVolume.of(plan.store());
        PointStore store = volume.open();
        int port = ModulePorts.history(context.modules().id(context.home().module(plan.module())));
        setPort(plan.module(), port);
        // The primary chooses the lan, and a change of the retention needs no new receiver.
        ReplicaPlan place =
                new HistoryPlan(plan.module(), plan.node(), plan.directory(), 0, 0).store();
        receivers.ensure(
                new Receivers.Order(place, null, false, "", port, histories.nodes().keyId(place)));
        if (store.fill() != PointRetention.Space.AMPLE) {
            long size = Files.size(volume.file());
            long grown = plan.grownBytes(size, volume.freeOutside());
            if (grown > size) {
                volume.enlarge(grown);
                return Optional.empty();
            }
        }
        if (kept.nextThinning.hasPassed()) {
            kept.nextThinning = Deadline.after(THINNING);
            new NamedStore(store).thin(plan.keepHours());
        }
        emptyTrash(store, kept);
        VolumeSpace space = store.space();
        return plan.spaceProblem(space.totalBytes(), space.freeBytes());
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
