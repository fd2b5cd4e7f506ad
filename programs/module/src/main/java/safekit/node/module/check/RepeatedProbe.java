package safekit.node.module.check;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.node.probe.Probe;

/**
 * Asks a probe repeatedly while its window is open. It has its own thread, so that a probe that
 * hangs holds up no other one. Thread-safe.
 */
final class RepeatedProbe implements CheckerTask {
    private static final Duration SHORTEST = Duration.ofMillis(100);

    private final String name;
    private final Duration interval;
    private final Probe probe;
    private final Answered answered;
    private @Nullable Thread thread;
    private long window;
    private Deadline next = Deadline.never();
    private boolean closed;

    /** Receives each answer, with the window in which the question was asked. */
    interface Answered {
        void came(long window, Probe.Answer answer);
    }

    /**
     * @param interval from one question to the next
     */
    RepeatedProbe(String name, Duration interval, Probe probe, Answered answered) {
        this.name = name;
        this.interval = interval.compareTo(SHORTEST) < 0 ? SHORTEST : interval;
        this.probe = probe;
        this.answered = answered;
    }

    @Override
    public synchronized void window(long number) {
        window = number;
        next = Deadline.after(Duration.ZERO);
        if (number != 0 && thread == null && !closed) {
            thread = Threads.start(name, this::run);
        }
        notifyAll();
    }

    @Override
    public synchronized void end() {
        closed = true;
        notifyAll();
    }

    @Override
    public void close() {
        end();
    }

    private void run() throws InterruptedException {
        for (long asked = awaitTurn(); asked != 0; asked = awaitTurn()) {
            answered.came(asked, probe.result());
        }
    }

    /** Waits until it is time to ask. Returns the number of the open window; 0 after the end. */
    private synchronized long awaitTurn() throws InterruptedException {
        while (!closed) {
            if (window == 0) {
                wait();
            } else if (!next.hasPassed()) {
                TimeUnit.NANOSECONDS.timedWait(this, next.remainingNanos());
            } else {
                next = Deadline.after(interval);
                return window;
            }
        }
        return 0;
    }
}
