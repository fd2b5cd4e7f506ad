package safekit.linux.concurrent;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The end of a timeout. Setting the system's clock does not move it. */
public final class Deadline {
    /** A timeout that never expires in practice, and cannot overflow a count of nanoseconds. */
    public static final Duration UNLIMITED = Duration.ofDays(36_500);

    private final long endNanos;

    private Deadline(long endNanos) {
        this.endNanos = endNanos;
    }

    public static Deadline after(Duration timeout) {
        Duration limited = timeout.compareTo(UNLIMITED) > 0 ? UNLIMITED : timeout;
        return new Deadline(System.nanoTime() + limited.toNanos());
    }

    public static Deadline never() {
        return after(UNLIMITED);
    }

    public boolean hasPassed() {
        return remainingNanos() == 0;
    }

    /** Waits for a task until this deadline. An interrupt ends the wait, and stays set. */
    public <T extends @Nullable Object> T await(Future<T> task)
            throws ExecutionException, TimeoutException, InterruptedIOException {
        try {
            return task.get(remainingNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /** Zero when the deadline has passed. */
    public Duration remaining() {
        return Duration.ofNanos(remainingNanos());
    }

    /** Zero when the deadline has passed. */
    public long remainingNanos() {
        return Math.max(0, endNanos - System.nanoTime());
    }
}
