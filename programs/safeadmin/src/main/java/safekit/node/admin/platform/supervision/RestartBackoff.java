package safekit.node.admin.platform.supervision;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** Exponential backoff for restarting a crashed module. It is reset after a stable run. */
final class RestartBackoff {
    private static final Duration FIRST = Duration.ofMillis(200);
    private static final Duration LONGEST = Duration.ofSeconds(30);
    private static final Duration RESET_AFTER = Duration.ofMinutes(10);

    private final Map<String, Duration> last = new TreeMap<>();

    /**
     * The pause before the next restart.
     *
     * @param since when the process that died had been started
     */
    Duration next(String name, Instant since) {
        Duration before = last.get(name);
        boolean stable = Duration.between(since, Instant.now()).compareTo(RESET_AFTER) > 0;
        Duration pause = before == null || stable ? FIRST : before.multipliedBy(2);
        pause = pause.compareTo(LONGEST) > 0 ? LONGEST : pause;
        last.put(name, pause);
        return pause;
    }

    /** Forgets the last pause, because the module ended as it should. */
    void forget(String name) {
        last.remove(name);
    }
}
