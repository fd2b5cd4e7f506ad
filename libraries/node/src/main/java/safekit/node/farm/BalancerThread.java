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

    private final Consumer<String> onFailure;
    private final ScheduledExecutorService thread = Threads.scheduler("balancer");

    interface Task {
        void run() throws IOException;
    }

    /**
     * @param onFailure called on this thread with the reason when an asynchronous task fails
     */
    BalancerThread(Consumer<String> onFailure) {
        this.onFailure = onFailure;
    }

    ScheduledExecutorService executor() {
        return thread;
    }

    void run(Task task) {
        schedule(() -> runGuarded(task), 0);
    }

    void every(long millis, Task task) {
        var _ =
                thread.scheduleWithFixedDelay(
                        () -> runGuarded(task), millis, millis, TimeUnit.MILLISECONDS);
    }

    private void runGuarded(Task task) {
        try {
            task.run();
        } catch (IOException e) {
            onFailure.accept("" + e.getMessage());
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
    void when(Poll.Condition<IOException> condition, Runnable whenDone, Deadline deadline) {
        run(() -> {
            boolean done = deadline.hasPassed();
            try {
                done = done || condition.holds();
            } finally {
                if (done) {
                    whenDone.run();
                } else {
                    schedule(() -> when(condition, whenDone, deadline), POLL_MILLIS);
                }
            }
        });
    }

    private void schedule(Runnable task, long delayMillis) {
        try {
            var _ = thread.schedule(task, delayMillis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closed) {
            // The next balancer has its own link, and FarmTraffic registers pending waits with it.
        }
    }

    /** Runs a task and waits for its result. */
    <T> T await(Callable<T> task) throws IOException {
        try {
            return Interrupts.orFail("the balancer", () -> thread.submit(task).get());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IllegalStateException("the balancer of the farm", e.getCause());
        }
    }

    /** Discards the queued tasks and waits for the running one. */
    void close() {
        thread.shutdownNow();
        Interrupts.run(() -> thread.awaitTermination(LAST_TASK_SECONDS, TimeUnit.SECONDS));
    }
}
