package safekit.core.protocol.bytes;

import java.util.EnumMap;
import java.util.Map;

/**
 * Counts the messages that a receiver refused, by reason, and keeps the last explanation for each
 * reason. Not thread-safe.
 */
public final class RefusalCounters {
    private final Map<Refusal.Reason, Long> counts = new EnumMap<>(Refusal.Reason.class);
    private final Map<Refusal.Reason, String> sentences = new EnumMap<>(Refusal.Reason.class);

    public RefusalCounters() {}

    /** Counts one refused message. */
    public void count(Refusal refusal) {
        counts.merge(refusal.reason(), 1L, Long::sum);
        sentences.put(refusal.reason(), refusal.sentence());
    }

    /** How many messages were refused for this reason. */
    public long of(Refusal.Reason reason) {
        return counts.getOrDefault(reason, 0L);
    }

    /** How many messages were refused in all. */
    public long total() {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The latest explanation for this reason; empty when no message was refused for it. */
    public String sentence(Refusal.Reason reason) {
        return sentences.getOrDefault(reason, "");
    }
}
