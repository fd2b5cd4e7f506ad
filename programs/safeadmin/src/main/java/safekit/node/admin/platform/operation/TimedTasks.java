package safekit.node.admin.platform.operation;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;

/**
 * Runs tasks that may block for ever, for example on a disk that hangs, and waits for each only
 * until its deadline. Such a thread cannot be interrupted, so no further one is started for the
 * same key until it has ended. Thread-safe.
 */
public final class TimedTasks {
    private final Map<String, Future<?>> overdue = new ConcurrentHashMap<>();

    /** A task that was started. */
    @FunctionalInterface
    public interface Running<T> {
        /** Waits for the result. Any failure of the task becomes an IOException. */
        T await() throws IOException, TimeoutException;
    }

    public <T> Running<T> start(String key, Duration timeout, Callable<T> work) {
        overdue.values().removeIf(Future::isDone);
        if (overdue.containsKey(key)) {
            return () -> {
                throw new TimeoutException("an earlier attempt still hangs");
            };
        }
        Deadline deadline = Deadline.after(timeout);
        Future<T> task = Threads.call("timed task: " + key, work);
        return () -> {
            try {
                return deadline.await(task);
            } catch (TimeoutException late) {
                overdue.put(key, task);
                throw new TimeoutException("no answer within %s ms".formatted(timeout.toMillis()));
            } catch (ExecutionException failed) {
                Throwable cause = failed.getCause();
                throw cause != null && cause.getClass() == IOException.class
                        ? new IOException(cause.getMessage(), failed)
                        : new IOException(String.valueOf(cause), failed);
            }
        };
    }
}
