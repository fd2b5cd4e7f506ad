package safekit.api.replica;

import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;
import safekit.core.replication.replica.ReplicaOptions;
import safekit.core.replication.replica.ReplicaPlan;

/**
 * The result of {@code replica list}. Without a replica, it has only the module.
 *
 * @param error why the store is unknown
 */
public record ReplicaReport(
        String module,
        @Nullable ReplicaPlan plan,
        @Nullable ReplicaState state,
        @Nullable ReplicaStore store,
        @Nullable String error,
        @Nullable ReplicaOptions options)
        implements Result {
    @Override
    public void print(Printer out) {
        if (plan == null || state == null) {
            out.line(
                    "%1$s has no replica. Add one with: safekit replica add NODE -m %1$s"
                            .formatted(module));
            return;
        }
        state.print(out);
        out.line(
                "Address      "
                        + (plan.addresses().isEmpty()
                                ? "that of " + plan.node()
                                : String.join(", ", plan.addresses())));
        out.line(
                "Link         %s, %s"
                        .formatted(
                                plan.compression() ? "compressed" : "not compressed",
                                plan.megabits() == 0
                                        ? "no bandwidth limit"
                                        : "at most " + plan.megabits() + " Mbit/s"));
        out.line("History      " + plan.keepHours() + " hours");
        if (options != null) {
            out.line(
                    "Boot wait    "
                            + (options.bootWait() == null
                                    ? "unlimited"
                                    : options.bootWaitSeconds() + " s"));
            out.line("Drill        " + (options.drill().isEmpty() ? "off" : options.drill()));
            out.line(
                    "Scrub        "
                            + (options.scrubDays() == 0
                                    ? "not scheduled"
                                    : "every " + options.scrubDays() + " days"));
        }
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
