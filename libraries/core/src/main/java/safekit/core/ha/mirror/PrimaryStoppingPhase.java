package safekit.core.ha.mirror;

import safekit.core.base.ModuleState;
import safekit.core.ha.generation.SafetyRule;
import safekit.core.ha.mirror.SyncBarrier.Purpose;

/**
 * A primary whose application has stopped hands its role over without a loss. It drains its writes
 * and offers the role (OFFER). When the secondary accepts (ACCEPT), this node records that the peer
 * will have newer data, and sends STOPPED. Only then does the secondary take over.
 */
final class PrimaryStoppingPhase extends PrimaryRole {
    private Drain drain;

    PrimaryStoppingPhase(PrimaryPhase previous, Drain drain) {
        super(previous);
        this.drain = drain;
    }

    @Override
    Phase id() {
        return Phase.PRIMARY_STOPPING;
    }

    @Override
    ModuleState role() {
        return ModuleState.WAIT;
    }

    @Override
    void onDrained(long token) {
        if (token == drain.token()) {
            drain = drain.afterDrain();
            offerWhenReady();
        }
    }

    @Override
    void onMilestone(Task.Milestone milestone) {
        if (milestone == Task.Milestone.UNMOUNTED) {
            drain = drain.afterUnmount();
            offerWhenReady();
        }
    }

    private boolean mayOffer() {
        return drain.isComplete() && !wasPaused();
    }

    private void offerWhenReady() {
        if (mayOffer() && !node.barrier.isPending()) {
            node.queries.startNew();
            because("stopped the application, offers its role");
            node.messenger.send(HeartbeatMessageType.OFFER);
        }
    }

    @Override
    void onTick(boolean pulse) {
        if (wasPaused()) {
            if (queryAfterPause(pulse)) {
                endAsStale("the peer may have gone on during a pause");
            }
        } else if (!drain.isComplete()) {
            if (since(drain.startedAt()) >= timeout()) {
                endAsStale("the secondary did not confirm");
            }
        } else {
            if (pulse) {
                node.messenger.send(HeartbeatMessageType.OFFER);
            }
            if (node.queries.hasTimedOut()) {
                endAsStale("the offer was not answered");
            }
        }
    }

    @Override
    void onMessage(Heartbeat message) {
        if (!mayOffer() || !node.queries.matches(message)) {
            super.onMessage(message);
            return;
        }
        switch (message.messageType()) {
            case ACCEPT -> completeSwitchover();
            case REFUSE -> {
                if (isAhead(message.generation())) {
                    endAsStale("the peer refuses the role, but has taken over meanwhile");
                    return;
                }
                // This node keeps the newest data, and may later start alone with it.
                because("the secondary refuses the role");
                boolean renews = obeys(SafetyRule.REFUSED_OFFER_RENEWS_ID);
                persist(generation().withNewId(renews ? node.ids.nextRandom() : generation().id()));
                node.run().end();
            }
            case KEEP -> {
                because("failover is off on the secondary");
                node.run().end();
            }
            default -> super.onMessage(message);
        }
    }

    private void completeSwitchover() {
        because("the secondary accepts the role");
        persist(node.run().afterSwitchover());
        node.messenger.send(HeartbeatMessageType.STOPPED);
        long session = node.session.id();
        node.run().end().repeatStopped(session);
    }

    private void endAsStale(String why) {
        because(why);
        emit(new Effect.Acknowledge(Effect.AckRule.NOTHING));
        node.localCopy.markStale();
        node.run().end();
    }

    @Override
    void onPeerStatus(Heartbeat peer) {
        if (peer.serving() && !node.localCopy.hasSameId(peer)) {
            node.run().stepDownAsStale("the peer serves while this node stops");
        }
    }

    @Override
    void onDrainFailed(long token, String why) {
        if (token == drain.token()) {
            stepDownAsIncomplete(why);
        }
    }

    @Override
    void onDiskFailed(String why) {
        replicationFailed(why); // The drain reports what has not reached the disk.
    }

    @Override
    void onDiskHangs(Event.DiskProbeStarted probe) {
        if (!drain.isComplete()) {
            failOverIfDiskTimedOut(probe, false);
        }
    }

    // ---- this node no longer continues alone

    @Override
    void onSynced(Purpose purpose) {}

    @Override
    void onWitnessResult(boolean reached) {}

    @Override
    void onPeerProcessEnded(Heartbeat proxy) {}
}
