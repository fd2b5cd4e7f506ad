package safekit.linux.concurrent;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Repeats a task in a thread of its own, with a pause after each run. An exception of the task goes
 * to the process's handler of uncaught exceptions, so the task never stops unnoticed.
 */
public final class PeriodicTask implements AutoCloseable {
    private final String name;
    private final Duration interval;
    private final Interrupts.Action<RuntimeException> task;
    private final Semaphore wakeUps = new Semaphore(0);
    private volatile boolean closed;

    public PeriodicTask(String name, Duration interval, Interrupts.Action<RuntimeException> task) {
        this.name = name;
        this.interval = interval;
        this.task = task;
    }

    /** The first run begins at once. */
    public void start() {
        startAfter(Duration.ZERO);
    }

    public void startAfter(Duration delay) {
        Threads.start(
                name,
                () -> {
                    for (pause(delay); !closed; pause(interval)) {
                        task.run();
                    }
                });
    }

    /** Ends the current pause, or skips the next one if the task is running. */
    public void wake() {
        wakeUps.release();
    }

    private void pause(Duration time) throws InterruptedException {
        if (wakeUps.tryAcquire(time.toNanos(), TimeUnit.NANOSECONDS)) {
            wakeUps.drainPermits();
        }
    }

    /** Prevents further runs. A run in progress is neither interrupted nor awaited. */
    @Override
    public void close() {
        closed = true;
        wake();
    }
}
