package safekit.core.ha.mirror;

import static safekit.core.ha.mirror.Component.copy;

import safekit.core.base.Check;
import safekit.core.ha.generation.GenerationRecord;

/**
 * The state of a mirror module on one node: its current phase, and the components that outlive a
 * phase. docs/design/state-machine.md describes both.
 */
final class Node {
    final TransitionBuilder transition = new TransitionBuilder();

    // This node.
    final ProcessClock clock;
    final Identifiers ids;
    final Switches switches;
    final LocalCopy localCopy;
    final SyncBarrier barrier;
    final DiskMonitor disk;

    // The peer.
    final Messenger messenger;
    final Queries queries;
    final FailureDetector detector;
    final HeartbeatLinks links;
    final RejectedHeartbeats rejected;

    // Replication.
    final Session session;
    final ResyncRetry retry;
    final ResyncPolicy policy;

    // Protection against split brain.
    final Witness witness;
    final WitnessHosts hosts;
    final WitnessAgreement witnesses;
    final TieBreak tieBreak;
    final Permit permit;
    final ArbiterLockState arbiter;
    final ProtectionAgreement agreement;
    final SplitBrainResolution splitBrain;

    // The application, and what users see.
    final TaskQueue tasks;
    final ScriptSequence scripts;
    final Obstacles obstacles;
    final StatusReporter status;

    private Settings settings;
    private Run run;
    private PhaseState phase;

    /** A module that has not started. */
    Node(Settings settings, GenerationRecord generation) {
        this.settings = settings;
        clock = new ProcessClock(this);
        ids = new Identifiers(this);
        switches = new Switches(this);
        localCopy = new LocalCopy(this, generation);
        barrier = new SyncBarrier(this);
        disk = new DiskMonitor(this);
        messenger = new Messenger(this);
        queries = new Queries(this);
        detector = new FailureDetector(this);
        links = new HeartbeatLinks(this);
        rejected = new RejectedHeartbeats(this);
        session = new Session(this);
        retry = new ResyncRetry(this);
        policy = new ResyncPolicy(this);
        witness = new Witness(this);
        hosts = new WitnessHosts(this);
        witnesses = new WitnessAgreement(this);
        tieBreak = new TieBreak(this);
        permit = new Permit(this);
        arbiter = new ArbiterLockState(this);
        agreement = new ProtectionAgreement(this);
        splitBrain = new SplitBrainResolution(this);
        tasks = new TaskQueue(this);
        scripts = new ScriptSequence(this);
        obstacles = new Obstacles(this);
        status = new StatusReporter(this);
        run = new Run(this);
        phase = new StoppedPhase(this);
    }

    /** A copy for one step to change. */
    Node(Node other) {
        settings = other.settings;
        clock = copy(other.clock, this);
        ids = copy(other.ids, this);
        switches = copy(other.switches, this);
        localCopy = copy(other.localCopy, this);
        barrier = copy(other.barrier, this);
        disk = copy(other.disk, this);
        messenger = copy(other.messenger, this);
        queries = copy(other.queries, this);
        detector = copy(other.detector, this);
        links = copy(other.links, this);
        rejected = copy(other.rejected, this);
        session = copy(other.session, this);
        retry = copy(other.retry, this);
        policy = copy(other.policy, this);
        witness = copy(other.witness, this);
        hosts = copy(other.hosts, this);
        witnesses = copy(other.witnesses, this);
        tieBreak = copy(other.tieBreak, this);
        permit = copy(other.permit, this);
        arbiter = copy(other.arbiter, this);
        agreement = copy(other.agreement, this);
        splitBrain = copy(other.splitBrain, this);
        tasks = copy(other.tasks, this);
        scripts = copy(other.scripts, this);
        obstacles = copy(other.obstacles, this);
        status = copy(other.status, this);
        run = copy(other.run, this);
        phase = copy(other.phase, this);
    }

    Settings settings() {
        return settings;
    }

    Run run() {
        return run;
    }

    PhaseState phase() {
        return phase;
    }

    boolean isIn(Phase id) {
        return phase.id() == id;
    }

    /** Whether this node may acknowledge writes of the application. */
    boolean isServing() {
        return phase.id().serving();
    }

    /** Changes the phase. This is the only place that does. */
    <P extends PhaseState> P enter(P next) {
        Check.that(
                phase.id().mayChangeTo(next.id()),
                "there is no transition from " + phase.id() + " to " + next.id());
        phase = next;
        return next;
    }

    /** Handles the first event of the process. */
    void start(Event.Started started) {
        clock.start(started.now());
        ids.start(started.incarnation(), started.bootId());
        localCopy.start(started);
        switches.setFailover(started.failover());
        arbiter.start();
        queries.reserveFor(started.reservedNanos());
        beginRun(started.request(), started.receiver());
    }

    /** Starts the module again in the same process, as a new incarnation. */
    void startAgain() {
        ids.nextIncarnation();
        beginRun(ModuleCommand.AUTOMATIC, false);
    }

    private void beginRun(ModuleCommand command, boolean receiverOnly) {
        run = new Run(this);
        enter(new StartingPhase(new StartAttempt(this, command, receiverOnly))).begin();
    }

    /** Applies new heartbeat settings. Requests under another protection no longer count. */
    void reconfigure(Settings.Heartbeats next) {
        long previousProtection = settings.protection().id();
        links.changeTo(next.lanIdents());
        settings = settings.with(next);
        if (previousProtection != settings.protection().id()) {
            permit.onProtectionChanged();
            arbiter.onProtectionChanged();
            witnesses.onProtectionChanged();
        }
    }

    void rename(String name, String peerName) {
        settings = settings.named(name, peerName);
    }

    /** Whether a decision waits for the disk or for the witness. */
    boolean isDeciding() {
        return barrier.isPending() || witness.isPending();
    }

    /** Abandons the decision that waits for the disk or for the witness. */
    void cancelDecision() {
        barrier.cancel();
        witness.cancel();
    }

    /** Whether no task, stop or switchover is under way. */
    boolean isStable() {
        return tasks.isDone() && !run.isStopping() && run.switchover() == Run.Switchover.NONE;
    }
}
