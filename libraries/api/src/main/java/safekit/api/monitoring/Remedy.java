package safekit.api.monitoring;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.status.ProblemPayload;

/**
 * A step that fixes a problem, as in {@link Fix}.
 *
 * @param action the command in typed form; absent unless it is one complete operation that a
 *     network client can run
 */
public record Remedy(String when, String node, String command, @Nullable Action action) {
    /**
     * An operation of the catalog with its arguments.
     *
     * @param module empty if the command names none
     * @param arguments the other values by the keys of their parameters; a flag is {@code true},
     *     and the value of {@code -H} is {@code nodes}
     */
    public record Action(String operation, String module, Map<String, String> arguments) {}

    /** Derives the typed form of a command; null if it has none. */
    public interface Parser {
        @Nullable Action parse(String command);
    }

    public static List<Remedy> of(List<Fix> steps, Parser commands, Language language) {
        return steps.stream()
                .map(each ->
                        new Remedy(
                                language.render(each.when()),
                                each.node(),
                                each.command(),
                                commands.parse(each.command())))
                .toList();
    }

    ProblemPayload.Step step() {
        return new ProblemPayload.Step(when, node, command);
    }
}
