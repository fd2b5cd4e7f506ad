package safekit.replication.resync;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import safekit.core.protocol.wire.Signal;

/**
 * Tracks the requests (comparisons and listings) that the secondary has not answered yet. It must
 * answer each within {@code reitimeout}. Guarded by the sender's lock.
 */
public final class PendingRequests {
    private static final int WINDOW = 64;

    private final Map<Long, Consumer<Signal.Differences>> open = new HashMap<>();
    private final long timeoutNanos;
    private long since;

    public PendingRequests(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    /**
     * Registers the request with this sequence number. The caller has held the lock since sending
     * it, so the answer cannot arrive first. The callback runs under the lock.
     */
    public void register(long sequence, Consumer<Signal.Differences> answer) {
        if (open.isEmpty()) {
            since = System.nanoTime();
        }
        open.put(sequence, answer);
    }

    /** Called when an answer comes. One that nobody waits for is ignored. */
    public void answered(Signal.Differences answer) {
        since = System.nanoTime();
        Consumer<Signal.Differences> waiting = open.remove(answer.sequence());
        if (waiting != null) {
            waiting.accept(answer);
        }
    }

    /** Whether all requests are answered. Fails if an answer is overdue. */
    public boolean allAnswered() throws IOException {
        checkTimeout();
        return isEmpty();
    }

    public boolean isEmpty() {
        return open.isEmpty();
    }

    /** Whether another request may be sent. */
    public boolean hasCapacity() throws IOException {
        checkTimeout();
        return open.size() < WINDOW;
    }

    /** Fails when the secondary does not answer in time. */
    public void checkTimeout() throws IOException {
        if (!open.isEmpty() && System.nanoTime() - since > timeoutNanos) {
            throw new IOException("the secondary does not answer");
        }
    }
}
