package safekit.node.module.report;

import java.util.concurrent.TimeUnit;
import safekit.core.metrics.ModuleMetrics;
import safekit.core.mirror.MirrorState;
import safekit.core.mirror.Phase;

/**
 * Counts the failovers to this node, and measures the last one from the last contact with the old
 * primary until the start scripts have ended. It only observes the state machine. Not thread-safe.
 */
public final class FailoverFigures {
    private static final String BY = "heart";
    private static final String UNKNOWN = "-";

    private final ResourceBoard board;
    private long count;
    private long lastContactNanos;

    /** Whether this node has decided to take over; a witness can still prevent that. */
    private boolean takingOver;

    /** Whether this node has taken over and its application is not ready yet. */
    private boolean starting;

    public FailoverFigures(ResourceBoard board) {
        this.board = board;
        board.set(ModuleMetrics.FAILOVERS, "0", BY);
        board.set(ModuleMetrics.FAILOVER_DURATION, UNKNOWN, BY);
    }

    /** Called after each step of the state machine. */
    public void observe(Phase before, MirrorState state, long nowNanos) {
        Phase phase = state.phase();
        // Without replicated directories, a secondary can become ALONE in a single step.
        boolean begins =
                phase == Phase.TAKING
                        ? before != Phase.TAKING
                        : phase == Phase.ALONE && before == Phase.SECONDARY;
        if (begins) {
            takingOver = true;
            lastContactNanos = nowNanos - state.peerSilenceNanos();
        }
        if (takingOver && phase == Phase.ALONE) {
            starting = true;
            count++;
            board.set(ModuleMetrics.FAILOVER_DURATION, UNKNOWN, BY);
            board.set(ModuleMetrics.FAILOVERS, Long.toString(count), BY);
        }
        takingOver &= phase == Phase.TAKING;
        starting &= phase.serving();
        if (starting && state.shown().isReady()) {
            starting = false;
            long millis = TimeUnit.NANOSECONDS.toMillis(nowNanos - lastContactNanos);
            board.set(ModuleMetrics.FAILOVER_DURATION, Long.toString(millis), BY);
        }
    }
}
