package safekit.node.module;

import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.message.Message;
import safekit.linux.concurrent.Threads;
import safekit.node.module.replication.Replication;

/**
 * Moves a running module to the latest cluster configuration
 * (docs/decisions/031-running-modules-change-the-cluster-together.md). The module keeps the
 * previous one until all its reachable nodes are ready. Then they all switch within moments, so no
 * heartbeat times out. Confined to the event loop.
 */
final class ClusterMove {
    private final Module module;
    private final ModuleParts parts;
    private long currentId;
    private @Nullable Next next;
    private boolean reading;

    /** Counts reconfigurations of the module; each one invalidates a read in progress. */
    private int configChanges;

    private String obstacle = "";

    /** The parts of a module that depend on the cluster. */
    interface Module {
        /**
         * Finds out what the applied cluster means for the module. Any thread may call it; name
         * lookups may take seconds.
         *
         * @throws IOException with the reason when the module cannot move there
         */
        Next read() throws IOException;

        /** The module's other nodes whose heartbeats arrive. */
        Collection<String> livePeers();
    }

    /**
     * A cluster into which the module can move.
     *
     * @param id as in {@link ClusterView#applied}
     * @param nodes the module's nodes in it
     * @param before the names that these nodes have in the cluster before
     * @param step makes the move, or fails with the reason; what has not moved is then retried
     */
    record Next(
            long id, Collection<String> nodes, Map<String, String> before, Replication.Move step) {}

    /**
     * @param currentId the id of the module's initial cluster. 0 means that the module needs none;
     *     the first reported cluster then does not count as a change
     */
    ClusterMove(ModuleParts parts, Module module, long currentId) {
        this.parts = parts;
        this.module = module;
        this.currentId = currentId;
    }

    /** Applies safeadmin's view of the cluster, and moves once all reachable nodes are ready. */
    void onClusterView(ClusterView view) {
        if (currentId == 0) {
            currentId = view.applied();
        }
        Next target = next;
        if (view.applied() == 0 || view.applied() == currentId) {
            return;
        }
        if (target == null || target.id() != view.applied()) {
            if (!reading) {
                read(_ -> {});
            }
            return;
        }
        Collection<String> livePeers = module.livePeers();
        var notReady = new TreeSet<String>();
        for (String node : target.nodes()) {
            if (livePeers.contains(target.before().getOrDefault(node, node))) {
                notReady.add(node);
            }
        }
        notReady.removeAll(view.members());
        // Unreachable nodes must still understand the others when the network is back.
        notReady.addAll(view.behind());
        notReady.retainAll(target.nodes());
        if (notReady.isEmpty()) {
            move(target);
        }
    }

    /** The newest cluster id that the module can use. Reporting it is a promise to move there. */
    long newestUsableId() {
        return next == null ? currentId : next.id();
    }

    private void move(Next target) {
        try {
            target.step().make();
            currentId = target.id();
            parts.updateSoon();
            parts.journal().write(Message.CLUSTER_USED.line());
        } catch (IOException refused) {
            logObstacle("" + refused.getMessage());
        }
    }

    /** Stores a new module configuration, which takes effect with the move. */
    void renew(Next known) {
        configChanges++;
        next = known;
    }

    /** Checks whether the module can move. {@code answer} receives why not, or an empty text. */
    void read(Consumer<String> answer) {
        reading = true;
        int before = configChanges;
        Threads.start(
                "reads the cluster",
                () -> {
                    try {
                        Next found = module.read();
                        parts.post(() -> onRead(found, "", before, answer));
                    } catch (IOException unusable) {
                        String reason = "" + unusable.getMessage();
                        parts.post(() -> onRead(null, reason, before, answer));
                    }
                });
    }

    private void onRead(@Nullable Next found, String reason, int before, Consumer<String> answer) {
        reading = false;
        next = found == null || before != configChanges ? next : found;
        logObstacle(reason);
        answer.accept(reason);
    }

    private void logObstacle(String reason) {
        if (!reason.isEmpty() && !reason.equals(obstacle)) {
            parts.journal().write(Message.CLUSTER_NOT_USED.line(reason));
        }
        obstacle = reason;
    }
}
