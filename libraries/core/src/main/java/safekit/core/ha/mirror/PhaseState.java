package safekit.core.ha.mirror;

import safekit.core.base.Check;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.mirror.SyncBarrier.Purpose;
import safekit.core.ha.script.RestartScope;

/**
 * The data and the behavior of one {@link Phase}. Entering a phase creates a new object, so no data
 * of an earlier phase has to be reset. Each method that begins with "on" handles one kind of event;
 * a phase ignores the events whose method it does not override, unless the method says otherwise.
 */
abstract sealed class PhaseState extends Component
        permits StoppedPhase,
                StartupPhase,
                AlonePhase,
                PrimaryRole,
                ResyncingPhase,
                SecondaryRole,
                TakingOverPhase,
                SecondaryStoppingPhase,
                StoppingPhase {

    PhaseState(Node node) {
        super(node);
    }

    abstract Phase id();

    /** The state that users see. */
    abstract ModuleState role();

    /** False once a call has made the node enter another phase. */
    final boolean isCurrent() {
        return node.phase() == this;
    }

    /** Whether this node has the right to take over (docs/generations.md, rule R0c). */
    boolean hasGrant() {
        return false;
    }

    /** Whether this node is a secondary that has the right to take over. */
    final boolean isStandby() {
        return id() == Phase.SECONDARY && hasGrant();
    }

    /** Whether this node is unsure of its peer, and begins nothing new with it. */
    boolean isInDoubt() {
        return false;
    }

    // ---- time, tasks and commands

    /** Called at least twice per heartbeat interval; {@code pulse} is true once per interval. */
    void onTick(boolean pulse) {}

    /** The process was paused for so long that a peer with an arbiter may have taken over. */
    void onShortPause() {}

    /** The process was paused for a heartbeat timeout, so any peer may have continued alone. */
    void onLongPause() {}

    void onMilestone(Task.Milestone milestone) {}

    /** A node that runs the application restarts the parts that a new configuration affects. */
    void onReconfigured(long directories, RestartScope scope) {
        Check.that(directories == generation().directories(), "only ALONE changes directories");
        boolean runs =
                (node.isIn(Phase.ALONE) || node.isIn(Phase.PRIMARY))
                        && !node.run().isStopping()
                        && node.run().switchover() == Run.Switchover.NONE;
        if (runs && !scope.isEmpty()) {
            node.scripts.restart(scope, false);
        }
    }

    /** An orderly stop begins. By default the run ends at once. */
    void onStop() {
        node.run().end();
    }

    // ---- heartbeats

    /** A new heartbeat of the peer's module process has arrived. */
    void onPeerStatus(Heartbeat peer) {}

    /** The peer's safeadmin reports that the module process there has ended. */
    void onPeerProcessEnded(Heartbeat proxy) {}

    /** A rejected heartbeat proves that the peer is alive. */
    void onPeerRejected() {}

    /** The peer has sent a query, which is answered next. */
    void beforeAnswering(Heartbeat query) {}

    /** The peer has answered this node's current query. */
    void onAnswer(Heartbeat answer) {}

    /**
     * Handles any other message in a heartbeat. By default a node that has no session confirms a
     * DROP, and a node that is not primary, nor about to be, refuses an OFFER.
     */
    void onMessage(Heartbeat message) {
        HeartbeatMessageType type = message.messageType();
        if (type == HeartbeatMessageType.DROP && id().isIdle()) {
            node.messenger.confirmDrop(message);
        } else if (type == HeartbeatMessageType.OFFER
                && !id().serving()
                && !id().isBecomingPrimary()) {
            refuseOffer(message);
        }
    }

    void onWitnessResult(boolean reached) {}

    // ---- the replication stream

    void onStreamUp() {}

    void onStreamDown(String why) {}

    /** The peer asks for a resync. */
    void onJoin(Heartbeat receiver) {
        because("a join is not answered in " + id().label());
    }

    /** Handles any other message on the stream. */
    void onControl(Control control) {}

    /** A write has waited too long for the peer. By default that is only logged. */
    void onStalled(String why) {
        log("goes on without %s: %s".formatted(settings().peerName(), why));
    }

    void onCopied(long session) {}

    void onCheckpointed(long token) {}

    void onActivityGrew() {}

    // ---- the disk (docs/generations.md, section 8)

    /** The sync that this phase requested from the {@link SyncBarrier} is complete. */
    void onSynced(Purpose purpose) {}

    void onSyncFailed(Purpose purpose, String why) {}

    void onDrained(long token) {}

    void onDrainFailed(long token, String why) {}

    /** This node cannot write its extent log, or cannot apply a change of the primary. */
    void onReplicationFailed(String why) {}

    final void replicationFailed(String why) {
        because(replicationFailure(why));
        onReplicationFailed(why);
    }

    /** The disk may have lost data. By default that counts as a failure of replication. */
    void onDiskFailed(String why) {
        replicationFailed(why);
    }

    /** This copy must neither be used nor replace the peer's, until a resync has repaired it. */
    void onDamageFound() {
        persist(generation().damaged());
        if (node.isServing()) {
            node.run().stepDown("its copy of the data is damaged");
        }
    }

    /** Called on each tick while the disk hangs. */
    void onDiskHangs(Event.DiskProbeStarted probe) {}

    // ---- reactions that several phases share

    static String replicationFailure(String why) {
        return "replication failed: " + why;
    }

    /** A node that is not primary leaves its session and starts again. */
    void leaveAndStartAgain(String why) {
        because(why);
        node.run().end(StopMode.WAIT);
    }

    /** A node that may lack data which it has confirmed must receive that data again. */
    final void startAgainAsFailed(String cause, String why) {
        node.retry.pauseAfterFailure(cause);
        persist(generation().stale().doubtful());
        leaveAndStartAgain(why);
    }

    /**
     * A secondary leaves when its disk has hung for {@code locktimeout}. Without a primary that is
     * heard it stays, to keep its right to take over after the hang.
     */
    final void startAgainIfDiskTimedOut(Event.DiskProbeStarted probe) {
        if (node.disk.waitNanos() >= probe.lockNanos() && !node.detector.isSuspected()) {
            log(Message.SECONDARY_DISK_HANGS.line(node.disk.waitSeconds()));
            leaveAndStartAgain(DiskMonitor.HANGS);
        }
    }

    final void refuseOffer(Heartbeat offer) {
        node.agreement.withdrawCandidacy();
        node.messenger.reply(offer, HeartbeatMessageType.REFUSE);
    }
}
