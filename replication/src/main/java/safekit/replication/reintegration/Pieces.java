package safekit.replication.reintegration;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import safekit.replication.primary.Answers;
import safekit.replication.primary.ChangeLocks;
import safekit.replication.primary.Sender;

/** Runs the work of a reintegration piece by piece, as long as its session lasts. Thread-safe. */
public final class Pieces {
    private static final long LOOK = TimeUnit.MILLISECONDS.toNanos(100);

    private final Sender sender;
    private final long session;
    private final long patienceNanos;

    public Pieces(Sender sender, long session, long patienceNanos) {
        this.sender = sender;
        this.session = session;
        this.patienceNanos = patienceNanos;
    }

    /** The time of System.nanoTime at which a wait that begins now has lasted too long. */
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

    /** Runs a piece with the lock, while nothing can change that the hold names. */
    void still(ChangeLocks.Hold hold, Piece piece) throws IOException, Cancelled {
        held(List.of(hold), piece, () -> this, _ -> {});
    }

    /**
     * Runs {@code reading} and then {@code sending}, while the application cannot change what the
     * holds name. Everything else goes on.
     */
    public <T> void held(List<ChangeLocks.Hold> holds, Reading<T> reading, Sending<T> sending)
            throws IOException, Cancelled {
        held(holds, () -> {}, reading, sending);
    }

    /**
     * Runs {@code first} with the lock, then {@code reading} and {@code sending}, while the
     * application cannot change what the holds name.
     */
    public <T> void held(
            List<ChangeLocks.Hold> holds, Piece first, Reading<T> reading, Sending<T> sending)
            throws IOException, Cancelled {
        locked(this::room);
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
            release(holds);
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

    private void release(List<ChangeLocks.Hold> holds) {
        var replies = new Answers();
        sender.lock.lock();
        try {
            holds.forEach(sender.changeLocks::release);
            sender.changed.signalAll();
            sender.answers(replies);
        } finally {
            sender.lock.unlock();
        }
        replies.send();
    }

    /**
     * Waits until the application has room in the stream, but not for ever. An application that
     * writes faster than the secondary applies would take each free place, and the copy would never
     * end.
     */
    private void room() throws IOException, Cancelled {
        long deadline = deadline();
        long polite = System.nanoTime() + LOOK;
        while (sender.congested() || (sender.busy() && System.nanoTime() < polite)) {
            alive(sender.await(deadline));
        }
    }

    /**
     * Fails when the session is over, or when a wait has lasted too long. The caller holds the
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

    /** Waits for so long. The caller must not hold the lock. */
    void pause(long nanos) throws IOException, Cancelled {
        long end = System.nanoTime() + nanos;
        for (long left = nanos; left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(Math.min(left, LOOK));
            locked(() -> alive(true));
        }
    }
}
