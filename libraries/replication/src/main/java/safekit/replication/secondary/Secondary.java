package safekit.replication.secondary;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.FrameReader;
import safekit.core.protocol.wire.OperationCursor;
import safekit.core.protocol.wire.Signal;
import safekit.core.replication.FileId;
import safekit.core.replication.Receiver;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Threads;
import safekit.replication.settings.Report;
import safekit.replication.stream.Connection;
import safekit.replication.stream.Link;
import safekit.replication.tree.FailureMessages;
import safekit.replication.tree.TreeAccess;

/**
 * Receives the operations of the primary, confirms them, and applies them in order on one thread.
 * What was received is applied even when the session has ended. Thread-safe.
 */
public final class Secondary {
    /** What became of what the secondary had received. */
    public enum Outcome {
        /** All of it is applied, or the state machine was told that it is not. */
        APPLIED,
        /** Something that was confirmed cannot be applied, and the state machine may not know. */
        LOST,
        /** The process ends. */
        CLOSED
    }

    static final String ROLE_CHANGED = "this node has left its role as secondary";
    private static final long IDLE_NANOS = 1_000_000_000;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    private final TreeAccess tree;
    private final FailureMessages failureMessages;
    private final Acknowledger acknowledger;
    private final OperationRunner runner;
    private final Report report;
    private final Consumer<String> failure;
    private final CheckpointListener held;
    private final VerificationResults verification;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Backlog backlog = new Backlog();
    private final OperationCursor applied = new OperationCursor();

    /** Whether an operation of the current session could not be applied. */
    private boolean failed;

    /**
     * Whether the session ended after an operation had failed, perhaps before the state machine
     * knew of the failure. {@link #awaitApplied} then reports it.
     */
    private boolean failureUnreported;

    /** Whether confirmed operations could not be applied after their session was over. */
    private boolean lost;

    /** Checkpoints that are on this disk and not confirmed to the primary yet, by their number. */
    private final Map<Long, QueuedFrame> unconfirmed = new HashMap<>();

    private volatile boolean closed;
    private final Thread applierThread;
    private QueuedFrame.@Nullable Session session;
    private volatile @Nullable Freeze freeze;
    private volatile @Nullable SpoolHold hold;

    /**
     * Starts the thread that applies operations to this tree.
     *
     * @param failureMessages says why something failed
     * @param diskExecutor where the disk is synced
     * @param report called when a resync is applied, and for each file that it copies
     * @param failure called once when something cannot be applied
     * @param held called when a checkpoint is on the disk; {@link #confirm} answers the primary
     * @param verification what a verification finds
     */
    public Secondary(
            TreeAccess tree,
            FailureMessages failureMessages,
            Acknowledger acknowledger,
            Executor diskExecutor,
            Report report,
            Consumer<String> failure,
            CheckpointListener held,
            VerificationResults verification) {
        this.tree = tree;
        this.failureMessages = failureMessages;
        this.acknowledger = acknowledger;
        this.runner = new OperationRunner(tree, diskExecutor, () -> closed);
        this.report = report;
        this.failure = failure;
        this.held = held;
        this.verification = verification;
        applierThread = Threads.start("replication applies", this::work);
    }

    /** Logs a file that is copied, with {@code reidetail}. */
    private void reportCopied(FileId file) {
        if (!report.detailed()) {
            return;
        }
        try {
            tree.path(file).ifPresent(report::brought);
        } catch (IOException unnamed) {
            report.note("the name of a copied file is unknown: " + unnamed.getMessage());
        }
    }

    /**
     * Begins to take operations of this session. During a resync the listener is notified what is
     * overwritten.
     */
    public void begin(long id, boolean resync, OverwriteListener listener) {
        locked(() -> {
            failed = false;
            unconfirmed.clear();
            // A lost change is in the primary's activity log, so a resync copies it.
            failureUnreported &= !resync;
            lost &= !resync;
            abortFreeze(ROLE_CHANGED);
            acknowledger.begin();
            var applier = new Applier(tree, resync, listener, this::reportCopied, verification);
            session = new QueuedFrame.Session(id, new Receiver(id), applier);
        });
    }

    /**
     * Ends the session: no more frames are taken. What was received is still applied, unless that
     * has failed.
     */
    public void end() {
        locked(() -> {
            abortFreeze(ROLE_CHANGED);
            failureUnreported |= failed;
            failed = false;
            queueCloseFiles();
            session = null;
        });
    }

    /**
     * Queues an item after everything received that sets the modification times of the written
     * files and closes them. The caller holds the lock.
     */
    private void queueCloseFiles() {
        QueuedFrame.Session now = session;
        if (now != null) {
            backlog.add(new QueuedFrame(now, null, 0, null, 0, 0, false, 0, null));
            changed.signalAll();
        }
    }

    /** Waits until {@link #close} has taken effect, however long the disk hangs. */
    public void awaitClosed() {
        Interrupts.run(applierThread::join);
    }

    /** Ends the applier thread. After this nothing changes the tree, unless the disk hangs. */
    public void close() {
        locked(() -> closed = true);
        abortFreeze(ROLE_CHANGED);
        Interrupts.run(() -> applierThread.join(CLOSE_TIMEOUT));
    }

    /**
     * Waits until everything is applied that was received before this call. After a failure it
     * waits until the state machine has ended the session. A failure is returned once.
     */
    public Outcome awaitApplied(long timeoutNanos) {
        lock.lock();
        try {
            abortFreeze(ROLE_CHANGED);
            while (isHeld() && !closed) {
                Objects.requireNonNull(hold).markAwaited();
                changed.awaitUninterruptibly();
            }
            long left = timeoutNanos;
            queueCloseFiles();
            long end = backlog.end();
            while (!closed && !lost && (failed || !backlog.passed(end))) {
                if (!failed) {
                    changed.awaitUninterruptibly();
                } else if (left > 0) {
                    left = changed.awaitNanos(left);
                } else {
                    return Outcome.LOST;
                }
            }
            boolean whole = !lost && !failureUnreported;
            failureUnreported = false;
            return closed ? Outcome.CLOSED : whole ? Outcome.APPLIED : Outcome.LOST;
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            return Outcome.CLOSED;
        } finally {
            lock.unlock();
        }
    }

    private void locked(Runnable action) {
        lock.lock();
        try {
            action.run();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    // ---- backups

    /** Freezes the files after everything that was received so far, or fails with the reason. */
    public Freeze freeze(Freeze.Source source) throws IOException {
        lock.lock();
        try {
            QueuedFrame.Session now = session;
            if (now == null || !accepts(now)) {
                throw new IOException(ROLE_CHANGED);
            }

            if (isFrozen()) {
                throw new IOException("another backup is running");
            }
            if (verification.blocksFreeze()) {
                throw new IOException("rfsverify is running");
            }
            var next =
                    new Freeze(
                            source,
                            acknowledger.onReceipt(),
                            () -> backlog.isFull() || !acknowledger.onReceipt(),
                            each -> beginHold(now, each),
                            () -> locked(() -> {}));
            freeze = next;
            backlog.add(QueuedFrame.freeze(now));
            changed.signalAll();
            return next;
        } finally {
            lock.unlock();
        }
    }

    public boolean isFrozen() {
        Freeze latest = freeze;
        return latest != null && !latest.isFinished();
    }

    private void abortFreeze(String why) {
        Freeze latest = freeze;
        if (latest != null) {
            latest.abort(why);
        }
    }

    private boolean isHeld() {
        SpoolHold latest = hold;
        return latest != null && !latest.isFinished();
    }

    /** Changes can wait only if they are acknowledged on receipt. */
    private boolean beginHold(QueuedFrame.Session frozen, SpoolHold next) {
        lock.lock();
        try {
            if (!accepts(frozen) || !acknowledger.onReceipt()) {
                return false;
            }
            hold = next;
            backlog.add(QueuedFrame.hold(frozen));
            changed.signalAll();
            return true;
        } finally {
            lock.unlock();
        }
    }

    // ---- the reader thread

    /** Work for the applier thread. Its failure counts like that of an operation. */
    public interface Action {
        void run() throws IOException;
    }

    /** Runs the action at this frame's position in the stream, unless something before it fails. */
    public void runInOrder(Link link, Connection.Frame frame, Action action) {
        locked(() -> {
            QueuedFrame.Session now = session;
            if (now != null && frame.reader().session() == now.id() && !failed) {
                backlog.add(new QueuedFrame(now, link, 0, null, 0, 0, false, 0, action));
            }
        });
    }

    /** Takes a frame that has arrived. Waits while too much is to be applied. */
    public void frame(Link link, Connection.Frame frame) throws Refused {
        if (backlog.isFull()) {
            caughtUp(link); // Acknowledge the earlier frames before blocking.
        }
        lock.lock();
        try {
            QueuedFrame.Session now = session;
            if (now == null || frame.reader().session() != now.id() || failed) {
                return;
            }
            switch (frame.type()) {
                case OPERATIONS -> operations(now, link, frame.reader(), frame.bytes());
                case CHECKPOINT -> checkpoint(now, link, frame);
                case RETIRE -> {
                    if (frame.signal() instanceof Signal.Retire(long number)) {
                        now.receiver().retire(now.id(), number);
                    }
                }
                case ASYNC -> {
                    if (frame.signal() instanceof Signal.Async(boolean receipt)) {
                        acknowledger.setOnReceipt(receipt);
                        if (!receipt && isHeld()) {
                            abortFreeze("async was changed to none");
                        }
                        acknowledger.acknowledge(link, now.id(), now.receiver());
                        link.wake();
                    }
                }
                default -> {}
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Called when all frames that had arrived were taken. They are confirmed together, and then
     * applied.
     */
    public void caughtUp(Link link) {
        if (acknowledger.onReceipt() && acknowledge(link)) {
            link.flush();
        }
        lock.lock();
        try {
            if (session != null) { // A primary's applier must not wake for each acknowledgement.
                changed.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Whether this secondary still applies the frames of this session. */
    private boolean accepts(QueuedFrame.Session now) {
        return now.equals(session) && !failed && !closed;
    }

    private void operations(QueuedFrame.Session now, Link link, FrameReader frame, ByteBuffer bytes)
            throws Refused {
        while (backlog.isFull() && accepts(now)) {
            changed.awaitUninterruptibly();
        }
        if (!accepts(now)) {
            return;
        }
        now.receiver().frame(frame.session(), frame.sequence());
        int count = backlog.add(now, link, frame, bytes);
        for (int i = 0; i < count; i++) {
            now.receiver().operation();
        }
    }

    private boolean acknowledge(Link link) {
        lock.lock();
        try {
            QueuedFrame.Session now = session;
            if (now == null || failed || !acknowledger.isDue(now.receiver())) {
                return false;
            }
            acknowledger.acknowledge(link, now.id(), now.receiver());
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void checkpoint(QueuedFrame.Session now, Link link, Connection.Frame frame)
            throws Refused {
        if (frame.signal() instanceof Signal.Checkpoint(long number, long after)) {
            now.receiver().checkpoint(now.id(), number, after);
            backlog.add(new QueuedFrame(now, link, 0, null, 0, 0, false, number, null));
        }
    }

    // ---- the applier thread

    private void work() {
        @Nullable Applier last = null;
        QueuedFrame item = next(null);
        while (item != null) {
            try {
                last = item.session().applier().after(last);
                work(item, item.link());
            } catch (IOException | Refused broken) {
                item.session().applier().abandon();
                fail(item.session(), failureMessages.of(broken));
            }
            item = next(item);
        }
        if (last != null) {
            last.close();
        }
    }

    private void work(QueuedFrame item, @Nullable Link link) throws IOException, Refused {
        if (item.isFreeze()) {
            try {
                item.session().applier().closeWrittenFiles();
            } finally {
                Objects.requireNonNull(freeze).begin(); // A failure aborts it.
            }
            return;
        }
        if (item.isHold()) {
            var frames = new SpoolHold.Frames(lock, changed, backlog, item.session(), () -> closed);
            Objects.requireNonNull(hold).run(frames, runner, each -> work(each, each.link()));
            return;
        }
        if (link == null) {
            runner.awaitOrderedSyncs();
            item.session().applier().closeWrittenFiles();
            return;
        }
        boolean endsWithSync = false;
        if (item.action() != null) {
            item.session().applier().closeWrittenFiles();
            item.action().run();
        } else if (item.checkpoint() > 0) {
            checkpointReached(item);
        } else {
            apply(item, Objects.requireNonNull(item.slab()).bytes());
            endsWithSync = runner.answersLastOperation();
            link.flush();
        }
        // Also after a checkpoint, because the acknowledgement before it was deferred.
        if (!acknowledger.onReceipt() && acknowledgeApplied(item, link)) {
            acknowledger.send(link, endsWithSync);
        }
    }

    /** Marks the previous item as done, and waits for the next one; null when the process ends. */
    private @Nullable QueuedFrame next(@Nullable QueuedFrame before) {
        lock.lock();
        try {
            if (before != null) {
                backlog.done(before);
                changed.signalAll();
                closeFilesWhenIdle(before.link() != null);
            }
            while (backlog.isEmpty() && !closed) {
                changed.awaitUninterruptibly();
            }
            return closed ? null : backlog.take();
        } finally {
            lock.unlock();
        }
    }

    /** Closes the written files when nothing follows for a while. The caller holds the lock. */
    private void closeFilesWhenIdle(boolean done) {
        try {
            long left = done ? IDLE_NANOS : 0;
            while (left > 0 && backlog.isEmpty() && !closed) {
                left = changed.awaitNanos(left);
            }
            if (done && backlog.isEmpty()) {
                queueCloseFiles();
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Called when an operation could not be applied. The rest of its session is dropped. After an
     * interrupted resync that is harmless, because everything will be copied again.
     */
    private void fail(QueuedFrame.Session of, String why) {
        abortFreeze(why);
        var mustReport = new boolean[1];
        locked(() -> {
            backlog.drop(of);
            boolean current = of.equals(session);
            mustReport[0] = current || !of.applier().isResyncing();
            failed |= current;
            lost |= !current && mustReport[0];
        });
        if (mustReport[0]) {
            failure.accept(why);
        }
    }

    private void apply(QueuedFrame item, ByteBuffer bytes) throws IOException, Refused {
        long sequence = item.sequence();
        applied.reset(bytes.duplicate(), item.from(), item.to(), item.newer());
        try {
            while (applied.next()) {
                runner.run(item.session().applier(), item.peer(), applied, bytes, sequence);
                sequence++;
            }
        } finally {
            applied(item, sequence);
        }
    }

    private void applied(QueuedFrame item, long endSequence) {
        Receiver receiver = item.session().receiver();
        locked(() -> LongStream.range(item.sequence(), endSequence).forEach(receiver::applied));
    }

    /**
     * Confirms what was applied. While more follows at once, several operations are confirmed
     * together.
     */
    private boolean acknowledgeApplied(QueuedFrame item, Link link) {
        lock.lock();
        try {
            boolean batchFull = acknowledger.isBatchFull(item.session().receiver());
            boolean now = item.session().equals(session) && (batchFull || !backlog.frameFollows());
            return now && acknowledge(link);
        } finally {
            lock.unlock();
        }
    }

    /** Is notified of a checkpoint that is on the disk. */
    public interface CheckpointListener {
        void accept(long session, long number);
    }

    /**
     * Called when the state machine has noted the checkpoint. The primary may then forget what came
     * before.
     */
    public void confirm(long sessionId, long number) {
        var reached = new ArrayList<QueuedFrame>();
        locked(() -> {
            QueuedFrame item = unconfirmed.remove(number);
            if (item != null && item.session().id() == sessionId) {
                reached.add(item);
            }
        });
        for (QueuedFrame item : reached) {
            item.peer().answer(new Signal.CheckpointDone(number));
        }
    }

    /**
     * Called when everything before a checkpoint is applied. Syncs the disk, and then tells the
     * state machine.
     */
    private void checkpointReached(QueuedFrame item) throws IOException {
        item.session().applier().closeWrittenFiles();
        if (item.checkpoint() > 1 && item.session().applier().isResyncing()) {
            report.received(item.session().applier().endResync());
        }
        runner.runAsync(() -> {
            try {
                tree.syncAll();
                locked(() -> {
                    item.session().receiver().synced(item.checkpoint());
                    unconfirmed.put(item.checkpoint(), item);
                });
                held.accept(item.session().id(), item.checkpoint());
            } catch (IOException error) {
                fail(item.session(), failureMessages.of(error));
            }
        });
    }
}
