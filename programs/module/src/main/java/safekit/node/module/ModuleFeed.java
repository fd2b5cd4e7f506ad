package safekit.node.module;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import safekit.api.event.Event;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Interrupts;
import safekit.node.event.EventBuffer;
import safekit.node.event.EventLines;
import safekit.node.event.StoreEvents;
import safekit.node.event.Subscription;
import safekit.node.local.Answer;
import safekit.node.order.WatchWords;
import safekit.node.store.StoreListener;

/**
 * Pushes the states, resources and log lines of this process to safeadmin. They are buffered from
 * the start of the process, and sent by the thread of the watcher's connection, so the event loop
 * never waits for a watcher. Thread-safe.
 */
final class ModuleFeed {
    private static final int CAPACITY = 2048;
    private static final long MAX_CHARACTERS = 1 << 20;

    /** A watcher that has gone is noticed with the next event, or else after this time. */
    private static final Duration IDLE = Duration.ofHours(1);

    private final EventBuffer buffer = new EventBuffer(CAPACITY, MAX_CHARACTERS);
    private int watchers;

    /** The listener that fills this feed. */
    StoreListener listener() {
        return new StoreEvents(buffer, buffer::publish);
    }

    /** Answers a {@code watch} request, until the process ends or the watcher goes. */
    void watch(List<String> words, Answer answer) throws InterruptedException {
        String after = WatchWords.isFromStart(words) ? buffer.firstId() : null;
        Subscription subscription = buffer.subscribe(after, _ -> true);
        addWatchers(1);
        try {
            List<Event> events = subscription.next(IDLE);
            while (events != null && !answer.isAbandoned()) {
                if (!events.isEmpty()) {
                    answer.line(String.join("\n", events.stream().map(EventLines::print).toList()));
                }
                events = subscription.next(IDLE);
            }
        } finally {
            addWatchers(-1);
        }
    }

    /** Waits until the last events are sent to all watchers, but no longer than the timeout. */
    synchronized void finish(long timeoutMillis) {
        buffer.close();
        Deadline deadline = Deadline.after(Duration.ofMillis(timeoutMillis));
        Interrupts.run(() -> {
            while (watchers > 0 && !deadline.hasPassed()) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline.remainingNanos());
            }
        });
    }

    private synchronized void addWatchers(int count) {
        watchers += count;
        notifyAll();
    }
}
