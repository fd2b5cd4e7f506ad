package safekit.core.status;

import java.util.List;

/**
 * One thing that needs attention.
 *
 * @param module the module, or an empty text when it concerns none
 * @param what what is wrong, a sentence without a full stop
 * @param cause the reason, in sentences; may be empty
 * @param steps what to type next, in this order
 */
public record Matter(Level level, String module, String what, String cause, List<Step> steps) {
    public Matter {
        steps = List.copyOf(steps);
    }

    /** How bad a matter is; later constants are worse. */
    public enum Level {
        /** Everything works. A matter of this level is a notice. */
        WELL(0),
        /** The module serves, or is not meant to; something needs attention. */
        ATTENTION(1),
        /** No node serves, or two nodes do. */
        DOWN(4);

        private final int exitCode;

        Level(int exitCode) {
            this.exitCode = exitCode;
        }

        /** The exit code of {@code safekit status} when no matter is worse. */
        public int exitCode() {
            return exitCode;
        }
    }

    /**
     * A command, and the node on which to type it.
     *
     * @param when the condition under which the command is right, or an empty text
     */
    public record Step(String when, String node, String command) {
        Step(String node, String command) {
            this("", node, command);
        }
    }
}
