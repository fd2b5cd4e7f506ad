package safekit.api.remedy;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Parameter;
import safekit.api.catalog.Catalog;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.monitoring.Remedy.Action;

/**
 * Reads the commands that status and the health check suggest. Nodes of all versions send them as
 * text, so the answering node derives their typed form from the catalog.
 */
public final class SuggestedCommands {
    /** Words that a shell passes on unchanged. */
    private static final String PLAIN = "safekit( [\\w.,:@*/-]+)+";

    private static final String PLACEHOLDER = "[A-Z_]+";

    private SuggestedCommands() {}

    /** Null unless the command is one complete operation that a network client can run. */
    public static @Nullable Action parse(String command) {
        String line = command.replace("'*'", "*").replace("\"*\"", "*");
        if (!line.matches(PLAIN)) {
            return null;
        }
        List<String> words = List.of(line.split(" ", -1));
        var values = new LinkedHashMap<String, String>();
        int start = 1;
        if (words.size() > 3 && words.get(1).equals("-H")) {
            values.put(Common.NODES.key(), words.get(2));
            start = 3;
        }
        for (int end = words.size(); end > start; end--) {
            Operation<?> operation = Catalog.find(String.join(" ", words.subList(start, end)));
            if (operation != null) {
                var rest = new ArrayDeque<>(words.subList(end, words.size()));
                if (!operation.isOpenToNetworkClients()
                        || !readArguments(operation, rest, values)) {
                    return null;
                }
                String module = values.remove(Common.MODULE.key());
                return new Action(operation.name(), module == null ? "" : module, values);
            }
        }
        return null;
    }

    /** Returns whether all words were understood and no required parameter is missing. */
    private static boolean readArguments(
            Operation<?> operation, Deque<String> words, Map<String, String> values) {
        while (!words.isEmpty()) {
            String word = words.remove();
            Parameter<?> parameter =
                    operation.parameters().stream()
                            .filter(each ->
                                    (each.type() == Parameter.Type.LIST
                                                    || !values.containsKey(each.key()))
                                            && accepts(each, word))
                            .findFirst()
                            .orElse(null);
            if (parameter == null || parameter.type() == Parameter.Type.PATH) {
                return false;
            }
            String value =
                    parameter.type() == Parameter.Type.FLAG
                            ? "true"
                            : word.startsWith("-") ? words.poll() : word;
            if (value == null || isPlaceholder(parameter, value)) {
                return false;
            }
            values.merge(parameter.key(), value, (first, next) -> first + "\n" + next);
        }
        return operation.parameters().stream()
                .allMatch(each -> !each.isRequired() || values.containsKey(each.key()));
    }

    private static boolean accepts(Parameter<?> parameter, String word) {
        if (word.startsWith("-")) {
            return parameter.option().equals(word);
        }
        return parameter.placement() == Parameter.Placement.POSITIONAL
                && switch (parameter.type()) {
                    case FLAG -> parameter.key().equals(word);
                    case CHOICE -> parameter.choices().contains(word);
                    default -> true;
                };
    }

    /** Module names, problem codes and choices, such as PRIM, can be in upper case too. */
    private static boolean isPlaceholder(Parameter<?> parameter, String value) {
        return value.matches(PLACEHOLDER)
                && parameter.choices().isEmpty()
                && !parameter.equals(MonitoringOperations.PROBLEM_CODE)
                && !parameter.key().equals(Common.MODULE.key());
    }
}
