package safekit.api.control;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Printer;
import safekit.api.Problem;
import safekit.api.Result;
import safekit.api.config.ModuleData;

/**
 * How a change of a module's configuration is applied.
 *
 * @param changes the changed settings, in words
 * @param nodes the nodes that get the configuration
 * @param stops the nodes on which the module is stopped, in this order; they start in reverse order
 * @param active those of them that run the application
 * @param restarts the services and containers that are interrupted while the rest keeps running
 * @param directories what each node has in the directories that are added
 * @param source the node whose files in these directories are kept; null if none are added
 * @param switchover whether the source must become primary first
 */
public record ChangePlan(
        String module,
        Outcome outcome,
        List<String> changes,
        List<String> nodes,
        List<String> stops,
        List<String> active,
        List<String> restarts,
        List<AddedDirectory> directories,
        @Nullable String source,
        boolean switchover)
        implements Result {
    /** A plan that begins like this needs no confirmation. */
    public static final String NOTHING = "Nothing to do";

    /** Whether the plan has been carried out. */
    public enum Outcome {
        UNCHANGED,
        PLANNED,
        APPLIED
    }

    /** An added directory on one node. */
    public record AddedDirectory(String node, ModuleData.Directory content) {
        String text() {
            return "%s on %s: %s".formatted(content.path(), node, content.text());
        }
    }

    public static ChangePlan unchanged(String module) {
        return new ChangePlan(
                module,
                Outcome.UNCHANGED,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                null,
                false);
    }

    public ChangePlan applied() {
        return new ChangePlan(
                module,
                Outcome.APPLIED,
                changes,
                nodes,
                stops,
                active,
                restarts,
                directories,
                source,
                switchover);
    }

    /**
     * The error for a change that was rolled back. The module is running again, so the failed
     * step's description of its state and its advice no longer apply.
     *
     * @param failure the error of that step, as text because another node reports nothing else
     */
    public CommandFailed rolledBack(Problem.Code code, String failure) {
        String cause =
                failure.replaceFirst("the module \\S+ does not run( any more)?", "the start failed")
                        .replaceFirst("\nsafekit (status|why) -m .*\\s*$", "");
        return new CommandFailed(
                        code,
                        "the change was rolled back, and %s has its previous configuration"
                                .formatted(module))
                .because(cause);
    }

    @Override
    public void print(Printer out) {
        switch (outcome) {
            case UNCHANGED ->
                    out.line(NOTHING + ": " + module + " already has this configuration.");
            case PLANNED -> printPlan(out);
            case APPLIED -> out.line("The new configuration of " + module + " is active.");
        }
    }

    private void printPlan(Printer out) {
        out.line("Changes to " + module + ":");
        changes.forEach(each -> out.line("  " + each));
        directories.forEach(each -> out.line("  " + each.text()));
        out.line("Plan:");
        if (switchover) {
            out.line("  Switch over to %s, which has the files.".formatted(source));
        }
        if (!stops.isEmpty()) {
            out.line("  Stop %s on %s.".formatted(module, String.join(", then on ", stops)));
        }
        out.line("  Apply the configuration on %s.".formatted(String.join(" and ", nodes)));
        if (!stops.isEmpty()) {
            out.line(
                    "  Start %s on %s."
                            .formatted(module, String.join(", then on ", stops.reversed())));
        }
        for (AddedDirectory each : directories) {
            if (source != null && !each.node().equals(source)) {
                out.line(
                        "  The next resync copies %s from %s to %s%s."
                                .formatted(
                                        each.content().path(),
                                        source,
                                        each.node(),
                                        each.content().mayHaveFiles()
                                                ? ", whose own files go to its quarantine"
                                                : ""));
            }
        }
        if (!active.isEmpty()) {
            out.line(
                    "The application is unavailable during the restart. If it does not start, the change is rolled back.");
        } else if (!restarts.isEmpty()) {
            out.line(
                    "This interrupts only %s. If the application does not work afterwards, the change is rolled back."
                            .formatted(String.join(", ", restarts)));
        } else {
            out.line("The application is not interrupted.");
        }
    }
}
