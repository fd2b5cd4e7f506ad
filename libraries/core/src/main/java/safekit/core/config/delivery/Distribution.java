package safekit.core.config.delivery;

import java.util.ArrayList;
import java.util.List;

/**
 * Gives a new configuration to several nodes: to all of them, or to none. The node that gives it
 * (the giver) is the last one to apply it. That is the moment of decision: a node that was
 * interrupted before then asks the giver later whether the configuration counts ({@link Held}).
 */
public final class Distribution {
    private Distribution() {}

    /** What the giver tells a node to do with the new configuration. */
    public enum Step {
        /** The node lets nobody else configure the module. */
        BEGIN,
        /** The node receives the new files and checks them. Nothing that runs changes. */
        CHECK,
        /** The node makes the new files its active configuration, and keeps the former one. */
        APPLY,
        /** The node forgets the former configuration, because all nodes have the new one. */
        END,
        /** The node goes back to the former configuration. */
        UNDO
    }

    /** Carries the giver's steps to the nodes. */
    @FunctionalInterface
    public interface Nodes {
        /** Tells a node to do a step; false when it refuses, or when its answer does not come. */
        boolean does(String node, Step step);
    }

    /**
     * Whether all nodes got the configuration, and which nodes missed the outcome.
     *
     * @param refused the node because of which no node has the configuration; empty when all do
     * @param untold the nodes that did not hear of the end. They find out when they hear this node
     */
    public record Result(String refused, List<String> untold) {}

    /**
     * Leads all nodes through the steps, and has all of them undo the change if one refuses or does
     * not answer.
     *
     * @param to the nodes that get the configuration
     * @param giver the node that does this. It takes each step too, even if it is not in {@code to}
     */
    public static Result run(List<String> to, String giver, Nodes nodes) {
        var order = new ArrayList<>(to);
        order.remove(giver);
        order.add(giver);
        String refused = refused(order, nodes);
        Step last = refused.isEmpty() ? Step.END : Step.UNDO;
        return new Result(refused, order.stream().filter(node -> !nodes.does(node, last)).toList());
    }

    private static String refused(List<String> order, Nodes nodes) {
        for (Step step : new Step[] {Step.BEGIN, Step.CHECK, Step.APPLY}) {
            // Reserve in sorted order, so that one of two concurrent deliveries gets all nodes.
            List<String> now = step == Step.BEGIN ? order.stream().sorted().toList() : order;
            for (String node : now) {
                if (!nodes.does(node, step)) {
                    return node;
                }
            }
        }
        return "";
    }
}
