package safekit.core.ha.mirror;

import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;

/**
 * Predicts a takeover, so that the module process can prepare for it and decide on time. Nothing
 * here permits a takeover: a wrong forecast only wastes the preparation.
 */
public final class TakeoverForecast {
    /** How long before the timeout expires a failover counts as imminent. */
    private static final long LEAD_NANOS = 1_000_000_000L;

    private static final DisplayState PRIM_READY =
            new DisplayState(ModuleState.PRIM, Substate.Ready);

    private TakeoverForecast() {}

    /**
     * When the next wait on the way to a failover expires, in nanoseconds of CLOCK_BOOTTIME, or
     * {@link Long#MAX_VALUE} if there is none. An {@link Event.Tick} at that time saves waiting for
     * the next regular one.
     */
    public static long nextDeadline(MirrorState state) {
        long left = nanosLeft(state.node());
        return left > 0 ? state.node().clock.bootTime() + left : Long.MAX_VALUE;
    }

    /** Whether the step between these two states is a sign that this node will soon take over. */
    public static boolean isImminent(MirrorState previous, MirrorState next) {
        Node before = previous.node();
        Node after = next.node();
        if (after.isIn(Phase.TAKING_OVER) || after.isIn(Phase.ACCEPTING_SWITCHOVER)) {
            return previous.phase() != next.phase();
        }
        boolean primaryStops = hasReadyPrimary(before) && !hasReadyPrimary(after);
        boolean streamEnded = before.session.isStreamUp() && !after.session.isStreamUp();
        boolean expires = !expiresSoon(before) && expiresSoon(after);
        return after.phase().isStandby() && (primaryStops || streamEnded || expires);
    }

    /**
     * Sends a heartbeat as soon as the primary begins to stop its application, so that the
     * secondary can prepare while the stop scripts run.
     */
    static void notifySecondary(Node before, Node after) {
        boolean stops =
                after.run().switchover() == Run.Switchover.STOPPING_APPLICATION
                        || after.run().isStopping();
        if (stops
                && after.isIn(Phase.PRIMARY)
                && before.status.localState().equals(PRIM_READY)
                && !after.status.localState().equals(PRIM_READY)) {
            after.messenger.sendStatus();
        }
    }

    private static boolean hasReadyPrimary(Node node) {
        return node.detector.peerIs(peer -> peer.state().equals(PRIM_READY));
    }

    private static boolean expiresSoon(Node node) {
        return node.phase() instanceof SecondaryRole secondary
                && secondary.isClaiming()
                && nanosLeft(node) <= LEAD_NANOS;
    }

    /** The running time until the current wait expires; zero or less if there is none. */
    private static long nanosLeft(Node node) {
        long now = node.clock.runningNanos();
        return switch (node.phase()) {
            case SecondaryRole secondary -> secondary.nextDeadline() - now;
            case TakingOverPhase _ -> node.witness.lastQueryEndsAt() - now;
            default -> 0;
        };
    }

    /**
     * Why this node may not keep its files frozen for a backup; empty if it may. A switchover needs
     * the directories, so it aborts the backup.
     */
    public static String backupObstacle(MirrorState state) {
        Node node = state.node();
        if (!node.phase().isStandby() || node.run().isStopping()) {
            return "this node has left its role as secondary";
        }
        boolean handsOver =
                node.detector.peerIs(peer ->
                        peer.phase() == Phase.SWITCHING_OVER
                                || peer.phase() == Phase.PRIMARY_STOPPING);
        return handsOver ? "the primary is handing over its role" : "";
    }
}
