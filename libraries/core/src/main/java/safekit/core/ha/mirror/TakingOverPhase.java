package safekit.core.ha.mirror;

import safekit.core.base.ModuleState;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.SafetyRule;
import safekit.core.ha.mirror.SyncBarrier.Purpose;

/**
 * The secondary has decided to take over. It tests the witness if the decision relies on silence
 * alone, ends the session, and applies and syncs all that it has received. Until then, an active
 * peer or a pause cancels the takeover.
 */
final class TakingOverPhase extends PhaseState {
    private final boolean reliesOnSilence;

    TakingOverPhase(Node node) {
        super(node);
        reliesOnSilence = node.detector.isSilent();
    }

    @Override
    Phase id() {
        return Phase.TAKING_OVER;
    }

    @Override
    ModuleState role() {
        return ModuleState.SECOND;
    }

    void begin(Message cause, String reason) {
        because("takes over: " + reason);
        if (reliesOnSilence && node.witness.isConfigured() && !node.permit.isRequired()) {
            node.witness.test();
        } else {
            leaveSession(cause);
        }
    }

    @Override
    void onWitnessResult(boolean reached) {
        if (reached) {
            node.witness.queryPeerOnceMore();
        } else {
            // This node may be the one that is cut off.
            node.localCopy.markStale();
            node.witness.markOutvoted();
            leaveAndStartAgain("the primary is silent and so is the witness");
        }
    }

    @Override
    void onTick(boolean pulse) {
        if (node.witness.takeLastQueryTimeout()) {
            leaveSession(Message.ALONE_NO_HEARTBEAT);
        }
    }

    /** From here on the old primary gets no confirmation, so none of its paired writes returns. */
    void leaveSession(Message cause) {
        log(cause.line());
        node.session.end();
        node.barrier.syncFor(Purpose.TAKE_OVER);
    }

    @Override
    void onSynced(Purpose purpose) {
        GenerationRecord next = generation().takenOver(node.ids.nextRandom());
        // Without replicated data, only the last role says where the application was.
        if (!settings().replicated() || !obeys(SafetyRule.FORMER_PRIMARY_STAYS)) {
            next = next.asLastPrimary();
        }
        node.enter(new AlonePhase(node)).begin(next, "took over");
    }

    // ---- cancelling the takeover

    @Override
    void onPeerStatus(Heartbeat peer) {
        if (peer.serving()) {
            leaveAndStartAgain("the peer serves: not taking over");
        }
    }

    @Override
    void onPeerRejected() {
        if (reliesOnSilence) {
            leaveAndStartAgain("the primary is heard, although it is not understood");
        }
    }

    @Override
    void onLongPause() {
        leaveAndStartAgain("the decision is older than the pause");
    }

    @Override
    void onSyncFailed(Purpose purpose, String why) {
        startAgainAsFailed(why, why);
    }

    @Override
    void onReplicationFailed(String why) {
        startAgainAsFailed(why, replicationFailure(why));
    }
}
