package safekit.core.diagnostics.health;

import java.util.List;
import java.util.stream.Collectors;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.diagnostics.problem.Text;

/**
 * What makes the ids of a node equal to those of the node that has the data.
 *
 * @param arguments those of {@code setids}; empty if nothing has to change
 * @param accounts says how they differ
 * @param fatal whether the application would fail without them
 */
public record IdCorrections(List<String> arguments, Text accounts, boolean fatal) {
    /** Leaves out the missing accounts that can simply be created with their ids. */
    public static IdCorrections of(NodeFacts reference, NodeFacts other) {
        return new OwnerChecks(reference, other).conflicts();
    }

    /** Includes the missing accounts. */
    public static IdCorrections all(NodeFacts reference, NodeFacts other) {
        return new OwnerChecks(reference, other).differences();
    }

    public String command() {
        return arguments.stream()
                .map(CommandText::shellWord)
                .collect(Collectors.joining(" ", "safekit -r setids ", ""));
    }
}
