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
 * Brings a running module into the cluster that was applied last
 * (docs/decisions/031-running-modules-change-the-cluster-together.md). The module stays in the
 * cluster before until it can move on each of its living nodes. Then all move within moments, and
 * no node takes another for lost. Only the thread that decides may use it.
 */
final class ClusterMove {
    private final Module module;
    private final ModuleParts parts;
    private long used;
    private @Nullable Next next;
    private boolean reading;

    /** Counts the new configurations of the module; each makes what was read before too old. */
    private int configChanges;

    private String obstacle = "";

    /** The parts of a module that depend on the cluster. */
    interface Module {
        /**
         * Finds out what the applied cluster means for the module. Any thread may call it; looking
         * up names may take seconds.
         *
         * @throws IOException with the reason when the module cannot move there
         */
        Next read() throws IOException;

        /** The names of the module's other nodes that this node hears now. */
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

    /** Takes what safeadmin knows of the cluster. Moves when all living nodes of the module can. */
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
        // Nodes that are not heard just now must meet the others when the network is back.
        notReady.addAll(seen.behind());
        notReady.retainAll(to.nodes());
        if (notReady.isEmpty()) {
            move(to);
        }
    }

    /**
     * The id of the cluster in which the module can be. When this is a new one, the module has
     * promised to move there with the others.
     */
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

    /** Takes what another configuration of the module changes. It counts when the module moves. */
    void renew(Next known) {
        configChanges++;
        next = known;
    }

    /**
     * Finds out whether the module can move into the applied cluster.
     *
     * @param answer receives the reason why it cannot; empty when it can
     */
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
