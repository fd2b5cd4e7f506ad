package safekit.node.module.report;

import java.time.Duration;
import safekit.linux.concurrent.Deadline;

/** Limits how often the event loop does some periodic work. Not thread-safe. */
public final class Throttle {
    private final Duration interval;
    private Deadline next = Deadline.after(Duration.ZERO);

    public Throttle(Duration interval) {
        this.interval = interval;
    }

    /** True at the first call, and then at most once in each interval. */
    public boolean tryAcquire() {
        boolean due = next.hasPassed();
        if (due) {
            next = Deadline.after(interval);
        }
        return due;
    }
}
