package safekit.node.module.report;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import safekit.replication.settings.Figures;

/**
 * Shows every 3 seconds how fast the replication stream was: bandwidths in KB/s, and in {@code
 * rfs.rep_latency} how many microseconds a change waited for the secondary (median/99th
 * percentile). Not thread-safe.
 */
public final class StreamFigures {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final String BY = "nfsbox";

    private final ResourceBoard board;
    private final Supplier<Optional<Figures>> figures;
    private boolean shown;
    private long shownAt;

    /**
     * @param figures gives the figures since the last call; none without replication
     */
    public StreamFigures(ResourceBoard board, Supplier<Optional<Figures>> figures) {
        this.board = board;
        this.figures = figures;
    }

    /** Updates the resources when 3 seconds have passed. */
    public void show(long nowNanos) {
        if (shown && nowNanos - shownAt < INTERVAL_NANOS) {
            return;
        }
        shown = true;
        shownAt = nowNanos;
        figures.get().ifPresent(this::show);
    }

    private void show(Figures now) {
        set("rfs.rep_bandwidth", now.replication());
        set("rfs.rei_bandwidth", now.reintegration());
        set("rfs.netout_bandwidth", now.out());
        set("rfs.netin_bandwidth", now.in());
        board.set("rfs.rep_latency", now.median() + "/" + now.slow(), BY);
    }

    private void set(String name, long kilobytesPerSecond) {
        board.set(name, Long.toString(kilobytesPerSecond), BY);
    }
}
