package safekit.bench.cost;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import safekit.bench.figures.Figure;
import safekit.bench.figures.Report;
import safekit.lab.product.Node;
import safekit.lab.product.Pair;

/** Measures how much processor time the processes of a pair use while nothing happens. */
public final class Idleness {
    private static final Duration WATCHED = Duration.ofSeconds(4);
    private static final double MILLIS = 1e6;

    private Idleness() {}

    /**
     * Measures safeadmin and the module's process on both nodes, in milliseconds per second, after
     * the pair was left alone for the time {@code warm}.
     */
    public static void measure(Report report, Pair pair, Duration warm, int count) {
        rest(warm);
        var admin = new ArrayList<Double>();
        var module = new ArrayList<Double>();
        for (int i = 0; i < count; i++) {
            List<Double> before = used(pair);
            rest(WATCHED);
            List<Double> after = used(pair);
            for (int process = 0; process < after.size(); process++) {
                double each = (after.get(process) - before.get(process)) / WATCHED.toSeconds();
                (process % 2 == 0 ? admin : module).add(each);
            }
        }
        report.add(Figure.median("admin_idle_cpu", "ms/s", admin, List.of()));
        report.add(Figure.median("module_idle_cpu", "ms/s", module, List.of()));
    }

    private static void rest(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        while (System.nanoTime() < end) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }

    /**
     * The milliseconds used until now: by safeadmin and the module of one node, then of the other.
     */
    private static List<Double> used(Pair pair) {
        return pair.nodes().stream()
                .flatMap(node ->
                        List.of(used(node, node.daemonProcess()), used(node, node.moduleProcess()))
                                .stream())
                .toList();
    }

    private static double used(Node node, long process) {
        String line = "cat /proc/" + process + "/task/*/schedstat";
        return node.sh(line)
                        .orThrow()
                        .out()
                        .lines()
                        .mapToLong(each -> Long.parseLong(each.split(" ", 2)[0]))
                        .sum()
                / MILLIS;
    }
}
