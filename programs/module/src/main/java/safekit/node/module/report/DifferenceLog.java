package safekit.node.module.report;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import safekit.core.diagnostics.message.Message;

/**
 * Writes to the log of a running module what differs between its nodes and should not. A difference
 * that lasts only moments is left out, because an administrator configures one node after the
 * other. Not thread-safe.
 */
public final class DifferenceLog {
    static final long MIN_AGE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Journal journal;

    /** When each difference was seen first. */
    private final Map<String, Long> since = new HashMap<>();

    private final Set<String> logged = new HashSet<>();

    public DifferenceLog(Journal journal) {
        this.journal = journal;
    }

    /** Takes all differences that there are now. */
    public void seen(Collection<String> differences, long nowNanos) {
        since.keySet().retainAll(differences);
        logged.retainAll(differences);
        for (String each : differences) {
            long begin = since.computeIfAbsent(each, _ -> nowNanos);
            if (nowNanos - begin >= MIN_AGE_NANOS && logged.add(each)) {
                journal.write(Message.PRINT_EVENT.line(each).from("heart"), 0);
            }
        }
    }
}
