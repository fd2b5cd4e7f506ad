package safekit.core.ha.mirror;

import safekit.core.base.ModuleState;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.generation.Boot;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.PairRole;
import safekit.core.ha.generation.SafetyRule;
import safekit.core.ha.script.Action;

/**
 * The node runs the application, and its secondary has every acknowledged write. It stays in this
 * phase while a stop or switchover runs the application's stop scripts.
 */
final class PrimaryPhase extends PrimaryRole {
    /** A request belongs to this phase, so it is forgotten when the secondary is lost. */
    private boolean switchoverRequested;

    /** Whether {@code defaultprim} is still to be applied, as it is once after each resync. */
    private boolean preferencePending;

    PrimaryPhase(Node node) {
        super(node);
    }

    /** After a switchover that was called off. The application is still stopped. */
    PrimaryPhase(SwitchingOverPhase previous) {
        super(previous);
    }

    @Override
    Phase id() {
        return Phase.PRIMARY;
    }

    @Override
    ModuleState role() {
        return ModuleState.PRIM;
    }

    /** Step (2) of a resync: both nodes have the same data. */
    void beginAfterResync() {
        preferencePending = true;
        node.retry.onSent();
        node.splitBrain.forgetUse();
        node.session.onPaired();
        node.detector.onStreamActivity();
        node.localCopy.writeAnchor(generation().id());
        Boot boot = node.localCopy.currentBoot(PairRole.PRIM);
        GenerationRecord paired = generation().pairedAsPrimary(settings().peerName(), boot);
        persist(paired);
        emit(new Effect.ForgetLogs(paired));
        because("the secondary holds everything");
        node.messenger.send(new Control.Granted(node.session.id()));
        if (!node.run().isStopping()) {
            node.scripts.followPeer(ModuleState.PRIM);
        }
    }

    /** The old primary has become the secondary of this session. */
    void beginAfterSwitchover() {
        node.detector.restartTimeout();
        int log = generation().logs().next();
        Boot boot = node.localCopy.currentBoot(PairRole.PRIM);
        persist(generation().swapped(PairRole.PRIM, boot).checkpointing(log));
        emit(new Effect.Track(log));
        emit(new Effect.Lead(node.session.id()));
        emit(new Effect.Acknowledge(Effect.AckRule.PAIRED));
        because("swap: takes the role");
        if (!node.session.isStreamUp()) {
            beginDrop("there is no stream to it");
        }
        node.scripts.start(ModuleState.PRIM, Action.swap);
    }

    @Override
    void onTick(boolean pulse) {
        if (obtainPermitOrStepDown() || handlePauseClaimOrSilence(pulse)) {
            return;
        }
        if (obeys(SafetyRule.CUT_OFF_PRIMARY_DROPS)
                && !isDropping()
                && !node.isDeciding()
                && node.detector.isReplicationNetworkDown()) {
            node.session.reportNetworkDown();
            beginDrop(Session.NETWORK_DOWN);
        }
        if (settleDoubts()) {
            checkpoints().startWhenDue();
            node.localCopy.stepWhenDue();
            switchoverRequested |= isStandbyReady() && isIdle() && node.witnesses.takeSwitchover();
            beginSwitchoverWhenReady();
            node.obstacles.failOverIfPossible();
        }
    }

    @Override
    void onCheckpointed(long token) {
        if (checkpoints().complete(token)) {
            beginDrop("it stops");
        }
    }

    // ---- the secondary

    @Override
    void onPeerStatus(Heartbeat peer) {
        if (peer.serving() && !node.localCopy.hasSameId(peer)) {
            node.splitBrain.onActivePeer(peer);
            return;
        }
        if (!node.session.includes(peer)) {
            if (settings().protection().isWitness() && peer.phase().isIdle() && !wasPaused()) {
                // It has no grant, and may not receive a DROP if only one direction works.
                onDropped(peer);
            } else if (peer.phase() != Phase.TAKING_OVER) {
                beginDrop("it left the session");
            }
        } else if (peer.phase() == Phase.SECONDARY && !peer.grant()) {
            beginDrop("it lost its right to take over");
        }
        forgetWithdrawnClaim(peer);
    }

    @Override
    void onAnswer(Heartbeat answer) {
        if (!wasPaused()) {
            return;
        }
        if (isStillSecondary(answer)) {
            endPause();
        } else if (!node.localCopy.hasSameId(answer)) {
            node.run().stepDownAsStale("the peer holds other data after the pause");
        } else if (!answer.serving() && !answer.phase().isBecomingPrimary()) {
            endPause();
            beginDrop("it left the session during the pause");
        }
    }

    @Override
    void onMessage(Heartbeat message) {
        if (!node.session.isSubjectOf(message)) {
            return;
        }
        switch (message.messageType()) {
            case DROPPED -> onDropped(message);
            case RESIGN -> onResign();
            case SWAP_ASK -> switchoverRequested |= !isStoppingApplication();
            case SWAP_ASK_NOSYNC -> requestSwitchover(true);
            // An offer that the old primary repeated before the roles changed.
            case SWAP_OFFER -> node.messenger.reply(message, HeartbeatMessageType.SWAP_ACCEPT);
            default -> super.onMessage(message);
        }
    }

    /** The secondary has recorded on its disk that it may not take over. */
    private void onDropped(Heartbeat peer) {
        if (peer.serving()
                || peer.phase().isBecomingPrimary()
                || peer.phase() == Phase.ACCEPTING_SWITCHOVER) {
            return;
        }
        if (!node.session.isWithSenderOf(peer)) {
            // Its previous process may have taken over just before it ended.
            node.splitBrain.announceAddresses();
        }
        if (!wasPaused()) {
            continueWithConsent(peer, "the secondary gave its right up");
        }
    }

    /**
     * The secondary stops, and repeats this message on each pulse. One more checkpoint before it is
     * dropped shortens the resync when it comes back.
     */
    private void onResign() {
        boolean started = !isInDoubt() && !node.isDeciding() && checkpoints().startLast();
        if (!started && !checkpoints().isWorthAwaiting()) {
            beginDrop("it stops");
        }
    }

    @Override
    void onStreamDown(String why) {
        beginDrop("the stream ended: " + why);
    }

    @Override
    void onStalled(String why) {
        super.onStalled(why);
        beginDrop(why);
    }

    // ---- failures of this node

    @Override
    void onReplicationFailed(String why) {
        node.run().degrade();
        beginDrop(replicationFailure(why));
    }

    @Override
    void onDiskHangs(Event.DiskProbeStarted probe) {
        failOverIfDiskTimedOut(
                probe, node.run().switchover() == Run.Switchover.STOPPING_APPLICATION);
    }

    // ---- stop and switchover

    @Override
    void onStop() {
        switchoverRequested = false;
        if (node.permit.isBlocked()) {
            stayBlockedOrStepDown();
        } else {
            node.run().stopApplication();
        }
    }

    boolean isSwitchoverRequested() {
        return switchoverRequested;
    }

    /**
     * With {@code nosync}, this node stops in order, the secondary takes over, and this node waits
     * for the command {@code second}.
     */
    void requestSwitchover(boolean nosync) {
        if (!nosync) {
            switchoverRequested = true;
        } else if (isIdle() && node.detector.peerIs(Heartbeat::failover)) {
            because("swap without synchronization begins");
            log(Message.SWAP_BEGUN.line());
            node.run().stopWithoutResync();
        }
    }

    private void beginSwitchoverWhenReady() {
        if (switchoverRequested && isIdle()) {
            switchoverRequested = false;
            node.run().setSwitchover(Run.Switchover.STOPPING_APPLICATION);
            because("swap begins");
            log(Message.SWAP_BEGUN.line());
            node.scripts.beginSwitchover();
        }
    }

    private boolean isIdle() {
        return node.tasks.isDone() && !node.run().isStopping();
    }

    private boolean isStoppingApplication() {
        return node.run().isStopping()
                || node.run().switchover() == Run.Switchover.STOPPING_APPLICATION;
    }

    @Override
    void onMilestone(Task.Milestone milestone) {
        if (milestone == Task.Milestone.READY && preferencePending) {
            applyPreferredPrimary();
        } else if (milestone == Task.Milestone.APPLICATION_STOPPED && isStoppingApplication()) {
            Drain drain = Drain.begin(node);
            if (node.run().isStopping()) {
                node.enter(new PrimaryStoppingPhase(this, drain));
            } else {
                node.run().setSwitchover(Run.Switchover.APPLICATION_STOPPED);
                node.enter(new SwitchingOverPhase(this, drain));
            }
        }
    }

    /** Switches over to the node that has just come back, if {@code defaultprim} prefers it. */
    private void applyPreferredPrimary() {
        preferencePending = false;
        boolean peerPreferred =
                switch (settings().preferred()) {
                    case ALONE -> false;
                    case NODE -> settings().preferredNode() == settings().peerNode();
                    case LAST_PRIM ->
                            node.detector.peerIs(
                                    peer -> peer.generation().roleAtLastStop() == PairRole.PRIM);
                };
        if (!peerPreferred) {
            return;
        }
        if (node.switches.areRolesKept()) {
            log("defaultprim is suspended for maintenance: no automatic swap");
        } else if (node.obstacles.isPeerObstructed()) {
            log("the other server could not serve when it had the role: no automatic swap");
        } else {
            log(Message.DEFAULTPRIM_SWAP.line());
            switchoverRequested = true;
        }
    }
}
