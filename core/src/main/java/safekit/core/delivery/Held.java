package safekit.core.delivery;

import java.util.Map;

/**
 * What one node holds of a module's configurations that were given to several nodes. Each of them
 * has a number, and a later one has a greater number.
 *
 * @param edition the number of the last one that all nodes got; 0 when there was none
 * @param offered the number of one of which this node does not know whether all got it; 0 when
 *     there is none
 * @param applied whether the offered one is active here
 * @param giver the node that gives the offered one; empty when it is this node
 */
public record Held(long edition, long offered, boolean applied, String giver) {

    /** A node that knows what became of each configuration. */
    public static Held settled(long edition) {
        return new Held(edition, 0, false, "");
    }

    /** What a node does now. */
    public sealed interface Move {
        /** Nothing, or nothing yet. */
        record Stay() implements Move {}

        /** All nodes have the offered one: it stays. */
        record Keep() implements Move {}

        /** Not all nodes have the offered one: the former one comes back. */
        record Undo() implements Move {}

        /** Gets a newer one from this node. */
        record Fetch(String from) implements Move {}
    }

    /**
     * Decides after an interruption.
     *
     * @param others the editions of the nodes that are heard, 0 for one without any
     */
    public Move next(Map<String, Long> others) {
        String newest = "";
        long number = 0;
        for (Map.Entry<String, Long> each : others.entrySet()) {
            if (each.getValue() > number) {
                newest = each.getKey();
                number = each.getValue();
            }
        }
        if (offered == 0) {
            return number > edition ? new Move.Fetch(newest) : new Move.Stay();
        }
        if (!applied) {
            return new Move.Undo(); // So the giver cannot have decided that all have it.
        }
        if (giver.isEmpty() || number >= offered) {
            return new Move.Keep();
        }
        return others.containsKey(giver) ? new Move.Undo() : new Move.Stay();
    }

    /**
     * The number of the next configuration that is given out. It is greater than all that the nodes
     * know. Because it contains the time, it is also greater than those of nodes that are not
     * heard.
     *
     * @param millis the time since 1970
     * @param known the greatest number that the nodes know
     */
    public static long next(long millis, long known) {
        return Math.max(millis, known + 1);
    }
}
