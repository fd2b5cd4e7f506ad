package safekit.core.ha.mirror;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.PairRole;
import safekit.core.ha.generation.PolicyTransitions;

/**
 * One run of the module, from a start to the end of the next stop, and the ways to end it. A node
 * that must change its role outside a failover or switchover ends its run and starts a new one.
 */
final class Run extends Component {
    private static final String DEGRADED = "rfs.degraded";

    /** How far a switchover has got on the primary. It outlives the loss of the secondary. */
    enum Switchover {
        NONE,
        STOPPING_APPLICATION,
        /** The mount and the addresses are gone too. They come back if the node ends up alone. */
        APPLICATION_STOPPED
    }

    /** Null until the run begins to stop. */
    private @Nullable StopMode stopMode;

    private @Nullable ModuleState roleAtStop;
    private Switchover switchover = Switchover.NONE;
    private boolean degraded;
    private boolean policyConflict;
    private boolean scheduledResyncEnded;

    /** Whether the stop is a {@code swap nosync}. */
    private boolean withoutResync;

    Run(Node node) {
        super(node);
    }

    Switchover switchover() {
        return switchover;
    }

    void setSwitchover(Switchover stage) {
        switchover = stage;
    }

    /** Whether replication has failed on this node, which runs the application without it. */
    boolean isDegraded() {
        return degraded;
    }

    void degrade() {
        if (!degraded) {
            // If the disk refuses this too, the process exits while the secondary can take over.
            persist(generation().logInvalid());
            degraded = true;
            log(Message.REPLICATION_DEGRADED.line());
            reportDegraded();
        }
    }

    void reportDegraded() {
        setResource(DEGRADED, upOrDown(degraded), "nfsadmin");
    }

    /** Whether the resync policies of the two nodes do not fit together. */
    boolean hasPolicyConflict() {
        return policyConflict;
    }

    void notePolicyConflict() {
        policyConflict = true;
    }

    boolean hasScheduledResyncEnded() {
        return scheduledResyncEnded;
    }

    void onResynced() {
        scheduledResyncEnded = settings().scheduled();
    }

    // ---- an orderly stop

    boolean isStopping() {
        return stopMode != null;
    }

    /** Whether the run is stopping, and a new one will follow. */
    boolean restarts() {
        return isStopping() && stopMode != StopMode.STOP;
    }

    /** Begins an orderly stop. A stop that is under way can only lose its restart. */
    void stop(StopMode mode) {
        if (!isStopping()) {
            stopMode = mode;
            node.phase().onStop();
        } else if (mode == StopMode.STOP) {
            stopMode = mode;
        }
    }

    /**
     * {@code swap nosync}: after the switchover, this node waits for the command {@code second}.
     */
    void stopWithoutResync() {
        withoutResync = true;
        stop(StopMode.WAIT);
    }

    /** Queues the stop scripts. The node keeps its role until they have ended. */
    void stopApplication() {
        roleAtStop = node.phase().role();
        node.tasks.keepOnlyScripts();
        node.scripts.stopApplication(stopMode().action());
    }

    /** What a primary stores when it hands its role over. */
    GenerationRecord afterSwitchover() {
        GenerationRecord stale = generation().stale();
        return withoutResync ? PolicyTransitions.held(stale) : stale;
    }

    // ---- an active node that must not continue

    /** Stops acknowledging writes at once, and starts again. */
    void stepDown(String why) {
        because(why);
        emit(new Effect.Acknowledge(Effect.AckRule.NOTHING));
        node.tasks.dropAddressesNow();
        end(StopMode.STOPSTART);
    }

    /** Steps down for a peer that may have newer data, and records that first. */
    void stepDownAsStale(String why) {
        because("yields: " + why);
        emit(new Effect.Acknowledge(Effect.AckRule.NOTHING));
        node.localCopy.markStale();
        node.tasks.dropAddressesNow();
        end(StopMode.STOPSTART);
    }

    // ---- the end of the run

    /** Ends the run without an orderly stop. If one is under way, it keeps its own mode. */
    void end(StopMode mode) {
        stopMode = stopMode == null ? mode : stopMode;
        end();
    }

    /**
     * Leaves the session and queues the last scripts of the stop that is under way. Every decision
     * about the data must have been stored.
     */
    StoppingPhase end() {
        ModuleState role = node.phase().role();
        if (roleAtStop == null) {
            roleAtStop = node.isIn(Phase.RESYNCING) ? ModuleState.WAIT : role;
        }
        node.cancelDecision();
        node.session.end();
        node.splitBrain.storeUse();
        StoppingPhase stopping = node.enter(new StoppingPhase(node, role));
        stopping.begin(stopMode().action());
        return stopping;
    }

    /** Called when all scripts have ended and the disk is synced. */
    void finish() {
        node.obstacles.clear();
        PairRole lastRole =
                switch (roleAtStop) {
                    case PRIM, ALONE -> PairRole.PRIM;
                    case SECOND -> PairRole.SECOND;
                    case null, default -> PairRole.NONE;
                };
        persist(generation().stopped(lastRole, node.localCopy.bootHolds()));
        node.enter(new StoppedPhase(node));
        switch (stopMode()) {
            case STOP -> {
                because("stopped");
                emit(new Effect.Exit(false));
            }
            case STOPSTART -> {
                node.status.report();
                node.startAgain();
            }
            case WAIT -> node.startAgain();
        }
    }

    /** {@code forcestop}: exits at once. safeadmin and the peer act as after a crash. */
    void abort() {
        emit(new Effect.Acknowledge(Effect.AckRule.NOTHING));
        node.tasks.abort();
        node.session.end();
        node.enter(new StoppedPhase(node));
        emit(new Effect.Exit(true));
    }

    private StopMode stopMode() {
        return Objects.requireNonNull(stopMode, "the run is not stopping");
    }
}
