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
    private long used;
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
        Collection<String> living();
    }

    /**
     * A cluster into which the module can move.
     *
     * @param id as in {@link ClusterSeen#applied}
     * @param nodes the module's nodes in it
     * @param before the names that these nodes have in the cluster before
     * @param step makes the move, or fails with the reason; what has not moved is then retried
     */
    record Next(
            long id, Collection<String> nodes, Map<String, String> before, Replication.Move step) {}

    /**
     * @param used id of the cluster in which the module began. 0 means that the module needs none;
     *     then the first one that it hears of is no change
     */
    ClusterMove(ModuleParts parts, Module module, long used) {
        this.parts = parts;
        this.module = module;
        this.used = used;
    }

    /** Applies safeadmin's view of the cluster, and moves once all reachable nodes are ready. */
    void seen(ClusterSeen seen) {
        if (used == 0) {
            used = seen.applied();
        }
        Next to = next;
        if (seen.applied() == 0 || seen.applied() == used) {
            return;
        }
        if (to == null || to.id() != seen.applied()) {
            if (!reading) {
                read(_ -> {});
            }
            return;
        }
        Collection<String> living = module.living();
        var notReady = new TreeSet<String>();
        for (String node : to.nodes()) {
            if (living.contains(to.before().getOrDefault(node, node))) {
                notReady.add(node);
            }
        }
        notReady.removeAll(seen.members());
        // Unreachable nodes must still understand the others when the network is back.
        notReady.addAll(seen.behind());
        notReady.retainAll(to.nodes());
        if (notReady.isEmpty()) {
            move(to);
        }
    }

    /** The newest cluster id that the module can use. Reporting it is a promise to move there. */
    long reach() {
        return next == null ? used : next.id();
    }

    private void move(Next to) {
        try {
            to.step().make();
            used = to.id();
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
                        parts.post(() -> found(found, "", before, answer));
                    } catch (IOException unusable) {
                        String why = "" + unusable.getMessage();
                        parts.post(() -> found(null, why, before, answer));
                    }
                });
    }

    private void found(@Nullable Next found, String why, int before, Consumer<String> answer) {
        reading = false;
        next = found == null || before != configChanges ? next : found;
        logObstacle(why);
        answer.accept(why);
    }

    private void logObstacle(String why) {
        if (!why.isEmpty() && !why.equals(obstacle)) {
            parts.journal().write(Message.CLUSTER_NOT_USED.line(why));
        }
        obstacle = why;
    }
}
