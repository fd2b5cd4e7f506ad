package safekit.node.admin.replica;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import safekit.api.CommandFailed;
import safekit.core.diagnostics.metrics.Metric;
import safekit.core.diagnostics.metrics.Samples;
import safekit.core.diagnostics.status.ReplicaVerdict;
import safekit.core.replication.replica.FeedStatus;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.linux.concurrent.PeriodicTask;
import safekit.linux.file.VolumeSpace;
import safekit.node.admin.replica.store.PointStore;
import safekit.node.admin.replica.store.StoreVolume;

/**
 * Measures the replicas in the background, so that a scrape waits for no process or disk.
 * Thread-safe.
 */
final class ReplicaMetrics implements Consumer<Samples> {
    private static final System.Logger LOG = System.getLogger(ReplicaMetrics.class.getName());

    private final Nodes nodes;
    private final Replicas replicas;
    private final PeriodicTask measuring =
            new PeriodicTask("replica metrics", Duration.ofSeconds(5), this::measureAll);
    private volatile List<Consumer<Samples>> latest = List.of();

    ReplicaMetrics(Nodes nodes, Replicas replicas) {
        this.nodes = nodes;
        this.replicas = replicas;
    }

    void start() {
        measuring.start();
    }

    void close() {
        measuring.close();
    }

    @Override
    public void accept(Samples samples) {
        latest.forEach(each -> each.accept(samples));
    }

    private void measureAll() {
        var measured = new ArrayList<Consumer<Samples>>();
        try {
            for (ReplicaVerdict each : replicas.all()) {
                measured.add(samples ->
                        samples.addFlag(
                                Metric.REPLICA_PROMOTED,
                                each.promotion() != null,
                                each.plan().module()));
                measured.add(measure(each.plan()));
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the replicas cannot be listed", e);
        }
        latest = measured;
    }

    /** The keepers report a failure as a problem. */
    private Consumer<Samples> measure(ReplicaPlan plan) {
        String module = plan.module();
        try {
            return plan.node().equals(nodes.own())
                    ? ofStore(module, new PointStore(StoreVolume.of(plan).root()))
                    : ofFeed(
                            module,
                            new Feed(nodes, nodes.context().home().module(module)).status());
        } catch (IOException | CommandFailed e) {
            LOG.log(System.Logger.Level.DEBUG, "a replica cannot be measured", e);
            return _ -> {};
        }
    }

    static Consumer<Samples> ofFeed(String module, FeedStatus feed) {
        if (feed.phase() == FeedStatus.Phase.IDLE) {
            return _ -> {};
        }
        return samples -> {
            samples.addFlag(
                    Metric.REPLICA_STREAMING, feed.phase() == FeedStatus.Phase.STREAMING, module);
            if (feed.pointMillis() != 0) {
                addAge(samples, module, feed.pointMillis());
            }
        };
    }

    static Consumer<Samples> ofStore(String module, PointStore store) throws IOException {
        if (!store.exists()) {
            return _ -> {};
        }
        VolumeSpace space = VolumeSpace.of(store.root());
        List<RecoveryPoint> points = store.points();
        return samples -> {
            samples.add(Metric.REPLICA_STORE_FREE_BYTES, (double) space.freeBytes(), module);
            samples.add(Metric.REPLICA_STORE_SIZE_BYTES, (double) space.totalBytes(), module);
            if (!points.isEmpty()) {
                addAge(samples, module, points.getFirst().epochMillis());
            }
        };
    }

    /**
     * Computed at each scrape, so the age keeps growing while a measurement hangs. A point that is
     * dated in the future must not look fresh.
     */
    private static void addAge(Samples samples, String module, long pointMillis) {
        long millis = Math.abs(System.currentTimeMillis() - pointMillis);
        samples.add(Metric.REPLICA_POINT_AGE_SECONDS, millis / 1000.0, module);
    }
}
