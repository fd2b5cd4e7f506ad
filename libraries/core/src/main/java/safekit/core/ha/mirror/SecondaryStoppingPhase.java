package safekit.core.ha.mirror;

import safekit.core.base.ModuleState;
import safekit.core.ha.generation.SafetyRule;
import safekit.core.ha.mirror.SyncBarrier.Purpose;

/**
 * A secondary stops in order. It syncs what it has received, records that the primary continues
 * without it, and informs the primary (RESIGN), which then need not wait for a timeout.
 */
final class SecondaryStoppingPhase extends PhaseState {
    private boolean grant;
    private boolean offerAccepted;

    /** When RESIGN was first sent; 0 while the disk is being synced. */
    private long resignedAt;

    SecondaryStoppingPhase(SecondaryPhase previous) {
        super(previous.node);
        grant = previous.hasGrant();
        offerAccepted = previous.hasAcceptedOffer();
    }

    @Override
    Phase id() {
        return Phase.SECONDARY_STOPPING;
    }

    @Override
    ModuleState role() {
        return ModuleState.WAIT;
    }

    @Override
    boolean hasGrant() {
        return grant;
    }

    @Override
    void onSynced(Purpose purpose) {
        giveUpGrant();
        resignedAt = now();
        node.messenger.send(HeartbeatMessageType.RESIGN);
    }

    @Override
    void onSyncFailed(Purpose purpose, String why) {
        node.localCopy.markPossiblyIncomplete();
        onSynced(purpose);
    }

    private void giveUpGrant() {
        node.localCopy.markStale();
        grant = false;
    }

    @Override
    void onTick(boolean pulse) {
        if (resignedAt == 0) {
            return;
        }
        if (pulse) {
            node.messenger.send(HeartbeatMessageType.RESIGN);
        }
        long session = node.session.id();
        boolean released = node.detector.peerIs(p -> p.fromProxy() || p.session() != session);
        if (released || since(resignedAt) >= timeout() / 2) {
            node.run().end();
        }
    }

    @Override
    void onMessage(Heartbeat message) {
        if (message.messageType() == HeartbeatMessageType.DROP) {
            giveUpGrant();
            node.messenger.confirmDrop(message);
        } else {
            super.onMessage(message);
        }
    }

    @Override
    void onLongPause() {
        if (grant && obeys(SafetyRule.PAUSED_SECONDARY_VOID)) {
            grant = false;
            offerAccepted = false;
            because("the right to take over is void");
        }
    }

    @Override
    void onReplicationFailed(String why) {
        node.localCopy.markPossiblyIncomplete();
    }

    @Override
    void onDiskHangs(Event.DiskProbeStarted probe) {
        if (!offerAccepted) {
            startAgainIfDiskTimedOut(probe);
        }
    }
}
