package safekit.core.ha.mirror;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.generation.Boot;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.OverwritePlan;
import safekit.core.ha.generation.PairRole;
import safekit.core.ha.generation.SafetyRule;
import safekit.core.ha.mirror.SyncBarrier.Purpose;
import safekit.core.ha.script.Action;

/**
 * The node receives a resync. Its data is inconsistent until the end, so whatever interrupts the
 * resync makes it start again. {@link Control} shows both sides.
 */
final class ResyncingPhase extends PhaseState {
    /** The sender's record from step (0), while this node syncs its disk for step (1). */
    private @Nullable GenerationRecord offered;

    ResyncingPhase(Node node) {
        super(node);
    }

    @Override
    Phase id() {
        return Phase.RESYNCING;
    }

    @Override
    ModuleState role() {
        return ModuleState.SECOND;
    }

    void begin(Control.Begin begin) {
        node.session.join(begin.session());
        node.obstacles.clear();
        node.queries.startNew();
        because("reintegration begins");
        persist(generation().receiving());
        node.messenger.send(new Control.Begun(begin.session(), generation()));
        OverwritePlan overwriting = OverwritePlan.of(begin.sender().generation(), generation());
        boolean saves = obeys(SafetyRule.OWN_CHANGES_ARE_SAVED);
        emit(
                new Effect.Receive(
                        begin.session(), saves ? overwriting : overwriting.withoutSaving()));
        node.scripts.changeTo(ModuleState.SECOND, Action.start);
    }

    @Override
    void onControl(Control control) {
        long session = node.session.id();
        if (control instanceof Control.Shared shared && shared.session() == session) {
            offered = shared.sender();
            node.barrier.syncFor(Purpose.ACCEPT_ID);
        } else if (control instanceof Control.Granted granted && granted.session() == session) {
            node.enter(new SecondaryPhase(node)).beginAfterResync();
        }
    }

    /** Step (1): everything is on this node's disk. */
    @Override
    void onSynced(Purpose purpose) {
        GenerationRecord sender = Objects.requireNonNull(offered);
        because("holds everything under the shared id");
        node.localCopy.writeAnchor(sender.id());
        Boot boot = node.localCopy.currentBoot(PairRole.SECOND);
        persist(generation().receivedAll(sender, settings().peerName(), boot));
        emit(new Effect.ForgetLogs(generation()));
        node.messenger.send(new Control.Held(node.session.id()));
    }

    @Override
    void onTick(boolean pulse) {
        if (node.detector.isStreamSilent() || node.detector.isSilent()) {
            node.session.reportSilentStream();
            leaveAndStartAgain("the sender is silent");
        } else if (!generation().consistent()) {
            node.localCopy.storePeerSteps();
        }
    }

    // ---- the resync breaks off

    @Override
    void leaveAndStartAgain(String why) {
        log(Message.COPY_BROKE_OFF.line(settings().peerName(), why));
        node.retry.onBrokenOff();
        super.leaveAndStartAgain(why);
    }

    @Override
    void onPeerStatus(Heartbeat peer) {
        if (!node.session.includes(peer)) {
            leaveAndStartAgain("the sender left the session");
        }
    }

    @Override
    void onPeerProcessEnded(Heartbeat proxy) {
        leaveAndStartAgain("the sender ended");
    }

    @Override
    void onMessage(Heartbeat message) {
        if (message.messageType() == HeartbeatMessageType.DROP
                && node.session.isSubjectOf(message)) {
            node.messenger.confirmDrop(message);
            leaveAndStartAgain("the sender dropped this node");
        } else {
            super.onMessage(message);
        }
    }

    @Override
    void onStreamDown(String why) {
        leaveAndStartAgain("the stream ended: " + why);
    }

    @Override
    void onSyncFailed(Purpose purpose, String why) {
        startAgainAsFailed(why, why);
    }

    @Override
    void onReplicationFailed(String why) {
        startAgainAsFailed(why, replicationFailure(why));
    }

    @Override
    void onDiskHangs(Event.DiskProbeStarted probe) {
        startAgainIfDiskTimedOut(probe);
    }
}
