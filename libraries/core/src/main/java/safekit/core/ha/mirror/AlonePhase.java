package safekit.core.ha.mirror;

import org.jspecify.annotations.Nullable;
import safekit.core.base.Check;
import safekit.core.base.ModuleState;
import safekit.core.ha.generation.Boot;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.generation.GenerationComparison.Source;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.PairRole;
import safekit.core.ha.generation.SafetyRule;
import safekit.core.ha.mirror.SyncBarrier.Purpose;
import safekit.core.ha.script.RestartScope;

/**
 * The node runs the application and acknowledges writes by itself. It is also the sender of a
 * resync, at whose end it becomes PRIMARY; {@link Control} shows both sides of that.
 */
final class AlonePhase extends PhaseState {
    /** How far a resync has got. */
    private enum Resync {
        NONE,
        /** The session is open, and the receiver has not begun. */
        OPENED,
        /** The differences are copied, and new writes are sent too. */
        COPYING,
        /** This node's disk is synced before step (0). */
        SYNCING,
        /** Step (0) is done: each write needs both nodes. */
        OFFERED,
        /** The receiver was lost after step (0). Writes wait until the data has a new id. */
        ABANDONED
    }

    private Resync resync = Resync.NONE;
    private long resyncChangedAt;
    private ModuleState role = ModuleState.ALONE;

    /** Null until the application has stopped. */
    private @Nullable Drain drain;

    /**
     * The generation record from before this phase, if the application was not running then. It
     * describes the data until the mount has succeeded or a resync has begun.
     */
    private @Nullable GenerationRecord beforeMount;

    /** Whether the application may still change a new directory without the mount. */
    private boolean changesDirectories;

    AlonePhase(Node node) {
        super(node);
    }

    @Override
    Phase id() {
        return Phase.ALONE;
    }

    @Override
    ModuleState role() {
        return role;
    }

    @Override
    boolean isInDoubt() {
        return resync == Resync.ABANDONED;
    }

    /**
     * Begins to acknowledge writes alone. The caller has made sure that the peer cannot do the
     * same, and passes a generation record whose id the peer does not have. That record is on disk
     * before the first such write returns (docs/generations.md, rule R0a).
     */
    void begin(GenerationRecord next, String reason) {
        int log = next.logs().next();
        node.witness.setReachable(true);
        node.permit.forgetRefusal();
        endResync();
        beforeMount = node.tasks.isMounted() ? null : generation();
        persist(next.withChangeLog(log));
        emit(new Effect.Track(log));
        if (!node.run().isStopping()) {
            emit(new Effect.Reopen());
        }
        emit(new Effect.Acknowledge(Effect.AckRule.ALONE));
        emit(new Effect.ForgetLogs(generation()));
        because(reason);
        role = ModuleState.ALONE;
        if (node.run().isStopping()) {
            return;
        }
        if (node.run().switchover() == Run.Switchover.APPLICATION_STOPPED) {
            node.run().setSwitchover(Run.Switchover.NONE);
            node.scripts.undoSwitchoverAfterUnmount();
        }
        node.scripts.startAlone();
    }

    /** Begins after the peer was lost while it had, or may have had, this node's id. */
    void beginWithNewId() {
        GenerationRecord next = node.localCopy.withNewId();
        begin(node.run().isDegraded() ? next.logInvalid() : next, "goes on alone");
    }

    boolean canBeginBackup() {
        return node.tasks.isDone() && isFree() && !node.barrier.isPending();
    }

    private boolean isFree() {
        return resync == Resync.NONE && !node.run().isDegraded() && !node.run().isStopping();
    }

    boolean acceptsOtherDirectories() {
        return canBeginBackup() && node.isStable();
    }

    /**
     * No log describes a new directory, so the next resync compares everything. The record says so
     * before the mount, and from then on a peer with the former directories receives nothing.
     */
    @Override
    void onReconfigured(long directories, RestartScope scope) {
        if (directories == generation().directories()) {
            super.onReconfigured(directories, scope);
            return;
        }
        Check.that(acceptsOtherDirectories(), "directories change only without a receiver");
        because("the replicated directories change");
        persist(generation().configured(directories));
        changesDirectories = true;
        node.scripts.restart(scope, true);
    }

    @Override
    void onTick(boolean pulse) {
        node.splitBrain.onTick();
        if (resync == Resync.NONE) {
            return;
        }
        if (node.detector.isStreamSilent()) {
            node.session.reportSilentStream();
            loseReceiver("the stream is silent");
        } else if (settings().protection().isOn()
                && node.detector.silenceNanos() >= settings().lossNanos()) {
            loseReceiver("it is silent");
        } else if (resync == Resync.COPYING && !node.isDeciding()) {
            // New writes reach the receiver too, and a resync may take hours.
            node.localCopy.stepWhenDue();
        }
    }

    @Override
    void onSynced(Purpose purpose) {
        switch (purpose) {
            case OFFER_ID -> offerSharedId();
            case ALONE_AFTER_OFFER -> beginWithNewId();
            case BACKUP_POINT -> node.policy.onBackupPointSynced();
            default -> throw new AssertionError(purpose);
        }
        endRunWhenDrained();
    }

    @Override
    void onSyncFailed(Purpose purpose, String why) {
        switch (purpose) {
            case OFFER_ID -> loseReceiver(why);
            case ALONE_AFTER_OFFER -> {
                node.localCopy.markPossiblyIncomplete();
                beginWithNewId();
            }
            case BACKUP_POINT -> node.policy.onBackupPointFailed(why);
            default -> throw new AssertionError(purpose);
        }
        endRunWhenDrained();
    }

    // ---- sending a resync

    @Override
    void onJoin(Heartbeat receiver) {
        // A resync that this node cannot finish would destroy the receiver's usable data.
        // So would one from an image that the mount has yet to check.
        if (!isFree()
                || changesDirectories
                || node.barrier.isPending(Purpose.BACKUP_POINT)
                || node.disk.hangs()
                || (settings().images() && !node.tasks.isMounted())) {
            super.onJoin(receiver);
            return;
        }
        GenerationComparison comparison = node.localCopy.compareWith(receiver);
        boolean isSource =
                comparison.source() == Source.SELF && node.localCopy.hasSameDirectories(receiver);
        if (!isSource && settings().replicated()) {
            because("a join is refused: " + comparison.relation());
            return;
        }
        if (GenerationComparison.wasReverted(generation(), receiver.generation())) {
            // The steps continue from here, so nothing would show later that the disk was reverted.
            persist(generation().logInvalid());
        }
        node.session.openWith(receiver);
        beforeMount = null;
        advanceTo(Resync.OPENED);
        int log = generation().logs().ofSending();
        because("reintegration begins: " + comparison.relation());
        persist(generation().sending(log));
        emit(new Effect.Track(log));
        Heartbeat status = node.messenger.status(receiver.incarnation());
        node.messenger.send(new Control.Begin(node.session.id(), status));
    }

    @Override
    void onControl(Control control) {
        if (control instanceof Control.Begun begun && isAt(Resync.OPENED, begun.session())) {
            advanceTo(Resync.COPYING);
            GenerationComparison.Copy plan =
                    GenerationComparison.copy(generation(), begun.receiver());
            because("copies " + plan);
            emit(new Effect.Copy(begun.session(), plan, begun.receiver()));
        } else if (control instanceof Control.Held(long session) && isAt(Resync.OFFERED, session)) {
            node.enter(new PrimaryPhase(node)).beginAfterResync();
        }
    }

    @Override
    void onCopied(long session) {
        if (isAt(Resync.COPYING, session)) {
            advanceTo(Resync.SYNCING);
            node.barrier.syncFor(Purpose.OFFER_ID);
        }
    }

    /** Step (0). */
    private void offerSharedId() {
        advanceTo(Resync.OFFERED);
        because("offers a shared id");
        emit(new Effect.Acknowledge(Effect.AckRule.PAIRED));
        if (obeys(SafetyRule.FRESH_SHARED_ID)) {
            Boot boot = node.localCopy.currentBoot(PairRole.PRIM);
            persist(generation().offering(node.ids.nextRandom(), boot));
        }
        node.messenger.send(new Control.Shared(node.session.id(), generation()));
    }

    private boolean isAt(Resync stage, long session) {
        return resync == stage && session == node.session.id();
    }

    private void advanceTo(Resync stage) {
        resync = stage;
        resyncChangedAt = now();
    }

    // ---- losing the receiver

    @Override
    void onPeerStatus(Heartbeat peer) {
        if (peer.serving()) {
            if (!node.localCopy.hasSameId(peer)) {
                node.splitBrain.onActivePeer(peer);
            }
            return;
        }
        boolean receives = peer.phase() == Phase.RESYNCING || peer.phase() == Phase.SECONDARY;
        // The receiver stays WAITING until it has read Begin, which waits for this node's disk.
        long limit = resync == Resync.OPENED ? timeout() : settings().joinRetryNanos();
        if (!node.session.isWithSenderOf(peer) || (!receives && since(resyncChangedAt) > limit)) {
            loseReceiver("it is " + peer.phase().label());
        }
    }

    @Override
    void onPeerProcessEnded(Heartbeat proxy) {
        loseReceiver("its process ended");
    }

    @Override
    void onMessage(Heartbeat message) {
        if (message.messageType() == HeartbeatMessageType.RESIGN
                && node.session.isSubjectOf(message)) {
            loseReceiver("it stops");
        }
    }

    @Override
    void onStreamDown(String why) {
        loseReceiver("the stream ended: " + why);
    }

    @Override
    void onStalled(String why) {
        loseReceiver(why);
    }

    /**
     * Ends a resync early. The receiver has no grant yet, so its consent is not needed. After step
     * (0) it may have this id, so the data gets a new one.
     */
    private void loseReceiver(String why) {
        if (resync == Resync.NONE || resync == Resync.ABANDONED) {
            return;
        }
        because("the receiver is lost: " + why);
        if (resync == Resync.OFFERED) {
            resync = Resync.ABANDONED;
            node.barrier.syncFor(Purpose.ALONE_AFTER_OFFER);
        } else {
            node.cancelDecision();
            endResync();
        }
    }

    private void endResync() {
        node.session.end();
        resync = Resync.NONE;
    }

    // ---- failures of this node

    @Override
    void onReplicationFailed(String why) {
        node.run().degrade();
        loseReceiver(replicationFailure(why));
        if (resync != Resync.ABANDONED) {
            persist(generation().logInvalid());
            emit(new Effect.Acknowledge(Effect.AckRule.ALONE));
        }
    }

    /** No other node has the data, so this one continues, as any file system does. */
    @Override
    void onDiskFailed(String why) {
        because(why);
    }

    /** The application has written nothing under the new id, so the peer's copy lacks nothing. */
    @Override
    void onDamageFound() {
        if (beforeMount != null && beforeMount.id() != 0) {
            persist(generation().damaged().withIdsOf(beforeMount));
        }
        super.onDamageFound();
    }

    // ---- stopping

    @Override
    void onStop() {
        node.run().stopApplication();
    }

    @Override
    void onMilestone(Task.Milestone milestone) {
        if (milestone == Task.Milestone.APPLICATION_STOPPED) {
            onApplicationStopped();
        } else if (milestone == Task.Milestone.UNMOUNTED && drain != null) {
            drain = drain.afterUnmount();
            endRunWhenDrained();
        } else if (milestone == Task.Milestone.READY && node.tasks.isDone()) {
            changesDirectories = false;
        }
    }

    private void onApplicationStopped() {
        if (node.run().isStopping()) {
            loseReceiver("this node stops");
            role = ModuleState.WAIT;
            drain = Drain.begin(node);
        } else if (node.run().switchover() == Run.Switchover.STOPPING_APPLICATION) {
            node.run().setSwitchover(Run.Switchover.NONE);
            because("swap given up: the secondary is lost");
            emit(new Effect.Reopen());
            node.scripts.undoSwitchover();
            node.tasks.add(Task.Milestone.READY);
        }
    }

    @Override
    void onDrained(long token) {
        if (drain != null && drain.token() == token) {
            drain = drain.afterDrain();
            endRunWhenDrained();
        }
    }

    @Override
    void onDrainFailed(long token, String why) {
        if (drain != null && drain.token() == token) {
            node.localCopy.markPossiblyIncomplete();
            node.run().end();
        }
    }

    private void endRunWhenDrained() {
        if (drain != null && drain.isComplete() && !node.barrier.isPending()) {
            node.run().end();
        }
    }
}
