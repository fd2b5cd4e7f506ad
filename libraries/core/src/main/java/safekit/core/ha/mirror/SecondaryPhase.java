package safekit.core.ha.mirror;

import safekit.core.diagnostics.message.Message;
import safekit.core.ha.generation.PairRole;
import safekit.core.ha.generation.SafetyRule;
import safekit.core.ha.mirror.SyncBarrier.Purpose;

/**
 * The node has every acknowledged write and stands by. It stays in this phase while a stop runs its
 * stop scripts.
 */
final class SecondaryPhase extends SecondaryRole {
    SecondaryPhase(Node node) {
        super(node);
    }

    /** After a switchover that the primary has called off. */
    SecondaryPhase(AcceptingSwitchoverPhase previous) {
        super(previous, previous.isClaiming());
    }

    @Override
    Phase id() {
        return Phase.SECONDARY;
    }

    /** Step (3) of a resync: this node may take over from now on. */
    void beginAfterResync() {
        persist(generation().pairedAsSecondary());
        node.retry.onReceived();
        node.session.onPaired();
        node.detector.restartTimeout();
        node.run().onResynced();
        because("may take over");
        log(Message.UPTODATE.line());
        node.scripts.hook("_rfs_postsync");
        node.tasks.add(Task.Milestone.READY);
    }

    /** The peer becomes primary when it receives this status, so the new role is stored first. */
    void beginAfterSwitchover() {
        persist(generation().swapped(PairRole.SECOND, node.localCopy.currentBoot(PairRole.SECOND)));
        emit(new Effect.Follow(node.session.id()));
        node.run().setSwitchover(Run.Switchover.NONE);
        node.detector.restartTimeout();
        because("swap: the peer takes the role");
        node.messenger.sendStatus();
        node.scripts.finishSwitchover();
    }

    @Override
    void onMessage(Heartbeat message) {
        if (!hasGrant() || !node.session.isSubjectOf(message) || node.run().isStopping()) {
            super.onMessage(message);
            return;
        }
        switch (message.messageType()) {
            case OFFER -> onOffer(message);
            case STOPPED -> {
                if (hasAcceptedOffer() && obeys(SafetyRule.STOPPED_PRIMARY_IS_REPLACED)) {
                    takeOver(Message.ALONE_REMOTE_STOP, "remote stop");
                }
            }
            case SWAP_OFFER -> {
                because("accepts the swap");
                node.enter(new AcceptingSwitchoverPhase(this, message.nonce())).onMessage(message);
            }
            default -> super.onMessage(message);
        }
    }

    private void onOffer(Heartbeat offer) {
        if (!node.disk.hangs() || hasAcceptedOffer()) {
            acceptOfferIfFailoverOn(offer);
        } else if (node.disk.waitNanos() >= timeout()) {
            // This node could not take over. After a refusal the primary can be started again.
            refuseOffer(offer);
            if (node.permit.isRequired()) {
                loseGrant(); // After the refusal, the primary may start alone without a permit.
            }
        }
    }

    @Override
    void onDiskHangs(Event.DiskProbeStarted probe) {
        if (!hasAcceptedOffer()) {
            startAgainIfDiskTimedOut(probe);
        }
    }

    @Override
    void onStop() {
        node.run().stopApplication();
    }

    @Override
    void onMilestone(Task.Milestone milestone) {
        if (milestone == Task.Milestone.APPLICATION_STOPPED && node.run().isStopping()) {
            node.enter(new SecondaryStoppingPhase(this));
            node.barrier.syncFor(Purpose.RESIGN);
        }
    }
}
