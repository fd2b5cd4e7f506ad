package safekit.core.diagnostics.problem;

/**
 * One step of a problem's remedy. The API turns a {@code safekit} command into its operation.
 *
 * @param when a condition that only a person can check; may be empty
 * @param node where to run the command; empty for any node, or for the one that reports the problem
 */
public record Fix(Text when, String node, String command) {
    public static Fix run(String command) {
        return on("", command);
    }

    public static Fix on(String node, String command) {
        return new Fix(Text.empty(), node, command);
    }

    /** This step with a phrase of the catalog as its condition. */
    public Fix when(String key, Object... arguments) {
        return new Fix(Text.phrase(key, arguments), node, command);
    }

    Fix withDefaultNode(String name) {
        return node.isEmpty() ? new Fix(when, name, command) : this;
    }
}
