package safekit.api.monitoring;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.core.status.Matter;

/**
 * A step that fixes a problem, as in {@link Matter.Step}.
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

    static List<Remedy> of(List<Matter.Step> steps, Parser commands) {
        return steps.stream()
                .map(
                        each ->
                                new Remedy(
                                        each.when(),
                                        each.node(),
                                        each.command(),
                                        commands.parse(each.command())))
                .toList();
    }

    Matter.Step step() {
        return new Matter.Step(when, node, command);
    }
}
