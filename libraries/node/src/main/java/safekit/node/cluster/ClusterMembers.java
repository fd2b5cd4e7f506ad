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
 * Knows which nodes of the cluster live and which modules each has. Farms find their members in the
 * same way. Thread-safe.
 */
public final class ClusterMembers implements AutoCloseable {
    private static final String DIFFERS = "?";
    private static final String WARNING = "~";

    private final IncarnationSource numbers;
    private final Callbacks here;
    private @Nullable ClusterLink link;
    private @Nullable MemberTable own;
    private Map<String, String> conditions = Map.of();
    private List<Problem> problems = List.of();
    private Map<String, String> maintenance = Map.of();
    private long refusedBefore;

    /** Gives this node a new number each time it joins a cluster. */
    @FunctionalInterface
    public interface IncarnationSource {
        /** A number greater than all before on this node. On return it is on the disk. */
        long next() throws IOException;
    }

    /** What this class needs from the rest of the node. The methods must not wait. */
    public interface Callbacks {
        /** A module changed on some node: this line is for the log. */
        void logEvent(CommandLogLine line);

        /** The answer of {@link #viewFor} has changed for some module. */
        void onViewChanged();

        /**
         * The names of the modules that run here and cannot be in this cluster yet.
         *
         * @param cluster its id, as in {@link #viewFor}
         */
        Set<String> modulesBehind(String cluster);

        /** The directory of the installed modules, to be named in advice. */
        String modulesDirectory();
    }

    /** Sends nothing before a cluster is applied. */
    public ClusterMembers(IncarnationSource numbers, Callbacks here) {
        this.numbers = numbers;
        this.here = here;
    }

    /**
     * Leaves the current cluster and joins this one; with null it only leaves. The names of the
     * nodes are looked up anew.
     */
    public synchronized void apply(@Nullable Cluster next) throws IOException {
        ClusterLink fresh = next == null ? null : new ClusterLink(next, numbers.next(), here);
        close();
        own = null;
        link = fresh;
        here.logEvent(CommandLogLine.clusterStateUpdated());
        here.onViewChanged();
        if (fresh != null) {
            fresh.start();
        }
    }

    /** Publishes this table of the local modules from now on. */
    public synchronized void publish(MemberTable table) {
        if (own != null) {
            ClusterLink.logChanges(own, table, here);
        }
        own = table;
        republish();
    }

    /** Publishes which running modules cannot move to this cluster yet. */
    public synchronized void republish() {
        if (own != null && link != null) {
            MemberTable now = own.behind(here.modulesBehind(link.id()));
            link.publish(now.conditions(conditions).problems(problems).maintenance(maintenance));
        }
    }

    /** Publishes the condition of this node's modules as text, and its problems. */
    public synchronized void publishConditions(Map<String, String> now, List<Problem> open) {
        problems = open;
        conditions = now;
        republish();
    }

    /** Publishes the maintenance state of this node's modules. */
    public synchronized void publishMaintenance(Map<String, String> announced) {
        if (!announced.equals(maintenance)) {
            maintenance = announced;
            republish();
        }
    }

    /** Whether another node lives. */
    public synchronized boolean seesOthers() {
        return link != null && link.seesOthers();
    }

    /**
     * The cluster state that is sent to a module. First {@code up} when another node lives, else
     * {@code down}. Then the id of the applied cluster in hexadecimal digits. Then the names of its
     * living nodes, this one among them; a {@code !} stands before a node on which the module may
     * run and cannot be in that cluster yet. Then a line for each node whose module does not
     * understand the one here: {@code ?}, its name, a blank, and the reason. At last, with {@code
     * ~} before the name, what else differs and should not.
     */
    public synchronized List<String> viewFor(String module) {
        if (link == null) {
            return List.of("down");
        }
        var words = new ArrayList<>(List.of(seesOthers() ? "up" : "down", link.id()));
        words.addAll(link.members(module));
        if (own != null) {
            Differences.apart(module, own, link.others(), here.modulesDirectory())
                    .forEach((node, why) -> words.add(DIFFERS + node + " " + why));
            var all = new ArrayList<>(List.of(own));
            all.addAll(link.others());
            Differences.of(module, all, here.modulesDirectory()).stream()
                    .filter(each -> each.kind() == Difference.Kind.SETTING)
                    .forEach(each -> words.add(WARNING + each.text()));
        }
        return words;
    }

    /** The tables of the other living nodes. */
    public synchronized List<MemberTable> others() {
        return link == null ? List.of() : link.others();
    }

    /** The nodes that are not among {@link #others}, each with the reason as far as it is known. */
    public synchronized Map<String, String> unreachable() {
        return link == null ? Map.of() : link.unreachable();
    }

    /** Whether nothing at all is heard of this node, so that it must be off or cut off. */
    public synchronized boolean isDown(String node) {
        return link != null && link.isDown(node);
    }

    /**
     * Whether each other node has sent its table, or is unreachable. For some seconds after the
     * start that is not known.
     */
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
