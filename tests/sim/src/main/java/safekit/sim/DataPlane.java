package safekit.sim;

import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.mirror.Effect.AckRule;
import safekit.core.ha.mirror.Event;
import safekit.core.replication.Outstanding;
import safekit.sim.chance.Draw;
import safekit.sim.disk.Disk;
import safekit.sim.disk.Layout;
import safekit.sim.disk.Logbook;
import safekit.sim.network.Frame;
import safekit.sim.options.Commit;

/**
 * Simulates the replication of one module process: the application's writes on the primary, the
 * queue of the secondary, and what the module orders. Everything but the disk is lost with the
 * process.
 */
final class DataPlane {
    /** The number of the checkpoint that ends a copy. The first one opens the session. */
    private static final long COPIED = 2;

    private final Host host;
    private final World world;
    private final Disk disk;

    private final Logbook logbook;
    private final Changes changes;
    private Answers answers;
    private boolean forwards;

    private long session;
    private boolean receiving;
    private Follower follower;

    private final Copying copying;
    private long drainToken;
    private @Nullable Runnable writesFinished;
    private final Checkpointing checkpoints;
    private final Syncs syncs;
    private final Failures failures = new Failures();

    /** Frames that the secondary cannot handle before its disk responds, in their order. */
    private final ArrayDeque<Frame> stuck = new ArrayDeque<>();

    DataPlane(Host host, World world, Disk disk) {
        this.host = host;
        this.world = world;
        this.disk = disk;
        this.logbook = new Logbook(world::obeys, disk);
        this.changes = new Changes(host, world, this);
        this.copying = new Copying(host, world, this, changes);
        this.checkpoints = new Checkpointing(host, world, this, changes, this::syncFails);
        this.syncs = new Syncs(host, world);
        this.answers = new Answers(world, host.index);
        this.follower = new Follower(host, world, disk, 0, false);
    }

    /** The process has ended, perhaps because the power went. */
    List<Integer> lost(boolean power) {
        var numbers = follower.queued();
        logbook.lost(power, host.draw());
        changes.lost();
        answers = new Answers(world, host.index);
        forwards = false;
        follower = new Follower(host, world, disk, 0, false);
        session = 0;
        receiving = false;
        copying.forget();
        drainToken = 0;
        writesFinished = null;
        checkpoints.forget();
        syncs.lost();
        failures.processEnded();
        stuck.clear();
        return numbers;
    }

    boolean queued(int number) {
        return follower.queued().contains(number);
    }

    boolean queuedBlock(int block) {
        return follower.queuedBlock(block);
    }

    /** The secondary applies some of what it has received. */
    void apply(int atMost) {
        follower.apply(atMost);
    }

    boolean quiet() {
        return answers.empty() && changes.none() && !logbook.busy();
    }

    long session() {
        return session;
    }

    long newest() {
        return answers.newest();
    }

    boolean doneUpTo(long sequence) {
        return answers.doneUpTo(sequence);
    }

    // ---- the application

    void write(int place) {
        changes.want(Layout.one(place));
    }

    /** Makes any change. */
    void change(Draw draw) {
        changes.want(Layout.drawn(draw));
    }

    /** Whether a change may begin now. */
    boolean admits() {
        return host.runs()
                && host.application().mounted()
                && !failures.logIsBroken()
                && !copying.quiescing()
                && answers.accepts();
    }

    boolean unlogged() {
        return failures.unlogged();
    }

    Logbook logbook() {
        return logbook;
    }

    int memory(int place) {
        return disk.memory[place];
    }

    void put(Frame.Part part) {
        disk.memory[part.place()] = part.number();
    }

    /** Gives a change its number in the stream. Returns null when no write is answered any more. */
    Answers.@Nullable Ticket travels(List<Frame.Part> parts) {
        if (answers.nothing()) {
            return null;
        }
        var ticket = answers.begin(parts);
        if (forwards) {
            host.stream().send(new Frame.Operation(session, ticket.sequence(), parts));
        }
        return ticket;
    }

    void done(Answers.@Nullable Ticket ticket) {
        if (ticket != null) {
            answers.done(ticket);
        }
        drainedWhenQuiet();
    }

    void fsync() {
        boolean ready = host.runs() && host.application().mounted() && !host.hanging.hangs();
        boolean idle = answers.empty() && changes.none() && !host.machineFrozen();
        if (!ready || answers.nothing() || (world.commit == Commit.WRITE && !idle)) {
            return;
        }
        if (!answers.paired() && !host.machineFrozen()) {
            syncs.here(answers);
        } else if (answers.paired() && !world.acknowledgeOnReceipt && forwards) {
            syncs.onBoth(session);
        } else if (world.commit == Commit.SYNC) {
            syncs.received(answers);
        }
    }

    /**
     * Called with each pulse: notices when the secondary has not confirmed a change for too long.
     */
    void watch() {
        long oldest = answers.oldestUnconfirmed();
        boolean waits = oldest != Long.MAX_VALUE && session != 0;
        if (waits && world.agenda.now() - oldest > world.lockNanos()) {
            host.raise(now -> new Event.Stalled(now, session, "an operation waits too long"));
        }
    }

    /** Breaks the extent log of a node that serves, or a change that a secondary applies. */
    void breaks() {
        if (!host.runs()) {
            return;
        }
        if (receiving) {
            world.oracle.queueLost(host, follower.fail());
            world.oracle.mayLack(host);
        } else if (!host.serving() || !failures.breakLog()) {
            return;
        }
        world.trace(() -> "N" + host.index + " REPLICATION BREAKS");
        host.raise(now -> new Event.ReplicationFailed(now, "simulated"));
    }

    void nextSyncFails() {
        failures.failNextSync();
    }

    /** Nothing breaks from now on. What is broken stays so until it is replaced. */
    void repair() {
        failures.syncsAgain();
    }

    /** Reports that a change waits too long, whether that is true or not. */
    void stall() {
        host.raise(now -> new Event.Stalled(now, session, "simulated"));
    }

    private boolean syncFails() {
        boolean fails = failures.syncFails();
        if (fails) {
            world.trace(() -> "N" + host.index + " SYNC FAILS");
            world.oracle.mayLack(host);
        }
        return fails;
    }

    // ---- orders of the module

    void acknowledge(AckRule rule) {
        if (rule == AckRule.PAIRED && !answers.opened()) {
            world.oracle.broken("R1 node " + host.index + " is to wait for nobody: no session");
            return;
        }
        if (rule == AckRule.PAIRED) {
            logbook.endFine();
        }
        if (rule == AckRule.ALONE && !disk.generation.logValid() && failures.logGivenUp()) {
            logbook.endFine();
        }
        answers.rule(
                switch (rule) {
                    case ALONE -> Outstanding.Rule.ALONE;
                    case PAIRED -> Outstanding.Rule.PAIRED;
                    case NOTHING -> Outstanding.Rule.NOTHING;
                });
        drainedWhenQuiet();
    }

    void track(int number) {
        failures.newLog();
        logbook.track(number, !forwards);
    }

    void copy(long newSession, GenerationComparison.Copy newPlan) {
        session = newSession;
        copying.start(newSession, newPlan);
        forwards = false;
    }

    void receive(long newSession) {
        logbook.endFine();
        session = newSession;
        receiving = true;
        follower = new Follower(host, world, disk, session, true);
        var logs = disk.generation.logs();
        host.stream()
                .send(
                        new Frame.Logs(
                                session,
                                logbook.union(logs.changes()),
                                logbook.union(logs.activity())));
    }

    void lead(long ofSession) {
        logbook.endFine();
        session = ofSession;
        receiving = false;
        follower = new Follower(host, world, disk, 0, false);
        openSession();
    }

    /** Changes are sent from now on. The first checkpoint says with which number they begin. */
    void openSession() {
        answers.open();
        answers.drain(false);
        forwards = true;
        checkpoints.forget();
        checkpoints.open();
    }

    void follow(long ofSession) {
        logbook.endFine();
        session = ofSession;
        receiving = true;
        forwards = false;
        answers = new Answers(world, host.index);
        follower = new Follower(host, world, disk, session, false);
    }

    void endSession() {
        stuck.clear();
        follower.applyAll();
        answers.close();
        session = 0;
        receiving = false;
        forwards = false;
        copying.forget();
        checkpoints.forget();
        syncs.lost();
    }

    void capture(long token) {
        changes.whenMade(() -> syncDisk(token));
    }

    void syncDisk(long token) {
        if (host.hanging.hangs() && !(stuck.isEmpty() && follower.queued().isEmpty())) {
            host.hanging.write(() -> syncDisk(token));
            return;
        }
        follower.applyAll();
        host.diskWork(() -> {
            follower.applyAll();
            if (follower.forgetFailure() || syncFails()) {
                host.raise(now -> new Event.SyncFailed(now, token, "simulated"));
                return;
            }
            disk.sync();
            host.raise(now -> new Event.DiskSynced(now, token));
        });
    }

    void drain(long token) {
        answers.drain(true);
        drainToken = token;
        drainedWhenQuiet();
    }

    void finishWrites(Runnable done) {
        answers.drain(true);
        writesFinished = done;
        drainedWhenQuiet();
    }

    private void drainedWhenQuiet() {
        Runnable done = writesFinished;
        boolean paired = !answers.alone() && !answers.nothing();
        if (done != null && !(paired && (answers.awaitsSecondary() || !changes.none()))) {
            writesFinished = null;
            done.run();
        }
        if (drainToken != 0 && answers.drained() && changes.none()) {
            long token = drainToken;
            drainToken = 0;
            host.diskWork(() -> {
                if (syncFails()) {
                    host.raise(now -> new Event.SyncFailed(now, token, "simulated"));
                    return;
                }
                disk.sync();
                if (answers.alone()) {
                    logbook.saveFine();
                }
                answers.drainReturns();
                host.raise(now -> new Event.Drained(now, token));
            });
        }
    }

    void reopen() {
        logbook.discardFine();
        answers.drain(false);
        drainToken = 0;
    }

    void checkpoint(long token) {
        checkpoints.begin(token);
    }

    void retire() {
        checkpoints.retire();
    }

    // ---- the stream

    void heard(Frame frame) {
        if (frame.session() != session) {
            return;
        }
        switch (frame) {
            case Frame.Ack ack -> acked(ack.sequence());
            case Frame.Logs logs -> copying.heard(logs);
            case Frame.CheckpointDone done -> checkpointAnswered(done.number());
            case Frame.SyncDone done -> syncs.done(done.upTo());
            default -> {
                if (receiving) {
                    follows(frame);
                }
            }
        }
    }

    /** While the disk hangs, only a secondary that acknowledges on receipt can take operations. */
    private void follows(Frame frame) {
        boolean queues = frame instanceof Frame.Operation && world.acknowledgeOnReceipt;
        if (stuck.isEmpty() && (queues || !host.hanging.hangs())) {
            follower.heard(frame);
            return;
        }
        stuck.add(frame);
        host.hanging.write(() -> {
            while (!stuck.isEmpty()) {
                follower.heard(stuck.remove());
            }
        });
    }

    /** Ends the unmount when the requests that wait for the disk have been served. */
    void unmount(Runnable done) {
        if (changes.none()) {
            done.run();
        } else {
            host.hanging.write(done);
        }
    }

    private void acked(long upTo) {
        if (forwards) {
            answers.confirmed(upTo);
            drainedWhenQuiet();
        }
    }

    /** Everything was sent. */
    void copied() {
        checkpoints.send();
    }

    private void checkpointAnswered(long number) {
        if (!checkpoints.answered(number) && number == COPIED && forwards) {
            long mine = session;
            host.raise(now -> new Event.Copied(now, mine));
        }
    }
}
