package safekit.node.admin.imports;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.linux.concurrent.Deadline;

/**
 * Keeps one survey for the proposals of a dialog, each answer of which is a request of its own. A
 * plan never uses it. Thread-safe.
 *
 * @param isUsable false for the first request of a dialog, which always surveys the source
 */
record LastSurvey(AtomicReference<@Nullable Entry> entry, boolean isUsable) {
    private static final Duration LIFETIME = Duration.ofMinutes(30);

    record Entry(String key, Object survey, Deadline expiry) {}

    interface Surveyor<T> {
        T survey() throws IOException, CommandFailed;
    }

    /**
     * @param key the answers on which the survey depends
     */
    <T> T get(Class<T> type, String key, Surveyor<T> surveyor) throws IOException, CommandFailed {
        Entry last = entry.get();
        if (isUsable
                && last != null
                && last.key().equals(key)
                && type.isInstance(last.survey())
                && !last.expiry().hasPassed()) {
            return type.cast(last.survey());
        }
        entry.set(null);
        T survey = surveyor.survey();
        entry.set(new Entry(key, survey, Deadline.after(LIFETIME)));
        return survey;
    }
}
