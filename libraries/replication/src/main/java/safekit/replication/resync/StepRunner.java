package safekit.replication.resync;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import safekit.core.replication.SendWindow;
import safekit.replication.primary.ChangeLocks;
import safekit.replication.primary.ReplyBatch;
import safekit.replication.primary.Sender;

/**
 * Runs the steps of a resync or verification, each while the data that it reads cannot change,
 * until the session ends. Thread-safe.
 */
public record StepRunner(Sender sender, long session, long timeoutNanos) {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The System.nanoTime value at which a wait that begins now times out. */
    long deadline() {
        return System.nanoTime() + timeoutNanos;
    }

    /** A step of work whose operations must follow each other in the stream. */
    public interface Step {
        void run() throws IOException;
    }

    /** Reads something that cannot change now. Runs without the lock. */
    public interface Reading<T> {
        T read() throws IOException;
    }

    /** Sends what was read. Runs with the lock. */
    public interface Sending<T> {
        void send(T read) throws IOException, Cancelled;
    }

    /** Runs a step with the lock, while the hold blocks conflicting changes. */
    void runWithHold(ChangeLocks.Hold hold, Step step) throws IOException, Cancelled {
        readAndSend(List.of(hold), step, () -> this, _ -> {});
    }

    /**
     * Runs {@code reading} and then {@code sending}, while the holds block conflicting changes.
     * Other changes continue.
     */
    public <T> void readAndSend(
            List<ChangeLocks.Hold> holds, Reading<T> reading, Sending<T> sending)
            throws IOException, Cancelled {
        readAndSend(holds, () -> {}, reading, sending);
    }

    /**
     * Runs {@code first} with the lock, then {@code reading} and {@code sending}, while the holds
     * block conflicting changes.
     */
    public <T> void readAndSend(
            List<ChangeLocks.Hold> holds, Step first, Reading<T> reading, Sending<T> sending)
            throws IOException, Cancelled {
        readAndSend(0, holds, first, reading, sending);
    }

    /**
     * As {@link #readAndSend(List, Reading, Sending)}, for a step with about this many bytes of
     * data. They count against the send window while they are read, or all readers would pass it at
     * once.
     */
    <T> void copyData(
            long bytes, List<ChangeLocks.Hold> holds, Reading<T> reading, Sending<T> sending)
            throws IOException, Cancelled {
        readAndSend(bytes, holds, () -> {}, reading, sending);
    }

    /** The most data that one step should have now. */
    long maxBytes() {
        return sender.getWithLock(() -> sender.window().pieceBytes());
    }

    private <T> void readAndSend(
            long bytes,
            List<ChangeLocks.Hold> holds,
            Step first,
            Reading<T> reading,
            Sending<T> sending)
            throws IOException, Cancelled {
        SendWindow window = reserve(bytes);
        try {
            locked(() -> {
                holds.forEach(sender.changeLocks::hold);
                await(holds);
                first.run();
            });
            T read = reading.read();
            locked(() -> {
                checkActive(true);
                sending.send(read);
            });
        } finally {
            release(holds, window, bytes);
        }
    }

    private void locked(ResyncWork.Piece step) throws IOException, Cancelled {
        sender.lock.lock();
        try {
            step.run();
        } finally {
            sender.lock.unlock();
        }
    }

    private void await(List<ChangeLocks.Hold> holds) throws IOException, Cancelled {
        long deadline = deadline();
        for (ChangeLocks.Hold hold : holds) {
            while (!sender.changeLocks.isQuiescent(hold)) {
                checkActive(sender.await(deadline));
            }
        }
        checkActive(true);
    }

    private void release(List<ChangeLocks.Hold> holds, SendWindow window, long bytes) {
        var replies = new ReplyBatch();
        sender.lock.lock();
        try {
            holds.forEach(sender.changeLocks::release);
            window.release(bytes);
            sender.changed.signalAll();
            sender.collectReplies(replies);
        } finally {
            sender.lock.unlock();
        }
        replies.send();
    }

    /** Waits for room, and returns the window in which it has reserved these bytes. */
    private SendWindow reserve(long bytes) throws IOException, Cancelled {
        sender.lock.lock();
        try {
            awaitCapacity();
            sender.window().reserve(bytes);
            return sender.window();
        } finally {
            sender.lock.unlock();
        }
    }

    /**
     * Waits for room in the send window, and until the application has room in the stream. The
     * second wait is short while the stream moves: an application that writes faster than the
     * secondary applies would take each free place, and the copy would never end.
     */
    private void awaitCapacity() throws IOException, Cancelled {
        long deadline = deadline();
        long yieldUntil = System.nanoTime() + POLL_NANOS;
        while (true) {
            SendWindow window = sender.window();
            boolean yields = System.nanoTime() < yieldUntil || window.isStalled(sender.now());
            if (window.isFull(SendWindow.Flow.RESYNC, sender.now())) {
                deadline = deadline(); // The window is full only while the secondary answers.
            } else if (!sender.isCongested() && !(yields && sender.isBusy())) {
                return;
            }
            checkActive(sender.await(deadline));
        }
    }

    /**
     * Fails when the session has ended, or when a wait has lasted too long. The caller holds the
     * lock.
     */
    public void checkActive(boolean inTime) throws IOException, Cancelled {
        if (!sender.isReplicating() || sender.session() != session) {
            throw new Cancelled();
        }
        if (!inTime) {
            throw new IOException("the secondary does not answer");
        }
    }

    /** Sleeps, but fails if the session ends. The caller must not hold the lock. */
    void pause(long nanos) throws IOException, Cancelled {
        long end = System.nanoTime() + nanos;
        for (long left = nanos; left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(Math.min(left, POLL_NANOS));
            locked(() -> checkActive(true));
        }
    }
}
