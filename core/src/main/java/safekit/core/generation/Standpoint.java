package safekit.core.generation;

/**
 * The facts about one node that {@link Meeting} compares with those of the other node to decide
 * whose data wins.
 *
 * @param tuple what the node remembers about its data
 * @param serving whether it acknowledges writes of the application now
 * @param bootHolds whether {@link Tuple#boot()} still holds; the node judges that itself
 * @param anchorHolds whether its directories carry the anchor of its tuple; the node judges that
 *     itself
 * @param index its position in the cluster; if nothing else decides, the lower one wins
 * @param name the name of the node
 */
public record Standpoint(
        Tuple tuple,
        boolean serving,
        boolean bootHolds,
        boolean anchorHolds,
        int index,
        String name) {

    /** The same node under another name. */
    public Standpoint named(String other) {
        return new Standpoint(tuple, serving, bootHolds, anchorHolds, index, other);
    }
}
