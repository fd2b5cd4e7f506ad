package safekit.api.history;

import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;
import safekit.core.replication.replica.HistoryPlan;

/**
 * How far back a module's history reaches.
 *
 * @param node the one that keeps it
 * @param oldest the time of its oldest recovery point; null if it has none, or is unavailable
 * @param named how many of its points have a name
 * @param available whether that node has answered, and can read its store
 */
public record HistoryState(
        String module, String node, @Nullable String oldest, int named, boolean available)
        implements Result {
    public static HistoryState of(HistoryPlan plan, @Nullable HistoryStore store) {
        return store == null
                ? new HistoryState(plan.module(), plan.node(), null, 0, false)
                : new HistoryState(
                        plan.module(),
                        plan.node(),
                        store.points().isEmpty() ? null : store.points().getLast(),
                        store.names().size(),
                        true);
    }

    public String sentence() {
        String words;
        if (!available) {
            words = "is not available";
        } else if (oldest == null) {
            words = "has no recovery point yet";
        } else {
            words = "goes back to %.10s %s UTC".formatted(oldest, oldest.substring(11, 16));
        }
        return "%s: the history on %s %s.".formatted(module, node, words);
    }

    @Override
    public void print(Printer out) {
        out.line(sentence());
    }
}
