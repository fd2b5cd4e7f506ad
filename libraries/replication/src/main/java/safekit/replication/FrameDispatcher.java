package safekit.replication;

import safekit.core.ha.mirror.Control;
import safekit.core.ha.mirror.Event;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.ReplicaSignal;
import safekit.core.protocol.wire.Signal;
import safekit.core.replication.Outstanding;
import safekit.linux.concurrent.Threads;
import safekit.linux.sys.CallFailed;
import safekit.replication.primary.Sender;
import safekit.replication.resync.OwnerCheck;
import safekit.replication.resync.Resync;
import safekit.replication.secondary.Secondary;
import safekit.replication.settings.ReplicationSettings;
import safekit.replication.settings.Report;
import safekit.replication.stream.Connection;
import safekit.replication.stream.Link;
import safekit.replication.verification.Verifications;

/**
 * Gives each message that arrives on the stream to the object that handles it. Runs on the thread
 * that reads the stream.
 */
final class FrameDispatcher implements Connection.Listener {
    private static final int MISSED_PULSES = 4;

    private final ReplicationEngine owner;
    private final ReplicationSettings settings;
    private final Sender sender;
    private final Secondary secondary;
    private final Resync resync;
    private final Barriers barriers;
    private final Report report;
    private final Verifications verifications;
    private long lastActivityNanos = System.nanoTime();
    private volatile long lastControlNanos = System.nanoTime();

    FrameDispatcher(
            ReplicationEngine owner,
            ReplicationSettings settings,
            Sender sender,
            Secondary secondary,
            Resync resync,
            Barriers barriers,
            Report report,
            Verifications verifications) {
        this.owner = owner;
        this.settings = settings;
        this.sender = sender;
        this.secondary = secondary;
        this.resync = resync;
        this.barriers = barriers;
        this.report = report;
        this.verifications = verifications;
    }

    /** Whether the peer's state machine runs, and its pulses arrive on the stream. */
    boolean isPeerHeard() {
        return System.nanoTime() - lastControlNanos < MISSED_PULSES * settings.pulseNanos();
    }

    @Override
    public void control(Control control) {
        lastControlNanos = System.nanoTime();
        owner.raise(now -> new Event.ControlReceived(now, control));
    }

    @Override
    public void frame(Link link, Connection.Frame frame) throws Refused {
        long at = System.nanoTime();
        if (at - lastActivityNanos >= settings.pulseNanos()) {
            lastActivityNanos = at;
            owner.raise(Event.StreamActive::new);
        }
        switch (frame.type()) {
            case OPERATIONS, CHECKPOINT, RETIRE, ASYNC -> secondary.frame(link, frame);
            case ACK -> acknowledged(frame.acknowledged(settings.acknowledgeOnReceipt()), false);
            case REPLICA -> {
                var signal = (ReplicaSignal) frame.signal();
                secondary.runInOrder(link, frame, () -> owner.follow(signal));
            }
            default -> signal(frame.signal());
        }
    }

    @Override
    public void caughtUp(Link link) {
        secondary.caughtUp(link);
    }

    /**
     * The secondary begins a sync when it has applied all before it, so the result confirms them.
     */
    private void acknowledged(long upTo, boolean synced) throws Refused {
        var newest = new long[] {Long.MAX_VALUE};
        sender.locked(() -> {
            Outstanding outstanding = sender.inFlight().outstanding();
            newest[0] = sender.isReplicating() ? outstanding.newest() : Long.MAX_VALUE;
            if (sender.isReplicating() && upTo <= newest[0]) {
                sender.confirmed(upTo);
                if (synced) {
                    outstanding.remoteSynced(upTo);
                }
            }
        });
        if (upTo > newest[0]) {
            throw new Refused(
                    Refusal.Reason.OUT_OF_ORDER,
                    "operation %d is confirmed, the newest is %d".formatted(upTo, newest[0]));
        }
    }

    private void signal(Signal signal) throws Refused {
        switch (signal) {
            case Signal.CheckpointDone(long number) -> {
                if (!resync.checkpointed(number)) {
                    barriers.checkpointSynced(number, sender.session());
                }
            }
            case Signal.SyncDone(long sequence, int error) -> {
                if (error == 0) {
                    acknowledged(sequence, true);
                } else {
                    var failed = new CallFailed("the secondary's disk", error);
                    owner.stall("" + failed.getMessage());
                }
            }
            case Signal.Differences differences ->
                    sender.locked(() -> {
                        resync.answered(differences);
                        verifications.answered(differences);
                    });
            case Signal.ExtentsPart part -> resync.logPartReceived(part);
            case Signal.Goodbye(var why, var sentence) ->
                    report.note("the peer ends the stream: " + why + " " + sentence);
            case Signal.Owner owner ->
                    // The lookup may block on a directory service.
                    Threads.start("replication owners", () -> OwnerCheck.compare(owner, report));
            case Signal.Verify(long number) -> verifications.requested(number);
            case Signal.Verified verified -> verifications.verified(verified);
            case Signal.Checkpoint c -> {}
            case Signal.Retire r -> {}
            case Signal.Async a -> {}
            case ReplicaSignal _ -> {}
        }
    }

    @Override
    public void down(String why) {
        owner.raise(now -> new Event.StreamDown(now, why));
    }

    @Override
    public void writable() {
        sender.locked(() -> {});
    }
}
