package safekit.replication.resync;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import safekit.core.replication.SendWindow;
import safekit.replication.primary.Answers;
import safekit.replication.primary.ChangeLocks;
import safekit.replication.primary.Sender;

/**
 * Runs the steps of a resync or verification, each while the data that it reads cannot change,
 * until the session ends. Thread-safe.
 */
public record Pieces(Sender sender, long session, long patienceNanos) {
    private static final long LOOK = TimeUnit.MILLISECONDS.toNanos(100);

    /** The System.nanoTime value at which a wait that begins now times out. */
    long deadline() {
        return System.nanoTime() + patienceNanos;
    }

    /** A piece of work whose operations must follow each other in the stream. */
    public interface Piece {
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
    void still(ChangeLocks.Hold hold, Piece piece) throws IOException, Cancelled {
        held(List.of(hold), piece, () -> this, _ -> {});
    }

    /**
     * Runs {@code reading} and then {@code sending}, while the holds block conflicting changes.
     * Other changes continue.
     */
    public <T> void held(List<ChangeLocks.Hold> holds, Reading<T> reading, Sending<T> sending)
            throws IOException, Cancelled {
        held(holds, () -> {}, reading, sending);
    }

    /**
     * Runs {@code first} with the lock, then {@code reading} and {@code sending}, while the holds
     * block conflicting changes.
     */
    public <T> void held(
            List<ChangeLocks.Hold> holds, Piece first, Reading<T> reading, Sending<T> sending)
            throws IOException, Cancelled {
        held(0, holds, first, reading, sending);
    }

    /**
     * As {@link #held(List, Reading, Sending)}, for a piece with about this many bytes of data.
     * They count against the send window while they are read, or all readers would pass it at once.
     */
    <T> void copying(
            long bytes, List<ChangeLocks.Hold> holds, Reading<T> reading, Sending<T> sending)
            throws IOException, Cancelled {
        held(bytes, holds, () -> {}, reading, sending);
    }

    /** The most data that one piece should have now. */
    long maxBytes() {
        return sender.getWithLock(() -> sender.window().pieceBytes());
    }

    private <T> void held(
            long bytes,
            List<ChangeLocks.Hold> holds,
            Piece first,
            Reading<T> reading,
            Sending<T> sending)
            throws IOException, Cancelled {
        SendWindow window = reserve(bytes);
        try {
            locked(
                    () -> {
                        holds.forEach(sender.changeLocks::hold);
                        await(holds);
                        first.run();
                    });
            T read = reading.read();
            locked(
                    () -> {
                        alive(true);
                        sending.send(read);
                    });
        } finally {
            release(holds, window, bytes);
        }
    }

    private interface Step {
        void run() throws IOException, Cancelled;
    }

    private void locked(Step step) throws IOException, Cancelled {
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
            while (!sender.changeLocks.still(hold)) {
                alive(sender.await(deadline));
            }
        }
        alive(true);
    }

    private void release(List<ChangeLocks.Hold> holds, SendWindow window, long bytes) {
        var replies = new Answers();
        sender.lock.lock();
        try {
            holds.forEach(sender.changeLocks::release);
            window.release(bytes);
            sender.changed.signalAll();
            sender.answers(replies);
        } finally {
            sender.lock.unlock();
        }
        replies.send();
    }

    /** Waits for room, and returns the window in which it has reserved these bytes. */
    private SendWindow reserve(long bytes) throws IOException, Cancelled {
        sender.lock.lock();
        try {
            room();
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
    private void room() throws IOException, Cancelled {
        long deadline = deadline();
        long polite = System.nanoTime() + LOOK;
        while (true) {
            SendWindow window = sender.window();
            boolean yields = System.nanoTime() < polite || window.isStalled(sender.now());
            if (window.isFull(SendWindow.Flow.RESYNC, sender.now())) {
                deadline = deadline(); // The window is full only while the secondary answers.
            } else if (!sender.congested() && !(yields && sender.busy())) {
                return;
            }
            alive(sender.await(deadline));
        }
    }

    /**
     * Fails when the session has ended, or when a wait has lasted too long. The caller holds the
     * lock.
     */
    public void alive(boolean inTime) throws IOException, Cancelled {
        if (!sender.forwards() || sender.session() != session) {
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
            LockSupport.parkNanos(Math.min(left, LOOK));
            locked(() -> alive(true));
        }
    }
}
