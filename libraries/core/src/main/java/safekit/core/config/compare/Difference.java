package safekit.core.config.compare;

import java.util.List;
import java.util.Locale;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;

/**
 * Something of a module that is not the same on all its nodes, in words.
 *
 * @param nodes the nodes on which to run the command, in the order of the cluster
 * @param sentence what differs, without a full stop
 * @param advice what to do on which node, up to the colon before the command
 * @param command the command that completes the repair on each of the nodes
 */
public record Difference(
        String module, Kind kind, List<String> nodes, Text sentence, Text advice, String command) {
    public Difference {
        nodes = List.copyOf(nodes);
    }

    /** The kinds of difference. */
    public enum Kind {
        /**
         * The module's id and therefore all its ports differ, so the nodes do not hear each other.
         */
        ID,
        /** The module is a mirror on one node and a farm or light module on another. */
        MODE,
        /** The module's own key differs, so the nodes refuse each other's messages. */
        KEY,
        /** One of the {@link SharedSettings} differs. */
        SETTING,
        /**
         * Scripts or other settings differ: the nodes work together, but the module may behave
         * differently on each.
         */
        FILES
    }

    /** Whether the nodes do not hear or refuse each other's messages. */
    public boolean preventsCommunication() {
        return kind == Kind.ID || kind == Kind.MODE || kind == Kind.KEY;
    }

    /** The sentence, the advice and the command in one line. */
    public String text() {
        return sentence.english() + ". " + advice.english() + ": " + command;
    }

    public Problem toProblem() {
        return ProblemCode.CONFIGURATION_DIFFERS
                .problem()
                .in(module)
                .about(kind.name().toLowerCase(Locale.ROOT))
                .with("difference", sentence)
                .with("advice", advice)
                .fixedBy(nodes.stream().map(node -> Fix.on(node, command)).toList());
    }
}
