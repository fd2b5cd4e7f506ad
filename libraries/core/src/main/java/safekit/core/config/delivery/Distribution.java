package safekit.core.config.delivery;

import java.util.ArrayList;
import java.util.List;

/**
 * Applies a configuration on all of several nodes, or on none. The sender applies it last, which is
 * the commit point. If it is no recipient, the first END commits. An interrupted node finds out the
 * outcome later ({@link VersionState}).
 */
public final class Distribution {
    private Distribution() {}

    public enum Step {
        /** Reserves the module. */
        BEGIN,
        /** Transfers and checks the new files. */
        CHECK,
        /** Activates them, and keeps the previous ones. */
        APPLY,
        /** Deletes the previous files. */
        END,
        /** Restores the previous files. */
        UNDO
    }

    @FunctionalInterface
    public interface Nodes {
        /** Returns false if the node refuses or does not answer. */
        boolean perform(String node, Step step);
    }

    /**
     * Whether all nodes got the configuration, and which nodes missed the outcome.
     *
     * @param refused the node that caused the rollback; empty after a commit
     * @param unreached the nodes that missed the last step
     */
    public record Result(String refused, List<String> unreached) {}

    /**
     * Leads all nodes through the steps, and has all of them undo the change if one refuses or does
     * not answer.
     *
     * @param to the nodes that get the configuration
     * @param sender the node that does this. It takes each step too, even if it is not in {@code
     *     to}
     */
    public static Result run(List<String> to, String sender, Nodes nodes) {
        var order = new ArrayList<>(to);
        order.remove(sender);
        order.add(sender);
        String refused = refused(order, nodes);
        Step last = refused.isEmpty() ? Step.END : Step.UNDO;
        return new Result(
                refused, order.stream().filter(node -> !nodes.perform(node, last)).toList());
    }

    private static String refused(List<String> order, Nodes nodes) {
        for (Step step : new Step[] {Step.BEGIN, Step.CHECK, Step.APPLY}) {
            // Reserve in sorted order, so that one of two concurrent deliveries gets all nodes.
            List<String> now = step == Step.BEGIN ? order.stream().sorted().toList() : order;
            for (String node : now) {
                if (!nodes.perform(node, step)) {
                    return node;
                }
            }
        }
        return "";
    }
}
