package safekit.core.ha.mirror;

import safekit.core.base.ModuleState;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.generation.SafetyRule;
import safekit.core.ha.generation.Standing;

/**
 * What the two phases of a node that can take over share: its grant, and the decision to use it.
 *
 * <p>Example with the defaults, a pulse of 0.7 s and a {@code timeout} of 30 s:
 *
 * <pre>
 *  0 s  the primary loses power
 *  2 s  three heartbeats are missing: the secondary claims the role on each pulse (CLAIM)
 * 32 s  no answer for 30 s: the secondary takes over
 * </pre>
 *
 * <p>A primary that receives a claim answers ALIVE, and the secondary withdraws it. The secondary
 * does not wait when it knows that the primary has stopped: when the primary says so at an orderly
 * stop, or when safeadmin there reports that the process has ended.
 */
abstract sealed class SecondaryRole extends PhaseState
        permits SecondaryPhase, AcceptingSwitchoverPhase {
    private boolean grant = true;
    private boolean claiming;

    /** Whether this node has accepted the role from a primary that stops. */
    private boolean offerAccepted;

    /** Begins the role, with the grant. */
    SecondaryRole(Node node) {
        super(node);
    }

    /** Continues the role in another phase. */
    SecondaryRole(SecondaryRole previous, boolean claiming) {
        super(previous.node);
        this.grant = previous.grant;
        this.offerAccepted = previous.offerAccepted;
        this.claiming = claiming;
    }

    @Override
    final ModuleState role() {
        return ModuleState.SECOND;
    }

    @Override
    final boolean hasGrant() {
        return grant;
    }

    final void loseGrant() {
        grant = false;
    }

    @Override
    final boolean isInDoubt() {
        return claiming;
    }

    final boolean isClaiming() {
        return claiming;
    }

    final boolean hasAcceptedOffer() {
        return offerAccepted;
    }

    /** With failover off, both nodes keep what they have, and nobody takes over. */
    final void acceptOfferIfFailoverOn(Heartbeat offer) {
        offerAccepted = node.switches.isFailoverOn();
        node.messenger.reply(
                offer, offerAccepted ? HeartbeatMessageType.ACCEPT : HeartbeatMessageType.KEEP);
    }

    // ---- the primary is silent

    @Override
    void onTick(boolean pulse) {
        if (grant && node.rejected.mayHaveOutlastedPrimary()) {
            loseGrant();
            because("the primary is not understood any more and may have gone on alone");
        }
        if (!grant) {
            leaveAndStartAgain("it no longer has the right to take over");
            return;
        }
        if (node.run().isStopping() || node.policy.leaveAfterScheduledResync()) {
            return;
        }
        // Perhaps only the direction towards this node fails, and the primary does not know.
        if (id() == Phase.SECONDARY
                && obeys(SafetyRule.CUT_OFF_SECONDARY_LEAVES)
                && node.detector.isReplicationNetworkDown()) {
            node.session.reportNetworkDown();
            leaveAndStartAgain(Session.NETWORK_DOWN);
            return;
        }
        node.retry.resetWhenStable();
        node.localCopy.stepWhenDue();
        claimWhileSilent(pulse);
        boolean hasData = generation().consistent() && generation().standing() == Standing.SHARED;
        if (!claiming || !hasData || node.rejected.provePeerAlive()) {
            return;
        }
        if (node.permit.isRequired() && node.switches.isFailoverOn()) {
            takeOverWithPermit();
        } else if (node.detector.isUnreachable() && !node.queries.isReserved()) {
            takeOver(Message.ALONE_NO_HEARTBEAT, "the primary is silent");
        }
    }

    /** The first claim does not wait for a pulse, because the timeout counts from it. */
    private void claimWhileSilent(boolean pulse) {
        boolean first = !claiming && node.detector.isSuspected();
        if (first) {
            claiming = true;
            because("the primary has stopped answering, so a failover is prepared");
            node.queries.startNew();
        }
        if (first || (claiming && pulse)) {
            node.messenger.send(HeartbeatMessageType.CLAIM);
        }
    }

    private void takeOverWithPermit() {
        long limit = node.permit.fencesLast() ? settings().lossNanos() : settings().takeoverNanos();
        if (node.detector.silenceNanos() < limit) {
            return;
        }
        node.permit.request();
        if (node.permit.isGranted()) {
            takeOver(Message.ALONE_NO_HEARTBEAT, "the primary is silent");
        } else if (node.permit.isRefused() || node.permit.isBlocked()) {
            node.permit.setLeftRoleAfterRefusal(node.permit.isRefused());
            leaveAndStartAgain("may not take over");
        }
    }

    /** When this node will claim the role or take over, if the primary stays silent. */
    final long nextDeadline() {
        if (!claiming) {
            return node.detector.lastContact() + settings().suspicionNanos();
        }
        return node.permit.isRequired()
                ? node.detector.lastContact() + settings().takeoverNanos()
                : node.detector.unansweredSince() + timeout();
    }

    /** With failover off, the node only stops and waits. */
    final void takeOver(Message message, String reason) {
        if (node.run().isStopping()) {
            return;
        }
        if (node.switches.isFailoverOn()) {
            node.enter(new TakingOverPhase(node)).begin(message, reason);
        } else {
            restartWithFailoverOff(reason);
        }
    }

    private void restartWithFailoverOff(String reason) {
        log(Message.FAILOVER_OFF.line());
        log(Message.STOPSTART_BY_FAILOVER_OFF.line());
        log(Message.FAILOVER_OFF_STOPSTART.line());
        because("failover is off: " + reason);
        node.run().end(StopMode.STOPSTART);
    }

    // ---- the primary is heard

    @Override
    void onPeerStatus(Heartbeat peer) {
        boolean sameId = node.localCopy.hasSameId(peer);
        boolean sameRun = node.session.isWithSenderOf(peer);
        boolean handsOver = sameRun && offerAccepted && peer.phase() == Phase.STOPPING;
        if (sameId && (node.session.includes(peer) || handsOver)) {
            return;
        }
        if (sameId && grant && !sameRun && peer.receiver()) {
            takeOver(Message.ALONE_NO_HEARTBEAT, "the primary started again as receiver");
        } else if (!node.switches.isFailoverOn() && !peer.serving()) {
            restartWithFailoverOff("the primary left");
        } else {
            leaveAndStartAgain("the primary left the session");
        }
    }

    @Override
    final void onPeerProcessEnded(Heartbeat proxy) {
        if (grant && node.localCopy.hasSameId(proxy)) {
            takeOver(
                    offerAccepted ? Message.ALONE_REMOTE_STOP : Message.ALONE_NO_HEARTBEAT,
                    "the primary's process ended");
        } else {
            leaveAndStartAgain("the primary ended with other data");
        }
    }

    @Override
    void onMessage(Heartbeat message) {
        switch (message.messageType()) {
            case ALIVE -> {
                if (claiming && node.queries.matches(message)) {
                    claiming = false;
                    because("the primary answered: withdraws the claim");
                    node.messenger.send(HeartbeatMessageType.WITHDRAW);
                }
            }
            case DROP -> {
                if (node.session.isSubjectOf(message)) {
                    loseGrant();
                    node.localCopy.markStale();
                    node.messenger.confirmDrop(message);
                    leaveAndStartAgain("the primary dropped this node");
                }
            }
            default -> super.onMessage(message);
        }
    }

    // ---- failures of this node

    /** The primary may have continued alone meanwhile. */
    @Override
    final void onLongPause() {
        if (grant && obeys(SafetyRule.PAUSED_SECONDARY_VOID)) {
            loseGrant();
            offerAccepted = false;
            because("the right to take over is void");
        }
    }

    @Override
    final void onReplicationFailed(String why) {
        startAgainAsFailed(why, replicationFailure(why));
    }
}
