package safekit.core.ha.mirror;

import safekit.core.base.ModuleState;

/**
 * The primary's side of a switchover, after its application has stopped. It drains its writes,
 * makes a checkpoint, and offers its role (SWAP_OFFER). When the secondary accepts (SWAP_ACCEPT),
 * this node records that it is the secondary now, and reports that. Only then does the peer become
 * primary.
 *
 * <p>If the secondary stops answering, it may or may not have accepted. This node therefore treats
 * it like any lost secondary, and starts the application again only once it is ALONE.
 */
final class SwitchingOverPhase extends PrimaryRole {
    /** After so many timeouts without an answer, a secondary that is still heard is dropped. */
    private static final int MAX_TIMEOUTS = 3;

    private Drain drain;

    /** The token of the checkpoint that follows the drain; 0 unless it is running. */
    private long checkpoint;

    private boolean checkpointed;

    SwitchingOverPhase(PrimaryPhase previous, Drain drain) {
        super(previous);
        this.drain = drain;
    }

    @Override
    Phase id() {
        return Phase.SWITCHING_OVER;
    }

    @Override
    ModuleState role() {
        return ModuleState.PRIM;
    }

    @Override
    void onDrained(long token) {
        if (token == drain.token()) {
            drain = drain.afterDrain();
            checkpoint = generation().logs().next();
            emit(new Effect.Checkpoint(checkpoint));
        }
    }

    @Override
    void onCheckpointed(long token) {
        if (token == checkpoint) {
            checkpoint = 0;
            checkpointed = true;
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

    /** Whether every write is on both disks, and the addresses and the mount are gone. */
    private boolean isReady() {
        return checkpointed && drain.unmounted();
    }

    private void offerWhenReady() {
        if (isReady() && !wasPaused()) {
            node.queries.startNew(); // The timeout for the secondary counts from the offer.
            node.messenger.send(HeartbeatMessageType.SWAP_OFFER);
        }
    }

    @Override
    void onTick(boolean pulse) {
        if (obtainPermitOrStepDown()) {
            return;
        }
        if (wasPaused() || isClaimed()) {
            handlePauseClaimOrSilence(pulse);
            return;
        }
        long waited = since(drain.startedAt());
        if (!isReady()) {
            if (waited > timeout()) {
                onDrainTimedOut();
            }
            return;
        }
        if (pulse) {
            node.messenger.send(HeartbeatMessageType.SWAP_OFFER);
        }
        if (waited > MAX_TIMEOUTS * timeout() && !node.isDeciding()) {
            giveUp("the swap was not answered");
        } else {
            continueAloneIfUnreachable();
        }
    }

    /** If this node's own disk hangs, the secondary has the only usable copy and must stay. */
    private void onDrainTimedOut() {
        if (node.disk.hangs() && isSecondaryHealthy()) {
            failOverFromHangingDisk();
        } else {
            giveUp("the secondary did not confirm");
        }
    }

    @Override
    void onMessage(Heartbeat message) {
        if (message.messageType() != HeartbeatMessageType.SWAP_ACCEPT) {
            super.onMessage(message);
        } else if (isReady()
                && node.queries.matches(message)
                && !node.isDeciding()
                && !wasPaused()) {
            node.enter(new SecondaryPhase(node)).beginAfterSwitchover();
        }
    }

    // ---- the switchover fails

    @Override
    void onPeerStatus(Heartbeat peer) {
        if (peer.serving() && !node.localCopy.hasSameId(peer)) {
            node.run().stepDownAsStale("the peer serves during the swap");
        } else if (!node.session.isWithSenderOf(peer)) {
            giveUp("the secondary started again");
        }
    }

    @Override
    void onStreamDown(String why) {
        giveUp("the stream ended: " + why);
    }

    @Override
    void onDrainFailed(long token, String why) {
        if (token == drain.token()) {
            giveUp(why);
        }
    }

    @Override
    void onReplicationFailed(String why) {
        node.run().degrade();
        giveUp(replicationFailure(why));
    }

    @Override
    void onDiskHangs(Event.DiskProbeStarted probe) {
        if (!drain.isComplete()) {
            failOverIfDiskTimedOut(probe, true);
        }
    }

    /** The stop may be for good, so this node offers its role as any stopping primary does. */
    @Override
    void onStop() {
        node.enter(new PrimaryPhase(this)).onStop();
    }

    private void giveUp(String why) {
        because("swap given up");
        node.enter(new PrimaryPhase(this)).beginDrop(why);
    }
}
