package safekit.node.supervision;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Connects the processes of modules with what safeadmin knows of the cluster. They are told which
 * nodes live, for the function {@code cluster()} of failover rules, and which cluster is applied.
 * They answer in which cluster they can be
 * (docs/decisions/031-running-modules-change-the-cluster-together.md). Thread-safe.
 */
public final class ClusterSight {
    private static final String UNKNOWN = "";
    private static final String CLUSTER = "cluster=";

    /**
     * For each module that runs: the thread that speaks with its process, and the cluster in which
     * that can be.
     */
    private final Map<String, Told> processes = new ConcurrentHashMap<>();

    /** What the processes last said about their conditions. */
    private final Map<String, String> conditions = new ConcurrentHashMap<>();

    /**
     * Gives the words that the process of a module is told about the cluster. Before anything is
     * known, another node counts as living, so that no module begins to serve for lack of
     * knowledge.
     */
    private volatile Function<String, List<String>> words = _ -> List.of("up");

    private volatile Runnable moved = () -> {};

    private record Told(Thread by, String cluster) {}

    /**
     * Sets the source of what is known.
     *
     * @param seen what to tell the process of a module, as in {@link #words}
     * @param whenMoved is run when {@link #behind} may have changed
     */
    public void of(Function<String, List<String>> seen, Runnable whenMoved) {
        words = seen;
        moved = whenMoved;
    }

    /**
     * What the process of this module is told: {@code up} when another node lives, else {@code
     * down}. When a cluster is applied, its id in hexadecimal digits follows, and the names of its
     * living nodes, with a {@code !} before those where the module is in an earlier cluster.
     */
    List<String> words(String module) {
        return words.apply(module);
    }

    /** From now on this thread speaks with the process of the module. News wakes it. */
    void begins(String module, Thread by) {
        processes.put(module, new Told(by, UNKNOWN));
    }

    /** Takes an answer of the module's process. */
    void answered(String module, String answer) {
        String[] lines = answer.replaceFirst("\n$", "").split("\n", 2);
        for (String word : lines[0].split(" ", -1)) {
            if (word.startsWith(CLUSTER)) {
                reaches(module, word.substring(CLUSTER.length()));
            }
        }
        // A process of an older version does not send the second line.
        if (lines.length == 2 && !lines[1].equals(conditions.put(module, lines[1]))) {
            moved.run();
        }
    }

    /**
     * For each running module a line with its {@link safekit.core.status.Condition}, followed by a
     * line for each {@link safekit.core.status.ReportedProblem}.
     */
    public Map<String, String> conditions() {
        return Map.copyOf(conditions);
    }

    private void reaches(String module, String cluster) {
        Told before = processes.get(module);
        if (before != null && !before.cluster().equals(cluster)) {
            // The module may have ended meanwhile: then it is not put back.
            processes.computeIfPresent(module, (_, told) -> new Told(told.by(), cluster));
            moved.run();
        }
    }

    /** Whether a process of the module runs. */
    public boolean runs(String module) {
        return processes.containsKey(module);
    }

    /** Forgets the process of the module, because it has ended. */
    void ends(String module) {
        processes.remove(module);
        conditions.remove(module);
        moved.run();
    }

    /** The running modules that cannot be in this cluster, or have not yet said that they can. */
    public Set<String> behind(String cluster) {
        var names = new TreeSet<String>();
        processes.forEach(
                (module, told) -> {
                    if (!told.cluster().equals(cluster)) {
                        names.add(module);
                    }
                });
        return names;
    }

    /** Wakes the threads, because there is something new to tell. */
    public void changed() {
        processes.values().forEach(told -> LockSupport.unpark(told.by()));
    }
}
