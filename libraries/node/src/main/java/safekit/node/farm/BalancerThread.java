package safekit.node.farm;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;

/** The thread of a {@link Balancer}. Any other thread may call the methods. */
final class BalancerThread {
    private static final long POLL_MILLIS = 50;
    private static final long LAST_TASK_SECONDS = 5;

    private final Consumer<String> failed;
    private final ScheduledExecutorService thread = Threads.scheduler("balancer");

    interface Task {
        void run() throws IOException;
    }

    /**
     * @param failed receives the reason when a task fails that nobody waits for; called by the
     *     thread
     */
    BalancerThread(Consumer<String> failed) {
        this.failed = failed;
    }

    ScheduledExecutorService executor() {
        return thread;
    }

    void run(Task task) {
        thread.execute(() -> guarded(task));
    }

    void every(long millis, Task task) {
        var _ =
                thread.scheduleWithFixedDelay(
                        () -> guarded(task), millis, millis, TimeUnit.MILLISECONDS);
    }

    private void guarded(Task task) {
        try {
            task.run();
        } catch (IOException why) {
            failed.accept("" + why.getMessage());
        } catch (RuntimeException | Error bug) {
            // An executor would swallow it.
            Thread self = Thread.currentThread();
            self.getUncaughtExceptionHandler().uncaughtException(self, bug);
        }
    }

    /**
     * Runs {@code whenDone} as soon as the condition holds, or at the deadline. A failed check is
     * repeated, because the module is waiting for the answer. Nothing runs after {@link #close}.
     */
    void when(Poll.Condition<IOException> condition, Runnable whenDone, Deadline end) {
        run(
                () -> {
                    boolean over = end.hasPassed();
                    try {
                        over = over || condition.holds();
                    } finally {
                        if (over) {
                            whenDone.run();
                        } else {
                            later(() -> when(condition, whenDone, end));
                        }
                    }
                });
    }

    private void later(Runnable again) {
        try {
            var _ = thread.schedule(again, POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closed) {
            // Those who wait ask the balancer that has replaced this one.
        }
    }

    /** Runs a task and waits for its result. */
    <T> T await(Callable<T> task) throws IOException {
        try {
            return Interrupts.orFail("the balancer", () -> thread.submit(task).get());
        } catch (ExecutionException why) {
            if (why.getCause() instanceof IOException refused) {
                throw refused;
            }
            throw new IllegalStateException("the balancer of the farm", why.getCause());
        }
    }

    /** Begins no more tasks, and waits for the one that runs. */
    void close() {
        thread.shutdownNow();
        Interrupts.run(() -> thread.awaitTermination(LAST_TASK_SECONDS, TimeUnit.SECONDS));
    }
}
