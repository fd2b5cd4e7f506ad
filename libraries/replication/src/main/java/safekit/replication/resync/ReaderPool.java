package safekit.replication.resync;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.ResyncPacer;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.replication.primary.Sender;
import safekit.replication.settings.FatalErrors;

/**
 * The threads that read and send files during a resync ({@code nbrei}). Work for which other work
 * waits goes first. The first failure ends all threads. Guarded by the sender's lock, except while
 * the work itself runs.
 */
public final class ReaderPool implements AutoCloseable {
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Sender sender;
    private final StepRunner steps;
    private final ArrayDeque<ResyncWork.Work> urgent = new ArrayDeque<>();
    private final ArrayDeque<ResyncWork.Work> later = new ArrayDeque<>();
    private final ResyncPacer pacer;

    /**
     * Separate from the sender's condition, which every change of the application signals: that
     * would wake all idle threads of the resync for each write.
     */
    private final Condition changed;

    private boolean paced;
    private int running;
    private boolean ended;
    private @Nullable IOException failure;
    private boolean cancelled;

    /**
     * Starts this number of reader threads.
     *
     * @param paced whether they pause for a busy application
     */
    ReaderPool(Sender sender, StepRunner steps, int threads, boolean paced) {
        this.sender = sender;
        this.steps = steps;
        this.paced = paced;
        changed = sender.lock.newCondition();
        pacer =
                sender.getWithLock(
                        () -> new ResyncPacer(System.nanoTime(), sender.changeLocks.begun()));
        for (int i = 0; i < threads; i++) {
            Threads.start("replication reads " + i, this::work);
        }
    }

    /**
     * Queues urgent work, which completes something that has begun. The caller holds the lock.
     * Never waits.
     */
    void addUrgent(ResyncWork.Work work) {
        urgent.add(work);
        wake();
    }

    /** Adds a single piece that goes before all others. The caller holds the lock. Never waits. */
    void addUrgent(ResyncWork.Piece piece) {
        urgent.addFirst(once(piece));
        wake();
    }

    private static ResyncWork.Work once(ResyncWork.Piece piece) {
        var left = new ResyncWork.@Nullable Piece[] {piece};
        return () -> {
            ResyncWork.Piece now = left[0];
            left[0] = null;
            return now;
        };
    }

    /**
     * Queues work that runs when no urgent work is left. The caller holds the lock, and asks {@link
     * #waiting} first, because this never waits.
     */
    void add(ResyncWork.Work work) {
        later.add(work);
        wake();
    }

    /** The number of work items with pieces that have not begun. The caller holds the lock. */
    int waiting() {
        return urgent.size() + later.size();
    }

    /** Whether no work is left. The caller holds the lock. */
    boolean idle() {
        return waiting() == 0 && running == 0;
    }

    /** Fails when a reader has failed, or when the session has ended. The caller holds the lock. */
    void check() throws IOException, Cancelled {
        IOException failed = failure;
        if (failed != null) {
            throw failed;
        }
        if (cancelled) {
            throw new Cancelled();
        }
        steps.checkActive(true);
    }

    /** Ends the pauses for the rest of this resync. The caller holds the lock. */
    void stopYielding() {
        paced = false;
    }

    /** Pauses while it is the application's turn. The caller holds neither the lock nor a hold. */
    void yieldToApplication() throws IOException, Cancelled {
        long pause =
                sender.getWithLock(() ->
                        paced ? pacer.pause(System.nanoTime(), sender.changeLocks.begun()) : 0);
        steps.pause(pause);
    }

    /**
     * Must be called when something changes that a caller of {@link #await} may wait for. The
     * caller holds the lock.
     */
    void wake() {
        changed.signalAll();
    }

    // The callers loop: each examines its own condition.
    @SuppressWarnings("WaitNotInLoop")
    private void awaitWake() {
        try {
            long _ = changed.awaitNanos(POLL_NANOS);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            cancelled = true;
        }
    }

    /**
     * Waits until the condition holds, without a deadline, because each wait of the readers has
     * one. The caller must not hold the lock.
     *
     * @param condition examined with the lock
     */
    void await(Poll.Condition<IOException> condition) throws IOException, Cancelled {
        sender.lock.lock();
        try {
            check();
            while (!condition.holds()) {
                awaitWake();
                check();
            }
        } finally {
            sender.lock.unlock();
        }
    }

    private void work() {
        try {
            for (ResyncWork.Piece piece = take(); piece != null; piece = take()) {
                run(piece);
            }
        } catch (RuntimeException | Error bug) {
            FatalErrors.report(bug);
            throw bug;
        }
    }

    private void run(ResyncWork.Piece piece) {
        IOException failed = null;
        boolean wasCancelled = false;
        try {
            yieldToApplication();
            piece.run();
        } catch (IOException broken) {
            failed = broken;
        } catch (Cancelled end) {
            wasCancelled = true;
        }
        sender.lock.lock();
        try {
            running--;
            failure = failure == null ? failed : failure;
            cancelled |= wasCancelled;
            wake();
        } finally {
            sender.lock.unlock();
        }
    }

    private ResyncWork.@Nullable Piece take() {
        sender.lock.lock();
        try {
            while (!ended && failure == null && !cancelled) {
                ResyncWork.Piece piece = next();
                if (piece != null) {
                    running++;
                    return piece;
                }
                awaitWake();
            }
            return null;
        } finally {
            sender.lock.unlock();
        }
    }

    private ResyncWork.@Nullable Piece next() {
        try {
            ResyncWork.Piece piece = next(urgent);
            return piece == null ? next(later) : piece;
        } catch (IOException failed) {
            failure = failed;
            wake();
            return null;
        }
    }

    private ResyncWork.@Nullable Piece next(ArrayDeque<ResyncWork.Work> from) throws IOException {
        while (!from.isEmpty()) {
            ResyncWork.Work work = from.removeFirst(); // Its next() may queue other work.
            ResyncWork.Piece piece = work.next();
            if (piece != null) {
                from.addFirst(work);
                return piece;
            }
            wake();
        }
        return null;
    }

    /** Ends the threads, without waiting for what they are doing. */
    @Override
    public void close() {
        sender.lock.lock();
        try {
            ended = true;
            urgent.clear();
            later.clear();
            wake();
        } finally {
            sender.lock.unlock();
        }
    }
}
