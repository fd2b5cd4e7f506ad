package safekit.node.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.config.compare.Difference;
import safekit.core.config.compare.Differences;
import safekit.core.diagnostics.message.CommandLogLine;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.ha.farm.MemberTable;

/**
 * Tracks the live nodes of the cluster and their modules, with the same membership protocol as
 * farms. Thread-safe.
 */
public final class ClusterMembers implements AutoCloseable {
    private static final String DIFFERS = "?";
    private static final String WARNING = "~";

    private final IncarnationSource incarnations;
    private final Callbacks callbacks;
    private @Nullable ClusterLink link;
    private @Nullable MemberTable own;
    private Map<String, String> conditions = Map.of();
    private List<Problem> problems = List.of();
    private Map<String, String> maintenance = Map.of();
    private long refusedBefore;

    /** Provides a new incarnation each time this node joins a cluster. */
    @FunctionalInterface
    public interface IncarnationSource {
        /** Returns a number greater than all earlier ones, after storing it on disk. */
        long next() throws IOException;
    }

    /** What this class needs from the rest of the node. The methods must not block. */
    public interface Callbacks {
        /** Logs a change of the membership, or of a module on any node. */
        void logEvent(CommandLogLine line);

        /** The result of {@link #viewFor} has changed for some module. */
        void onViewChanged();

        /** The local running modules that cannot use the cluster with this id yet. */
        Set<String> modulesBehind(String cluster);

        /** The directory of the installed modules, for messages. */
        String modulesDirectory();
    }

    /** Sends nothing before a cluster is applied. */
    public ClusterMembers(IncarnationSource incarnations, Callbacks callbacks) {
        this.incarnations = incarnations;
        this.callbacks = callbacks;
    }

    /** Leaves the current cluster and joins the next, if any, resolving its names again. */
    public synchronized void apply(@Nullable Cluster next) throws IOException {
        ClusterLink newLink =
                next == null ? null : new ClusterLink(next, incarnations.next(), callbacks);
        close();
        own = null;
        link = newLink;
        callbacks.logEvent(CommandLogLine.clusterStateUpdated());
        callbacks.onViewChanged();
        if (newLink != null) {
            newLink.start();
        }
    }

    public synchronized void publish(MemberTable table) {
        if (own != null) {
            ClusterLink.logChanges(own, table, callbacks);
        }
        own = table;
        republish();
    }

    /** Publishes which running modules cannot move to this cluster yet. */
    public synchronized void republish() {
        if (own != null && link != null) {
            Set<String> behind = callbacks.modulesBehind(link.id());
            link.publish(own.withState(behind, conditions, problems, maintenance));
        }
    }

    /** Publishes the condition of this node's modules as text, and its problems. */
    public synchronized void publishConditions(Map<String, String> current, List<Problem> open) {
        problems = open;
        conditions = current;
        republish();
    }

    public synchronized void publishMaintenance(Map<String, String> announced) {
        if (!announced.equals(maintenance)) {
            maintenance = announced;
            republish();
        }
    }

    public synchronized boolean hasLivePeers() {
        return link != null && link.hasLivePeers();
    }

    /**
     * The cluster state that is sent to a module process, in this order:
     *
     * <ol>
     *   <li>{@code up} if another node is alive, otherwise {@code down};
     *   <li>the id of the applied cluster, in hexadecimal;
     *   <li>the live nodes, including this one, with {@code !} before those on which the module may
     *       be running and cannot use that cluster yet;
     *   <li>{@code ?NODE REASON} for each node whose module is incompatible with the local one;
     *   <li>{@code ~TEXT} for each other setting that should not differ.
     * </ol>
     */
    public synchronized List<String> viewFor(String module) {
        if (link == null) {
            return List.of("down");
        }
        var words = new ArrayList<>(List.of(hasLivePeers() ? "up" : "down", link.id()));
        words.addAll(link.members(module));
        if (own != null) {
            Differences.apart(module, own, link.others(), callbacks.modulesDirectory())
                    .forEach((node, reason) -> words.add(DIFFERS + node + " " + reason));
            var all = new ArrayList<>(List.of(own));
            all.addAll(link.others());
            Differences.of(module, all, callbacks.modulesDirectory()).stream()
                    .filter(each -> each.kind() == Difference.Kind.SETTING)
                    .forEach(each -> words.add(WARNING + each.text()));
        }
        return words;
    }

    /** The tables of the other live nodes. */
    public synchronized List<MemberTable> others() {
        return link == null ? List.of() : link.others();
    }

    /** The nodes that are not among {@link #others}, each with the reason if it is known. */
    public synchronized Map<String, String> unreachable() {
        return link == null ? Map.of() : link.unreachable();
    }

    /** Whether not even refused datagrams arrive from the node, so it is off or disconnected. */
    public synchronized boolean isDown(String node) {
        return link != null && link.isDown(node);
    }

    /** Whether every other node has sent its table or timed out, which takes a few seconds. */
    public synchronized boolean isSettled() {
        return link == null || link.isSettled();
    }

    /** How many datagrams were refused, in all clusters since the start. */
    public synchronized long refused() {
        return refusedBefore + (link == null ? 0 : link.refused());
    }

    /** Leaves the cluster and frees the port. */
    @Override
    public synchronized void close() {
        if (link != null) {
            link.close();
            refusedBefore += link.refused();
            link = null;
        }
    }
}
