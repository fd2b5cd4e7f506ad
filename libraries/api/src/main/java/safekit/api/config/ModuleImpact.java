package safekit.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;
import safekit.core.config.module.StaticChange;

/**
 * What applying a userconfig.xml would do.
 *
 * @param validation on the node that was asked
 * @param nodes empty if the text is not valid
 */
public record ModuleImpact(Validation validation, List<Node> nodes) implements Result {
    /** What it takes to apply the configuration on a node. */
    public enum Effect {
        /** The module is not configured there yet. */
        NEW("gets its first configuration"),
        /** The module is stopped, so nothing is interrupted. */
        STOPPED("is stopped, so nothing is interrupted"),
        LIVE("applies it while running"),
        /** The application can keep running on the primary if the secondary is stopped. */
        NEEDS_SECONDARY_STOP("needs a stop of the secondary"),
        NEEDS_STOP("needs a stop"),
        /** The module is changing its state; a later attempt may succeed. */
        BUSY("is changing its state; try again later"),
        /** The configuration has errors on this node, or the node has unapplied edits. */
        REFUSED("would refuse it"),
        /** The node is unreachable, or has failed to check. */
        UNKNOWN("could not be checked");

        private final String words;

        Effect(String words) {
            this.words = words;
        }
    }

    /**
     * A changed setting.
     *
     * @param path such as {@code safe/service/rfs@async}
     * @param before empty if the setting is added
     * @param after empty if it is removed
     * @param live whether it needs no stop
     * @param text its entry in {@code liveChanges} or {@code reasons}
     */
    public record Change(String path, String before, String after, boolean live, String text) {
        public static Change of(StaticChange change, boolean live) {
            return new Change(
                    change.path(), change.before(), change.after(), live, change.sentence());
        }
    }

    /**
     * One node.
     *
     * @param state such as {@code PRIM Ready}; null unless the module is configured there
     * @param reasons why a stop is needed, or why the effect is REFUSED or UNKNOWN
     * @param liveChanges the changes that need no stop, such as those of checkers
     * @param resetSwitches which of failover, checker and errd an administrator has switched;
     *     applying resets them
     * @param changes of a running module
     */
    public record Node(
            String node,
            boolean reachable,
            @Nullable String state,
            Effect effect,
            List<String> reasons,
            List<String> liveChanges,
            List<String> resetSwitches,
            List<ConfigFinding> findings,
            @Nullable List<Change> changes)
            implements Result {
        public static Node unknown(String node, boolean reachable, String why) {
            return new Node(
                    node,
                    reachable,
                    null,
                    Effect.UNKNOWN,
                    List.of(why),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of());
        }

        @Override
        public void print(Printer out) {
            out.line(
                    "%s%s: %s"
                            .formatted(
                                    node, state == null ? "" : " (" + state + ")", effect.words));
            reasons.forEach(each -> out.line("    " + each));
            liveChanges.forEach(each -> out.line("    live: " + each));
            resetSwitches.forEach(each -> out.line("    the switch " + each + " is reset"));
            findings.forEach(
                    each -> out.line(each.text("userconfig.xml").indent(4).stripTrailing()));
        }
    }

    @Override
    public void print(Printer out) {
        validation.print(out);
        nodes.forEach(node -> node.print(out));
    }

    @Override
    public int exitCode() {
        return validation.exitCode();
    }
}
