package safekit.node.admin.monitoring;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import safekit.core.base.DisplayState;
import safekit.core.web.RateLimit;
import safekit.linux.concurrent.Poll;

/**
 * Limits how often network clients make safeadmin ask a module process for its state. Requests that
 * arrive in the meantime share the next answer, so no answer is older than its request.
 * Thread-safe.
 */
public final class SharedStates {
    private static final int BURST = 20;
    private static final Duration INTERVAL = Duration.ofMillis(10);

    /** Asks the module process. */
    public interface Source {
        DisplayState of(String module) throws IOException;
    }

    private final Source source;
    private final Map<String, Question> questions = new ConcurrentHashMap<>();

    public SharedStates(Source source) {
        this.source = source;
    }

    /**
     * @param module must be configured, because each name is remembered
     */
    DisplayState of(String module) throws IOException {
        return questions.computeIfAbsent(module, _ -> new Question()).ask(module);
    }

    private final class Question {
        private final ReentrantLock turn = new ReentrantLock(true);
        private final RateLimit rate = new RateLimit(BURST, INTERVAL, System.nanoTime());
        private @Nullable DisplayState answer;
        private long askedAt;

        DisplayState ask(String module) throws IOException {
            long arrived = System.nanoTime();
            turn.lock();
            try {
                if (answer != null && askedAt - arrived > 0) {
                    return answer;
                }
                Poll.pause(Duration.ofNanos(rate.reserve(System.nanoTime())));
                answer = null;
                askedAt = System.nanoTime();
                answer = source.of(module);
                return answer;
            } finally {
                turn.unlock();
            }
        }
    }
}
