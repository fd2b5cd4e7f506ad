package safekit.core.delivery;

import java.util.ArrayList;
import java.util.List;

/**
 * Gives a new configuration to several nodes: to all of them, or to none. The node that gives it is
 * the last one to apply it. That is the moment of decision: whoever was interrupted before asks
 * that node later what became of it ({@link Held}).
 */
public final class Distribution {
    private Distribution() {}

    /** What a node is told. */
    public enum Step {
        /** Lets nobody else configure the module. */
        BEGIN,
        /** Takes the files and checks them. Nothing that runs changes. */
        CHECK,
        /** Makes them the active configuration, and keeps the former one. */
        APPLY,
        /** All nodes have it: forgets the former one. */
        END,
        /** Goes back to the former one. */
        UNDO
    }

    /** Reaches the nodes. */
    @FunctionalInterface
    public interface Nodes {
        /** Returns false when the node refuses, or when its answer does not come. */
        boolean does(String node, Step step);
    }

    /**
     * What became of it.
     *
     * @param refused the node because of which no node has the configuration; empty when all do
     * @param untold the nodes that did not hear of the end. They find out when they hear this node
     */
    public record Result(String refused, List<String> untold) {}

    /**
     * Gives it out.
     *
     * @param to the nodes that get it
     * @param giver the node that does this. It takes each step too, even if it does not get it
     */
    public static Result run(List<String> to, String giver, Nodes nodes) {
        var order = new ArrayList<>(to);
        order.remove(giver);
        order.add(giver);
        String refused = refused(order, nodes);
        if (!refused.isEmpty()) {
            return new Result(refused, untold(order, Step.UNDO, nodes));
        }
        return new Result("", untold(order, Step.END, nodes));
    }

    private static String refused(List<String> order, Nodes nodes) {
        for (Step step : new Step[] {Step.BEGIN, Step.CHECK, Step.APPLY}) {
            // Of two administrators one has the first node, and so all of them.
            List<String> now = step == Step.BEGIN ? order.stream().sorted().toList() : order;
            for (String node : now) {
                if (!nodes.does(node, step)) {
                    return node;
                }
            }
        }
        return "";
    }

    private static List<String> untold(List<String> order, Step step, Nodes nodes) {
        return order.stream().filter(node -> !nodes.does(node, step)).toList();
    }
}
