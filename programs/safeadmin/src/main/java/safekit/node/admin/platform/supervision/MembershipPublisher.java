package safekit.node.admin.platform.supervision;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.StaleState;

/**
 * Tells the module processes which nodes are up, for {@code cluster()} in failover rules, and which
 * cluster configuration is applied. They answer with the configuration that they can use
 * (docs/decisions/031-running-modules-change-the-cluster-together.md). Thread-safe.
 */
public final class MembershipPublisher {
    private static final String UNKNOWN = "";
    private static final String CLUSTER = "cluster=";

    /** For each running module, its polling thread and the cluster configuration it can use. */
    private final Map<String, Registration> processes = new ConcurrentHashMap<>();

    /** What the processes last said about their conditions. */
    private final Map<String, String> conditions = new ConcurrentHashMap<>();

    /**
     * The source of {@link #words}. Until the membership is known, another node counts as up, so
     * that no module becomes active for lack of information.
     */
    private volatile Function<String, List<String>> words = _ -> List.of("up");

    private volatile Runnable onChange = () -> {};
    private volatile ProcessListener listener = new ProcessListener() {};

    /** The processes that have stopped answering. */
    private final Map<String, Silence> silent = new ConcurrentHashMap<>();

    /** Why the automatic start of a module is refused, while it is retried. */
    private final Map<String, String> refusals = new ConcurrentHashMap<>();

    private record Silence(long sinceNanos, boolean killed) {}

    private record Registration(Thread poller, String cluster) {}

    /**
     * Sets the source of what is known.
     *
     * @param source what to tell the process of a module, as in {@link #words}
     * @param changeListener is run when {@link #behind} may have changed
     */
    public void setListeners(Function<String, List<String>> source, Runnable changeListener) {
        words = source;
        onChange = changeListener;
    }

    public void setListener(ProcessListener next) {
        listener = next;
    }

    /**
     * What the process of this module is told: {@code up} when another node lives, else {@code
     * down}. When a cluster is applied, its id in hexadecimal digits follows, and the names of its
     * living nodes, with a {@code !} before those where the module is in an earlier cluster.
     */
    List<String> words(String module) {
        return words.apply(module);
    }

    /** Registers the thread that polls the module's process. Each change unparks it. */
    void register(String module, Thread poller) {
        processes.put(module, new Registration(poller, UNKNOWN));
        refusals.remove(module);
        listener.started(module);
    }

    /** Takes an answer of the module's process. */
    void answered(String module, String answer) {
        String[] lines = answer.replaceFirst("\n$", "").split("\n", 2);
        String[] first = lines[0].split(" ", -1);
        if (first.length >= 3) {
            listener.answered(module);
        }
        for (String word : first) {
            if (word.startsWith(CLUSTER)) {
                recordCluster(module, word.substring(CLUSTER.length()));
            }
        }
        boolean changed = lines.length == 2 && !lines[1].equals(conditions.put(module, lines[1]));
        if (silent.remove(module) != null || changed) {
            onChange.run();
        }
    }

    /**
     * Notes that the process of the module has not answered since this time of {@link
     * System#nanoTime}.
     *
     * @param killed whether it was killed for that; the kernel may keep it while a disk hangs
     */
    void markUnresponsive(String module, long sinceNanos, boolean killed) {
        silent.put(module, new Silence(sinceNanos, killed));
        if (killed) {
            listener.ended(module);
        }
        onChange.run();
    }

    /** The text of {@link #conditions} for a process that has just failed to answer in time. */
    public String unanswered(String module) {
        var justNow = new Silence(System.nanoTime() - PulseRequests.TIMEOUT.toNanos(), false);
        return outdated(module, silent.getOrDefault(module, justNow));
    }

    /** The last report of a silent process, or a placeholder, and how long it has been silent. */
    private String outdated(String module, Silence silence) {
        String report = conditions.getOrDefault(module, "");
        Condition last = Condition.parse(report.lines().findFirst().orElse(""));
        if (last == null) {
            last = StaleState.UNREPORTED;
            report = last.print();
        }
        Duration age = Duration.ofNanos(System.nanoTime() - silence.sinceNanos());
        return (silence.killed() ? StaleState.killed(last).print() : report)
                + "\n"
                + ProblemCodec.print(StaleState.ofProcess(module, last, age, silence.killed()));
    }

    /**
     * For each running module a line with its {@link safekit.core.diagnostics.status.Condition},
     * followed by a line for each {@link safekit.core.diagnostics.status.Problem}.
     */
    public Map<String, String> conditions() {
        var all = new TreeMap<>(conditions);
        silent.forEach((module, silence) -> all.put(module, outdated(module, silence)));
        return all;
    }

    private void recordCluster(String module, String cluster) {
        Registration before = processes.get(module);
        if (before != null && !before.cluster().equals(cluster)) {
            // The module may have ended meanwhile: then it is not put back.
            processes.computeIfPresent(
                    module, (_, registration) -> new Registration(registration.poller(), cluster));
            onChange.run();
        }
    }

    /** Notes why an automatic start of the module has failed. */
    void startRefused(String module, String reason) {
        if (!reason.equals(refusals.put(module, reason))) {
            onChange.run();
        }
    }

    /** Notes that the module is no longer to be started automatically. */
    void startCancelled(String module) {
        if (refusals.remove(module) != null) {
            onChange.run();
        }
    }

    /** Why the automatic start of the module is refused; null when it is not. */
    public @Nullable String startRefusal(String module) {
        return refusals.get(module);
    }

    /** Whether a process of the module runs. */
    public boolean runs(String module) {
        return processes.containsKey(module);
    }

    /** Whether the process of the module has stopped answering. */
    public boolean hangs(String module) {
        return silent.containsKey(module);
    }

    /** Forgets the process of the module, because it has ended. */
    void unregister(String module) {
        processes.remove(module);
        conditions.remove(module);
        silent.remove(module);
        listener.ended(module);
        onChange.run();
    }

    /** The running modules that cannot be in this cluster, or have not yet said that they can. */
    public Set<String> behind(String cluster) {
        var names = new TreeSet<String>();
        processes.forEach((module, registration) -> {
            if (!registration.cluster().equals(cluster)) {
                names.add(module);
            }
        });
        return names;
    }

    /** Asks the module's process for its condition now, instead of at the next life check. */
    public void askNow(String module) {
        Registration registration = processes.get(module);
        if (registration != null) {
            LockSupport.unpark(registration.poller());
        }
    }

    /** Sends a changed membership to all processes now. */
    public void changed() {
        processes.values().forEach(registration -> LockSupport.unpark(registration.poller()));
    }
}
