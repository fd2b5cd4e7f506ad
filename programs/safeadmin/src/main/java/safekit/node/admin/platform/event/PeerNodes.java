package safekit.node.admin.platform.event;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.diagnostics.status.Member;
import safekit.core.ha.farm.MemberTable;
import safekit.linux.concurrent.Threads;
import safekit.node.cluster.Cluster;
import safekit.node.local.MessageChannel;

/**
 * Keeps one {@link PeerWatch} for each other node of the cluster, and reports to it what the
 * membership knows of its node. Thread-safe.
 */
public final class PeerNodes implements AutoCloseable {
    private final EventBus bus;
    private final Connector connector;
    private final Supplier<List<MemberTable>> tables;
    private final Supplier<Map<String, String>> silent;
    private final Semaphore news = new Semaphore(0);
    private final Map<String, PeerWatch> watches = new HashMap<>();
    private volatile @Nullable Cluster cluster;
    private volatile boolean closed;

    /** Opens a connection to the safeadmin of another node. */
    @FunctionalInterface
    public interface Connector {
        MessageChannel connect(Cluster cluster, String node) throws CommandFailed;
    }

    /**
     * @param tables gives the tables of the other living nodes
     * @param silent gives the remaining nodes, each with the reason
     */
    public PeerNodes(
            EventBus bus,
            Connector connector,
            Supplier<List<MemberTable>> tables,
            Supplier<Map<String, String>> silent) {
        this.bus = bus;
        this.connector = connector;
        this.tables = tables;
        this.silent = silent;
    }

    public void start() {
        Threads.start("event peers", this::run);
    }

    /** Called when another cluster is applied; null when there is none. */
    public void clusterChanged(@Nullable Cluster applied) {
        cluster = applied;
        bus.clusterChanged(applied == null ? "" : applied.ownNode());
        membersChanged();
    }

    /** Called when a node has come, has gone or has sent a new table. Does not wait. */
    public void membersChanged() {
        news.release();
    }

    private void run() {
        while (!closed) {
            news.acquireUninterruptibly();
            news.drainPermits();
            update(closed ? null : cluster);
        }
        update(null);
    }

    private void update(@Nullable Cluster applied) {
        var others = new ArrayList<String>();
        if (applied != null) {
            others.addAll(applied.config().nodes());
            others.remove(applied.ownNode());
        }
        for (String node : List.copyOf(watches.keySet())) {
            PeerWatch left = others.contains(node) ? null : watches.remove(node);
            if (left != null) {
                left.remove();
            }
        }
        if (applied == null) {
            return;
        }
        var living = new HashMap<String, MemberTable>();
        tables.get().forEach(table -> living.put(table.confinfo().node(), table));
        Map<String, String> reasons = silent.get();
        for (String node : others) {
            String reason = reasons.getOrDefault(node, Member.NO_HEARTBEAT);
            watches.computeIfAbsent(node, _ -> PeerWatch.start(node, bus.buffer(), connector))
                    .update(new PeerWatch.Membership(applied, living.get(node), reason));
        }
    }

    @Override
    public void close() {
        closed = true;
        membersChanged();
    }
}
