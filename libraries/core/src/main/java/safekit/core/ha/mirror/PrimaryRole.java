package safekit.core.ha.mirror;

import safekit.core.diagnostics.message.Message;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.generation.GenerationComparison.Source;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.SafetyRule;
import safekit.core.ha.mirror.SyncBarrier.Purpose;

/**
 * What the three phases of a node with a secondary share: deciding when it may continue without
 * that secondary, and when it must step down instead.
 *
 * <p>Throughout these phases a write needs both nodes, so writes wait while the secondary is gone.
 * The primary continues alone when the secondary has given up its grant (DROP, DROPPED), when its
 * process has ended, or when this node has a {@link Permit}. Without a protection, a full timeout
 * of silence is enough, although the secondary may then take over too.
 */
abstract sealed class PrimaryRole extends PhaseState
        permits PrimaryPhase, SwitchingOverPhase, PrimaryStoppingPhase {
    private Checkpoints checkpoints;

    /** Set by each of the doubts below, and cleared when none remains and no decision waits. */
    private boolean inDoubt;

    /** The secondary misses heartbeats, and is being queried. */
    private boolean querying;

    /** The secondary is being asked to give up its grant. */
    private boolean dropping;

    /** The secondary does not hear this node, and has announced a takeover. */
    private boolean claimed;

    /** This process was paused, and does not know yet whether the secondary has taken over. */
    private boolean paused;

    /** Begins the role. */
    PrimaryRole(Node node) {
        super(node);
        checkpoints = new Checkpoints(node);
    }

    /** Continues the role in another phase. */
    PrimaryRole(PrimaryRole previous) {
        super(previous.node);
        checkpoints = previous.checkpoints;
        checkpoints.abandon();
        inDoubt = previous.inDoubt;
        dropping = previous.dropping;
        claimed = previous.claimed;
        paused = previous.paused;
        // After a switchover that was called off, a new query starts a new timeout.
        querying = previous.querying && !(previous instanceof SwitchingOverPhase);
    }

    @Override
    final void copyParts() {
        checkpoints = copy(checkpoints, node);
    }

    final Checkpoints checkpoints() {
        return checkpoints;
    }

    @Override
    final void onActivityGrew() {
        checkpoints.bringForward();
    }

    @Override
    final boolean isInDoubt() {
        return inDoubt;
    }

    final boolean wasPaused() {
        return paused;
    }

    final boolean isClaimed() {
        return claimed;
    }

    final boolean isDropping() {
        return dropping;
    }

    /** Ends the doubt, and returns true, if no query, claim, drop or decision is pending. */
    final boolean settleDoubts() {
        boolean settled = !dropping && !querying && !claimed && !node.isDeciding();
        inDoubt &= !settled;
        return settled;
    }

    // ---- the secondary is silent

    /**
     * With a protection, requests the permit once the secondary has been silent for long enough.
     * Returns true while that is so. A blocked primary keeps its application, because the switch
     * may only be rebooting; its writes wait, and its virtual IP addresses expire.
     */
    final boolean obtainPermitOrStepDown() {
        // The peer may still have an arbiter, and then does not wait for the heartbeat timeout.
        boolean early =
                node.agreement.isUnconfirmed() && settings().protection().timeoutNanos() == 0;
        long limit = early ? settings().suspicionNanos() : settings().lossNanos();
        if (!node.permit.isRequired() || node.detector.silenceNanos() < limit) {
            return false;
        }
        inDoubt = true;
        node.permit.request();
        if (node.permit.isGranted() && !node.isDeciding()) {
            node.barrier.syncFor(Purpose.ALONE_AFTER_SILENCE);
        } else if (node.barrier.isPending(Purpose.ALONE_WITH_CONSENT)) {
            return true; // An administrator has decided.
        } else if (node.permit.isBlocked()) {
            stayBlockedOrStepDown();
        } else if (node.permit.isRefused() && obeys(SafetyRule.LOSER_STOPS)) {
            node.permit.setLeftRoleAfterRefusal(true);
            node.run().stepDown("may not go on alone");
        }
        return true;
    }

    final void stayBlockedOrStepDown() {
        boolean arbiter = settings().protection().isArbiter();
        if (node.tieBreak.isAddressTaken()) {
            node.run().stepDown("the peer has the virtual IP address");
        } else if (node.run().isStopping()) {
            node.permit.setLeftRoleAfterRefusal(arbiter);
            node.run().stepDown("the application cannot stop while its writes wait");
        } else if (settings().protection().watchdog()) {
            node.run().stepDown("may not go on alone");
        } else if (arbiter) {
            // As after a pause, the secondary may have the lock, and is asked when it is heard.
            paused = true;
            node.splitBrain.notePeerMayHaveServed();
            node.queries.startNew();
        }
    }

    /**
     * Follows up a pause, a claim, a drop and missing heartbeats. Returns true if the phase must do
     * nothing else in this tick.
     */
    final boolean handlePauseClaimOrSilence(boolean pulse) {
        if (paused) {
            if (queryAfterPause(pulse)) {
                node.run()
                        .stepDown("the peer may have gone on during the pause and does not answer");
            }
            return true;
        }
        if (claimed && node.detector.isClaimOverdue()) {
            node.run().stepDownAsStale("the secondary's claim was not withdrawn");
            return true;
        }
        if (claimed && !dropping) {
            return true;
        }
        if (dropping && pulse) {
            node.messenger.send(HeartbeatMessageType.DROP);
        }
        if (dropping || node.detector.isSuspected()) {
            querySecondary(pulse);
        } else {
            querying = false;
            node.witness.cancel();
            node.witness.forgetEarlyTest();
        }
        return !isCurrent();
    }

    private void querySecondary(boolean pulse) {
        if (!querying) {
            querying = true;
            inDoubt = true;
            node.queries.startNew();
        }
        if (pulse) {
            node.queries.send();
            if (!dropping && node.detector.silenceNanos() >= timeout() / 2) {
                node.messenger.send(HeartbeatMessageType.DROP); // It may still hear this node.
            }
        }
        continueAloneIfUnreachable();
    }

    /**
     * Without a protection, takes the steps that {@link Witness} describes. The witness is also
     * tested after half of the timeout: a primary that cannot reach it must have stepped down
     * before the secondary, which can, takes over.
     */
    final void continueAloneIfUnreachable() {
        Witness witness = node.witness;
        if (node.permit.isRequired()) {
            return;
        }
        if (!node.detector.isUnreachable()) {
            witness.cancelLastQuery();
            boolean halfway = node.detector.silenceNanos() >= timeout() / 2;
            if (halfway && witness.isConfigured() && !node.isDeciding()) {
                witness.testEarly();
            }
        } else if (witness.hasEarlyTestFailed()) {
            stepDownAsOutvoted();
        } else if (witness.takeLastQueryTimeout()) {
            node.barrier.syncFor(Purpose.ALONE_AFTER_SILENCE);
        } else if (!node.isDeciding()) {
            if (witness.isConfigured()) {
                witness.test();
            } else {
                node.barrier.syncFor(Purpose.ALONE_AFTER_SILENCE);
            }
        }
    }

    @Override
    void onWitnessResult(boolean reached) {
        if (node.witness.takeEarlyResult(reached) || !node.detector.isUnreachable()) {
            return;
        }
        if (reached) {
            node.witness.queryPeerOnceMore();
        } else {
            stepDownAsOutvoted();
        }
    }

    private void stepDownAsOutvoted() {
        node.witness.forgetEarlyTest();
        node.witness.markOutvoted();
        node.run().stepDownAsStale("the secondary is silent and the witness does not answer");
    }

    // ---- the secondary consents

    /** Asks the secondary to give up its grant, so that this node can continue alone. */
    final void beginDrop(String why) {
        if (dropping) {
            return;
        }
        because("drops the secondary: " + why);
        inDoubt = true;
        if (obeys(SafetyRule.DROP_BEFORE_NEW_ID)) {
            dropping = true;
            node.messenger.send(HeartbeatMessageType.DROP);
        } else {
            node.barrier.syncFor(Purpose.ALONE_WITH_CONSENT);
        }
    }

    @Override
    void onPeerProcessEnded(Heartbeat proxy) {
        if (!paused) {
            continueWithConsent(proxy, "the secondary's process ended");
        } else if (node.localCopy.compareWith(proxy).source() == Source.PEER
                && !node.localCopy.hasSameId(proxy)) {
            node.run().stepDownAsStale("the peer went on during the pause");
        } else {
            paused = false;
        }
    }

    /** Continues alone once the disk is synced, unless the secondary has already done so itself. */
    final void continueWithConsent(Heartbeat peer, String why) {
        if (isAhead(peer.generation())) {
            node.run().stepDownAsStale(why + ", but it is ahead");
        } else if (!node.barrier.isPending()) {
            because(why);
            inDoubt = true;
            node.barrier.syncFor(Purpose.ALONE_WITH_CONSENT);
        }
    }

    final boolean isAhead(GenerationRecord peer) {
        GenerationRecord own = generation();
        boolean knownId =
                peer.id() == own.id()
                        || peer.id() == 0
                        || peer.id() == own.base()
                        || own.offered().contains(peer.id());
        return !knownId || GenerationComparison.wasReverted(own, peer);
    }

    // ---- continuing alone

    /**
     * The sync took time, so a decision that relies on silence is checked once more. If the peer
     * was heard meanwhile, {@link Permit#cancelIfUnneeded} has revoked the permit.
     */
    @Override
    void onSynced(Purpose purpose) {
        boolean stillExcluded =
                node.permit.isRequired() ? node.permit.isGranted() : node.detector.isUnreachable();
        if (purpose == Purpose.ALONE_WITH_CONSENT || stillExcluded) {
            node.enter(new AlonePhase(node)).beginWithNewId();
        }
    }

    @Override
    final void onSyncFailed(Purpose purpose, String why) {
        stepDownAsIncomplete(why);
    }

    // ---- claims

    @Override
    void onMessage(Heartbeat message) {
        boolean inSession = node.session.isSubjectOf(message);
        switch (message.messageType()) {
            case CLAIM -> {
                if (inSession) {
                    node.detector.onClaim(claimed);
                    claimed = true;
                    inDoubt = true;
                    node.messenger.reply(message, HeartbeatMessageType.ALIVE);
                }
            }
            case WITHDRAW -> claimed &= !inSession;
            default -> super.onMessage(message);
        }
    }

    /** A WITHDRAW can be lost, so a newer status without a claim counts as one. */
    final void forgetWithdrawnClaim(Heartbeat peer) {
        if (node.session.includes(peer) && peer.grant() && !peer.inDoubt()) {
            claimed = false;
        }
    }

    // ---- pauses of this process

    @Override
    final void onShortPause() {
        if (obeys(SafetyRule.PAUSED_PRIMARY_ASKS)) {
            paused = true;
            inDoubt = true;
            node.splitBrain.notePeerMayHaveServed();
            node.cancelDecision();
            node.queries.startNew();
            because("the peer may have gone on: it is asked first");
        }
    }

    @Override
    final void onLongPause() {
        onShortPause();
    }

    /** Repeats the query after a pause. Returns true when it has timed out. */
    final boolean queryAfterPause(boolean pulse) {
        if (pulse) {
            node.queries.send();
        }
        return node.queries.hasTimedOut();
    }

    @Override
    void onAnswer(Heartbeat answer) {
        if (isStillSecondary(answer)) {
            endPause();
        }
    }

    final boolean isStillSecondary(Heartbeat peer) {
        return node.localCopy.hasSameId(peer)
                && peer.phase() == Phase.SECONDARY
                && peer.session() == node.session.id()
                && peer.grant();
    }

    final void endPause() {
        paused = false;
    }

    // ---- failures of this node

    @Override
    void onStalled(String why) {
        if (!dropping) {
            super.onStalled(why);
        }
    }

    /** The secondary still has what this disk has lost (docs/decisions/022-disk-faults.md). */
    @Override
    void onDiskFailed(String why) {
        log(Message.DISK_FAILED.line(why));
        stepDownAsIncomplete(why);
    }

    /** Steps down so that the secondary's data wins. */
    final void stepDownAsIncomplete(String why) {
        node.localCopy.markPossiblyIncomplete();
        node.run().stepDown(why);
    }

    /** Whether the secondary has its grant, is heard, and has a disk that responds. */
    final boolean isSecondaryHealthy() {
        long session = node.session.id();
        return node.detector.peerIs(
                        peer -> peer.grant() && peer.session() == session && !peer.degraded())
                && !dropping
                && !node.barrier.isPending()
                && !node.detector.isSuspected();
    }

    /** Whether the secondary is healthy and would take over by itself. */
    final boolean isStandbyReady() {
        return isSecondaryHealthy() && node.detector.peerIs(Heartbeat::failover);
    }

    /**
     * Fails over when the disk has hung for {@code checktime}. The application cannot stop while
     * its writes hang, so a stop or switchover waits for one timeout at most.
     */
    final void failOverIfDiskTimedOut(Event.DiskProbeStarted probe, boolean switchingOver) {
        boolean leaving = switchingOver || node.run().isStopping();
        long limit = leaving ? Math.min(probe.checkNanos(), timeout()) : probe.checkNanos();
        if ((switchingOver ? isSecondaryHealthy() : isStandbyReady())
                && node.disk.waitNanos() >= limit) {
            failOverFromHangingDisk();
        }
    }

    final void failOverFromHangingDisk() {
        log(Message.DISK_FAILED.line("no write for " + node.disk.waitSeconds() + " s"));
        stepDownAsIncomplete(DiskMonitor.HANGS);
        emit(new Effect.AbortMounts());
    }
}
