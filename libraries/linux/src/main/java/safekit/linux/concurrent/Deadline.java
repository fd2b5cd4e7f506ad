package safekit.linux.concurrent;

import java.time.Duration;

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

    /** Zero when the deadline has passed. */
    public Duration remaining() {
        return Duration.ofNanos(remainingNanos());
    }

    /** Zero when the deadline has passed. */
    public long remainingNanos() {
        return Math.max(0, endNanos - System.nanoTime());
    }
}
