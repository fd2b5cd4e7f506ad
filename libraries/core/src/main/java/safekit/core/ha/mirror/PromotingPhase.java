package safekit.core.ha.mirror;

import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.mirror.SyncBarrier.Purpose;
import safekit.core.ha.protection.Trust;

/**
 * A starting node has decided to become primary. It tests the witness if the decision relies on
 * silence, and syncs its disk. Until then, a sign of the peer can cancel an automatic decision.
 */
final class PromotingPhase extends StartupPhase {
    private final boolean byCommand;
    private final boolean reliesOnSilence;

    PromotingPhase(StartAttempt attempt, boolean byCommand) {
        super(attempt);
        this.byCommand = byCommand;
        this.reliesOnSilence = node.detector.isSilent();
    }

    @Override
    Phase id() {
        return Phase.PROMOTING;
    }

    /** Whether an administrator has decided, by {@code prim}, {@code primforce} or {@code keep}. */
    boolean isByCommand() {
        return byCommand;
    }

    private boolean isCancelledByAnySign() {
        return !byCommand && reliesOnSilence;
    }

    void begin(String reason) {
        because(reason);
        if (node.witness.isConfigured() && isCancelledByAnySign()) {
            node.witness.test();
        } else {
            node.barrier.syncFor(Purpose.PROMOTE);
        }
    }

    @Override
    void onWitnessResult(boolean reached) {
        node.witness.setReachable(reached);
        if (reached) {
            node.witness.queryPeerOnceMore();
        } else {
            cancel("the witness does not answer");
        }
    }

    @Override
    void onTick(boolean pulse) {
        if (node.witness.takeLastQueryTimeout()) {
            node.barrier.syncFor(Purpose.PROMOTE);
        }
    }

    @Override
    void onSynced(Purpose purpose) {
        GenerationRecord next = nextGeneration();
        Heartbeat peer = node.detector.peer();
        if (attempt().isForced()) {
            node.arbiter.trustDisk(Trust.OVERRIDES);
        } else if (!reliesOnSilence && peer != null) {
            boolean restored = GenerationComparison.wasReverted(generation(), peer.generation());
            node.arbiter.trustDisk(restored ? Trust.OVERRIDES : Trust.MET_PEER);
        }
        node.obstacles.clear();
        boolean overrules =
                attempt().is(Command.keep) || (byCommand && peer != null && hasChosenAgainst(peer));
        node.enter(new AlonePhase(node))
                .begin(
                        peer != null && overrules ? next.overruling(peer.generation()) : next,
                        "serves alone");
    }

    /**
     * {@code prim} settles a split brain, but gives up no unrelated data, and none that it cannot
     * see.
     */
    private boolean hasChosenAgainst(Heartbeat peer) {
        return !reliesOnSilence
                && switch (node.localCopy.compareWith(peer).relation()) {
                    case DIVERGED, DIVERGED_FAR, PEER_AHEAD, FAR -> true;
                    default -> false;
                };
    }

    private GenerationRecord nextGeneration() {
        GenerationRecord own = generation();
        // Without data, an interrupted join leaves nothing inconsistent. If the mark stayed, this
        // node would not take over after a switchover.
        boolean markedInVain = !settings().replicated() && !own.consistent();
        boolean keepsMixture = attempt().is(Command.keep) && !own.consistent();
        if (attempt().is(Command.primforce) || keepsMixture || markedInVain) {
            return own.forced(node.ids.nextRandom());
        }
        if (own.id() == 0) {
            return own.first(node.ids.nextRandom());
        }
        if (own.mayKeepId() && !attempt().is(Command.keep)) {
            return own;
        }
        return byCommand && settings().replicated()
                ? own.withNewIdByPrim(node.ids.nextRandom())
                : node.localCopy.withNewId();
    }

    // ---- cancelling the decision

    @Override
    void onSyncFailed(Purpose purpose, String why) {
        node.localCopy.markPossiblyIncomplete();
        node.obstacles.onDiskFailure(why);
        cancel(why);
    }

    @Override
    void onPeerStatus(Heartbeat peer) {
        if (isCancelledByAnySign() || (!byCommand && peer.serving())) {
            cancel("the peer is heard: " + peer.phase().label());
        }
    }

    @Override
    void onPeerProcessEnded(Heartbeat proxy) {
        if (isCancelledByAnySign()) {
            cancel("safeadmin of the peer is heard");
        }
    }

    @Override
    void onPeerRejected() {
        if (isCancelledByAnySign()) {
            cancel("the peer is heard, although it is not understood");
        }
    }

    @Override
    void onLongPause() {
        if (!byCommand) {
            cancel("the decision is older than the pause");
        }
    }

    private void cancel(String why) {
        node.cancelDecision();
        because(why);
        node.enter(new WaitingPhase(attempt()));
        node.queries.startNew();
    }
}
