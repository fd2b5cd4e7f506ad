package safekit.replication.resync;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import safekit.core.protocol.wire.Signal;

/**
 * Tracks the requests (comparisons and listings) that the secondary has not answered yet. It must
 * answer each within {@code reitimeout}. Guarded by the sender's lock.
 */
public final class OpenQuestions {
    private static final int WINDOW = 64;

    /** Handles the secondary's answer to one request, under the lock. */
    public interface Answer {
        void come(Signal.Differences answer);
    }

    private final Map<Long, Answer> open = new HashMap<>();
    private final long patienceNanos;
    private long since;

    public OpenQuestions(long patienceNanos) {
        this.patienceNanos = patienceNanos;
    }

    /**
     * Registers the request with this sequence number. The caller has held the lock since sending
     * it, so the answer cannot arrive first.
     */
    public void ask(long sequence, Answer answer) {
        if (open.isEmpty()) {
            since = System.nanoTime();
        }
        open.put(sequence, answer);
    }

    /** Called when an answer comes. One that nobody waits for is ignored. */
    public void answered(Signal.Differences answer) {
        since = System.nanoTime();
        Answer waiting = open.remove(answer.sequence());
        if (waiting != null) {
            waiting.come(answer);
        }
    }

    /** Whether all questions are answered. Fails if an answer is overdue. */
    public boolean allAnswered() throws IOException {
        inTime();
        return none();
    }

    public boolean none() {
        return open.isEmpty();
    }

    /** Whether another request may be sent. */
    public boolean room() throws IOException {
        inTime();
        return open.size() < WINDOW;
    }

    /** Fails when the secondary does not answer in time. */
    public void inTime() throws IOException {
        if (!open.isEmpty() && System.nanoTime() - since > patienceNanos) {
            throw new IOException("the secondary does not answer");
        }
    }
}
