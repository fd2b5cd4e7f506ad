package safekit.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.api.Operation;

/**
 * Reads the option {@code -H nodes} of a command, which then runs on these nodes of the cluster and
 * not only on this one. {@code -E AM} in place of a command gives them the configuration of a
 * module, and {@code -G} that of the cluster.
 */
final class OnNodes {
    private static final String OPTION = "-H";
    private static final Set<String> DELIVER = Set.of("-E", "-G");

    private OnNodes() {}

    /**
     * Moves the option to the front, where the other methods expect it. {@code config -E} and
     * {@code config -G} are other spellings of {@code -E} and {@code -G}.
     */
    static List<String> normalize(List<String> arguments) {
        for (int at = 0; at < arguments.size() && !arguments.get(at).equals("--"); at++) {
            String word = arguments.get(at);
            boolean joined = word.startsWith(OPTION + "=");
            if ((joined || word.equals(OPTION)) && !isValue(arguments, at)) {
                int end = joined ? at + 1 : at + 2;
                if (end > arguments.size()) {
                    return List.of(OPTION); // command() reports that the nodes are missing.
                }
                var words = new ArrayList<>(arguments);
                words.subList(at, end).clear();
                if (words.size() > 1
                        && words.getFirst().equals("config")
                        && DELIVER.contains(words.get(1))) {
                    words.removeFirst();
                }
                String nodes = joined ? word.substring(OPTION.length() + 1) : arguments.get(at + 1);
                words.addAll(0, List.of(OPTION, nodes));
                return words;
            }
        }
        return arguments;
    }

    /** Whether this word is the value of the option before it, as in {@code -argregex -H}. */
    private static boolean isValue(List<String> arguments, int at) {
        if (at < 2) {
            return false;
        }
        Operation<?> command = Commands.lookUp(arguments);
        return command != null && new Syntax(command).takesValue(arguments.get(at - 1));
    }

    /** Normalized arguments without the option, even if they are incomplete. */
    static List<String> withoutOption(List<String> arguments) {
        boolean present = arguments.size() > 1 && arguments.getFirst().equals(OPTION);
        return present ? arguments.subList(2, arguments.size()) : arguments;
    }

    /** The command without the option. */
    static List<String> command(List<String> arguments) throws UsageError {
        if (DELIVER.contains(arguments.getFirst())) {
            throw new UsageError(
                    "%1$s needs nodes, as in: safekit -H \"*\" %1$s"
                            .formatted(arguments.getFirst()));
        }
        if (!arguments.getFirst().equals(OPTION)) {
            return arguments;
        }
        if (arguments.size() < 3) {
            throw new UsageError(
                    "-H needs nodes and a command, as in: safekit -H \"*\" state, or safekit -H"
                            + " node1,node2 state");
        }
        List<String> command = arguments.subList(2, arguments.size());
        if (command.getFirst().equals("-p")) {
            throw new UsageError("-p shows the environment of this node only, so omit -H");
        }
        return command;
    }

    /** The value of the option if it contains URLs or a protocol prefix; otherwise null. */
    static @Nullable String urls(List<String> arguments) {
        String list = arguments.getFirst().equals(OPTION) ? arguments.get(1) : "";
        boolean prefixed = list.strip().regionMatches(true, 0, "[http", 0, "[http".length());
        return prefixed || list.contains("://") ? list : null;
    }

    /** The option as a pair of the request; nothing when it is absent. */
    static List<String> option(List<String> arguments) {
        return arguments.getFirst().equals(OPTION)
                ? List.of("nodes=" + arguments.get(1))
                : List.of();
    }
}
