package safekit.bench.cost;

import java.nio.file.Path;
import java.util.List;
import safekit.bench.figures.Figure;
import safekit.bench.figures.Report;
import safekit.bench.inside.Inside;
import safekit.lab.product.Node;

/**
 * Measures appends of 4 KiB with fsync in the replicated directory, and by turns in a plain
 * directory of the same disk. The ratio compares times: the speed of the replicated directory, as a
 * part of that of the plain one, is one divided by it.
 */
public final class Writes {
    private Writes() {}

    /**
     * Measures median and p99 in the present state of the node; the names of the figures contain
     * that state.
     */
    public static void measure(Report report, Node node, String state, int count) {
        Path plain = node.host().disk().resolve("plain");
        node.sh("mkdir -p " + plain).orThrow();
        List<List<Double>> times =
                Inside.syncedAppends(node.host(), count, node.replicated(), plain);
        var figure =
                Figure.median("append_fsync_" + state, "us", times.getFirst(), times.getLast());
        report.add(figure.summary());
        report.add(figure.p99().summary());
    }
}
