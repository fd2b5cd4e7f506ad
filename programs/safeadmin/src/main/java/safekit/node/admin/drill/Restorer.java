package safekit.node.admin.drill;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import safekit.api.catalog.ControlOperations;
import safekit.core.base.ModuleState;
import safekit.core.ha.drill.Drill;
import safekit.core.ha.drill.DrillRecovery;
import safekit.core.ha.drill.DrillRecovery.Move;
import safekit.core.ha.drill.DrillStep;
import safekit.core.ha.drill.DrillView;
import safekit.linux.concurrent.Deadline;

/** Carries out the moves of {@link DrillRecovery}. Used by one thread. */
final class Restorer {
    /** The time that a command gets to show an effect before it is repeated. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    private final DrillNodes nodes;
    private final List<Move> tried = new ArrayList<>();
    private Deadline nextTry = Deadline.after(Duration.ZERO);
    private long notStartingAt = System.nanoTime();

    Restorer(DrillNodes nodes) {
        this.nodes = nodes;
    }

    /** Keeps track of how long the initial secondary has been starting the application. */
    void observe(DrillView.Status secondary) {
        if (secondary.ready() || secondary.state() != ModuleState.PRIM) {
            notStartingAt = System.nanoTime();
        }
    }

    Move next(Drill drill, DrillView.Status primary, DrillView.Status secondary) {
        observe(secondary);
        long now = System.nanoTime();
        boolean hangs =
                drill.hasReached(DrillStep.SWITCHOVER)
                        && now - notStartingAt
                                > TimeUnit.SECONDS.toNanos(drill.setup().timeoutSeconds());
        Move move = DrillRecovery.next(primary, secondary, hangs, tried);
        return tried.contains(move) && !nextTry.hasPassed() ? Move.WAIT : move;
    }

    void make(Move move, Drill.Setup setup) throws DrillStopped {
        if (move == Move.WAIT || move == Move.DONE || move == Move.GIVE_UP) {
            return;
        }
        tried.add(move);
        nextTry = Deadline.after(PAUSE);
        String node = move.node(setup);
        switch (move) {
            case SWAP -> nodes.command(node, ControlOperations.SWAP, "PRIM Ready");
            case FORCESTOP_SECONDARY ->
                    nodes.command(node, ControlOperations.FORCESTOP, "PRIM Transient");
            case RESTART_PRIMARY -> nodes.command(node, ControlOperations.RESTART, null);
            default -> nodes.command(node, ControlOperations.START, "STOP");
        }
    }
}
