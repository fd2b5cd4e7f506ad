package safekit.linux.concurrent;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Waits for a condition that no event announces. An interrupt does not end these waits, and the
 * thread stays interrupted; only {@link #sleep} is interruptible.
 */
public final class Poll {
    /** A condition whose check can fail. */
    @FunctionalInterface
    public interface Condition<E extends Exception> {
        boolean holds() throws E;
    }

    private Poll() {}

    /** Returns false on a timeout. The condition is checked at once, and at the very end. */
    public static <E extends Exception> boolean until(
            Duration timeout, Duration interval, Condition<E> condition) throws E {
        Deadline deadline = Deadline.after(timeout);
        do {
            if (condition.holds()) {
                return true;
            }
        } while (again(deadline, interval));
        return false;
    }

    /**
     * For a loop that does more than check a condition: pauses before its next round, or returns
     * false at once if the deadline has passed.
     */
    public static boolean again(Deadline deadline, Duration interval) {
        Duration remaining = deadline.remaining();
        pause(remaining.compareTo(interval) < 0 ? remaining : interval);
        return remaining.isPositive();
    }

    /** Pauses for the whole time. */
    public static void pause(Duration time) {
        boolean interrupted = false;
        for (Deadline end = Deadline.after(time); !end.hasPassed(); ) {
            interrupted |= Thread.interrupted(); // An interrupted thread would not park.
            LockSupport.parkNanos(end.remainingNanos());
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Pauses a thread that is stopped by an interrupt. */
    public static void sleep(Duration time) throws InterruptedException {
        Thread.sleep(time);
    }
}
