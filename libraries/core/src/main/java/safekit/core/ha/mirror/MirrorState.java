package safekit.core.ha.mirror;

import safekit.core.base.DisplayState;
import safekit.core.base.Obstacle;
import safekit.core.base.Substate;
import safekit.core.ha.generation.ClientUse;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.SafetyRule;

/**
 * The state of a mirror module between two steps, as the rest of the product sees it. Immutable:
 * {@link Mirror#step} changes only a copy.
 */
public final class MirrorState {
    private final Node node;

    MirrorState(Node node) {
        this.node = node;
    }

    /** A module that has not started. */
    public static MirrorState idle(Settings settings, GenerationRecord generation) {
        return new MirrorState(new Node(settings, generation));
    }

    Node node() {
        return node;
    }

    public Settings settings() {
        return node.settings();
    }

    public Phase phase() {
        return node.phase().id();
    }

    /** What this node has stored about its data. */
    public GenerationRecord generation() {
        return node.localCopy.record();
    }

    /** The number of the running process and its run. */
    public long incarnation() {
        return node.ids.incarnation();
    }

    /** The state that users see. */
    public DisplayState shown() {
        return node.status.localState();
    }

    /** The rule that holds this node in WAIT NotReady or blocks its writes, or an empty text. */
    public String waitsFor() {
        return node.status.waitRule();
    }

    /** What keeps this node from running the application although it has the role. */
    public Obstacle obstacle() {
        return node.obstacles.current();
    }

    /** Whether this node may acknowledge writes now. */
    public boolean serving() {
        return node.isServing();
    }

    /** Whether this node runs the application without replication after a failure of its own. */
    public boolean degraded() {
        return node.run().isDegraded();
    }

    /** Whether this node is about to become primary because an administrator has said so. */
    public boolean isPromotedByCommand() {
        return node.phase() instanceof PromotingPhase promoting && promoting.isByCommand();
    }

    /** Whether a change of state or a decision is under way. */
    public boolean inTransition() {
        return node.isDeciding()
                || (node.phase() instanceof SecondaryRole secondary && secondary.isClaiming())
                || (node.phase() instanceof PrimaryPhase primary && primary.isSwitchoverRequested())
                || shown().substate() == Substate.Transient;
    }

    /** Whether the module stops and does not start again by itself. */
    public boolean ends() {
        return node.isIn(Phase.STOPPED) || (node.run().isStopping() && !node.run().restarts());
    }

    /** Whether no script runs and neither mount nor addresses are being changed. */
    public boolean tasksDone() {
        return node.tasks.isDone();
    }

    /** Whether this node runs alone and is idle, so that its replicated directories can change. */
    public boolean acceptsOtherDirectories() {
        return node.phase() instanceof AlonePhase alone && alone.acceptsOtherDirectories();
    }

    // ---- the peer

    /** Whether the peer has given a sign of life within the heartbeat timeout. */
    public boolean hearsPeer() {
        return !node.detector.isSilent();
    }

    /** Whether so many heartbeats are missing that the peer may have failed. */
    public boolean missesHeartbeats() {
        return node.detector.isSuspected();
    }

    /** How long the peer has given no sign of life. */
    public long peerSilenceNanos() {
        return node.detector.silenceNanos();
    }

    /** Whether a process of the module runs on the peer, as far as this node knows. */
    public boolean peerRuns() {
        return node.detector.peerIs(peer -> !peer.fromProxy()) && hearsPeer();
    }

    /**
     * The number of a heartbeat network for {@link Event.HeartbeatReceived}. A network that no
     * longer exists has one too.
     */
    public int lan(String ident) {
        return node.links.numberOf(ident);
    }

    /** Whether users see this heartbeat network as up. */
    public boolean hearsOn(String ident) {
        return node.links.isUp(ident);
    }

    /** The session with the peer, 0 = none. */
    public long session() {
        return node.session.id();
    }

    /** The incarnation of the peer's process in the current session; 0 without a session. */
    public long sessionPeer() {
        return node.session.isOpen() ? node.session.peerIncarnation() : 0;
    }

    /** Whether this node has the role of the primary, and is unsure of its peer. */
    public boolean doubtsSecondary() {
        return node.phase().isInDoubt() && !(node.phase() instanceof SecondaryRole);
    }

    /** Whether this node has the right to take over. */
    public boolean grant() {
        return node.phase().hasGrant();
    }

    /** Whether this node will try to take over if the primary stays unreachable. */
    public boolean wouldTakeOver() {
        return node.isIn(Phase.SECONDARY) && grant() && node.switches.isFailoverOn();
    }

    /** Whether this primary has a secondary that would take over and whose disk responds. */
    public boolean standbyIsReady() {
        return node.phase() instanceof PrimaryRole primary && primary.isStandbyReady();
    }

    /** Whether this node still waits for the fence agent that it started with this token. */
    public boolean awaitsFence(long token) {
        return node.permit.awaitsFenceAgent(token);
    }

    // ---- the disk and the virtual addresses

    /** How long the pending test write has waited for the disk; 0 when none is pending. */
    public long diskWaitNanos() {
        return node.disk.waitNanos();
    }

    /** Whether a test write has waited for so long that the disk counts as hanging. */
    public boolean diskHangs() {
        return node.disk.hangs();
    }

    /** Whether this module has assigned the virtual addresses to this node. */
    public boolean addressed() {
        return node.tasks.hasAddresses();
    }

    /** How long the virtual addresses stay unless they are renewed; 0 = for ever. */
    public long addressLifetimeNanos() {
        boolean paired = node.phase() instanceof PrimaryRole;
        return switch (settings().protection().kind()) {
            case ARBITER -> settings().takeoverNanos();
            case WITNESS -> paired ? 2 * settings().lossNanos() : 0;
            case NONE, FENCING -> 0;
        };
    }

    /** Whether this node knows that its peer cannot have taken the addresses. */
    public boolean renewsAddresses() {
        boolean peerMayWin =
                settings().protection().isWitness()
                        ? !node.tieBreak.hasRight()
                                && settings().obeys(SafetyRule.NO_RIGHT_NO_ADDRESS)
                        : node.permit.isOpen();
        return !(node.phase() instanceof PrimaryRole primary
                && (primary.wasPaused() || peerMayWin));
    }

    // ---- the witness and the clients

    /** Whether this is the tag of a question of the peer; see {@link Event.QuestionSeen}. */
    public boolean isPeersQuestion(long tag) {
        return node.tieBreak.isPeersQuestion(tag);
    }

    /** Whether this node has lost its peer together with the witness or the arbiter. */
    public boolean isBlocked() {
        return node.permit.isBlocked();
    }

    /** How much clients have used this node alone. The generation record may lag behind. */
    public ClientUse use() {
        return node.splitBrain.use();
    }
}
