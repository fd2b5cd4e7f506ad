package safekit.core.ha.farm;

/**
 * The leader's decision about the members of a farm. A higher number supersedes a lower one.
 *
 * @param number increases with each decision, also across leaders; 0 before the first
 * @param members the nodes that share the traffic, bit n = node n
 * @param before the live nodes that shared the traffic before this change; equal to {@code members}
 *     if no traffic moves between live nodes
 */
public record View(long number, int leader, long members, long before, Stage stage) {
    public static final View NONE = new View(0, 0, 0, 0, Stage.SETTLED);

    /**
     * The stages in which traffic moves to a new bucket map without breaking connections. Each
     * begins when all live nodes have installed the previous one. The ordinals are part of the wire
     * format, so add new constants at the end.
     */
    public enum Stage {
        /** All nodes use only the new map. */
        SETTLED,
        /**
         * New connections go to the new owner of their bucket, existing ones still to the old
         * owner.
         */
        MOVING,
        /** The old owners report to all nodes which connections stay with them. */
        PINNING
    }

    public boolean has(int node) {
        return ((members >>> node) & 1) != 0;
    }

    /**
     * Creates the first view of a membership change.
     *
     * @param gradual whether traffic moves between live nodes in stages
     */
    View next(long newNumber, int newLeader, long alive, long newMembers, boolean gradual) {
        long sharing = (stage == Stage.SETTLED ? members : before) & alive;
        boolean moves = gradual && sharing != 0 && sharing != newMembers;
        return new View(
                newNumber,
                newLeader,
                newMembers,
                moves ? sharing : newMembers,
                moves ? Stage.MOVING : Stage.SETTLED);
    }

    View nextStage() {
        return stage == Stage.MOVING
                ? new View(number + 1, leader, members, before, Stage.PINNING)
                : new View(number + 1, leader, members, members, Stage.SETTLED);
    }
}
