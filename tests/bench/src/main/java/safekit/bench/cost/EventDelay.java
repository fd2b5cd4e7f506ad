package safekit.bench.cost;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import safekit.bench.figures.Figure;
import safekit.bench.figures.Report;
import safekit.lab.product.EventStream;
import safekit.lab.product.Pair;

/**
 * Measures the time from a change in the module process of one node until {@code safekit events}
 * has printed it on the other node. The baseline is the same event on the node of the change. The
 * hosts share one clock.
 */
public final class EventDelay {
    private static final String RESOURCE = "custom.bench";
    private static final double NANOS_PER_MILLI = 1e6;

    private EventDelay() {}

    public static void measure(Report report, Pair pair, int count) {
        var local = new ArrayList<Double>();
        var remote = new ArrayList<Double>();
        try (var here = new EventStream(pair.node1());
                var there = new EventStream(pair.node2())) {
            here.await("type=SYNCED");
            there.await("type=NODE", "node=" + pair.node1().name(), "state=CONNECTED");
            for (int value = 0; value < count; value++) {
                pair.node1().order("set", "-r", RESOURCE, "-v", "" + value);
                local.add(delay(here, value));
                remote.add(delay(there, value));
            }
        }
        Figure figure = Figure.median("event_between_nodes", "ms", remote, local);
        report.add(figure);
        report.view(figure.at("_max", 100));
    }

    private static double delay(EventStream stream, int value) {
        EventStream.Line line = stream.await("resource=" + RESOURCE, "value=" + value);
        Instant changed = Instant.parse(line.get("time"));
        return Duration.between(changed, line.arrived()).toNanos() / NANOS_PER_MILLI;
    }
}
