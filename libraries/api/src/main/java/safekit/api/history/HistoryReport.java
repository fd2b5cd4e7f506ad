package safekit.api.history;

import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;
import safekit.core.replication.replica.HistoryPlan;

/**
 * The result of {@code point list}. Without a history, it has only the module.
 *
 * @param feed a state as in {@code ReplicaState}: {@code streaming} while the history is receiving
 * @param error why the store is unknown
 */
public record HistoryReport(
        String module,
        @Nullable HistoryPlan plan,
        @Nullable String feed,
        @Nullable HistoryStore store,
        @Nullable String error)
        implements Result {
    @Override
    public void print(Printer out) {
        if (plan == null) {
            out.line(
                    "%1$s has no history. Turn it on with: safekit point enable -m %1$s"
                            .formatted(module));
            return;
        }
        HistoryState.of(plan, store).print(out);
        out.line(
                "Changes      "
                        + switch (String.valueOf(feed)) {
                            case "streaming" -> "are being received";
                            case "comparing" -> "wait for a comparison of all files";
                            case "catching_up" -> "are being caught up with";
                            case "idle" -> "none, because the application does not run";
                            default -> "are not being received";
                        });
        out.line("Keeps        %d hours".formatted(plan.keepHours()));
        out.line(
                "Grows to     "
                        + (plan.maxGibibytes() == 0
                                ? "half of the free space"
                                : plan.maxGibibytes() + " GiB"));
        if (store == null) {
            out.errorLine("Error: " + error);
        } else {
            store.print(out);
        }
    }

    @Override
    public int exitCode() {
        return error == null ? 0 : 1;
    }
}
