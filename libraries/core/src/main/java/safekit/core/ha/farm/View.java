package safekit.core.ha.farm;

/**
 * What the leader has decided about the members of a farm. A view with a higher number replaces one
 * with a lower number.
 *
 * @param number grows with each decision, whoever leads; 0 = no decision yet
 * @param leader the node that has decided
 * @param members the nodes that share the traffic, bit n = node n
 * @param before the live nodes that shared the traffic before this change; equal to {@code members}
 *     when nothing moves between live nodes
 * @param stage how far the change has come
 */
public record View(long number, int leader, long members, long before, Stage stage) {
    /** The view before a leader has decided anything. */
    public static final View NONE = new View(0, 0, 0, 0, Stage.SETTLED);

    /**
     * How traffic moves from one map of buckets to the next, so that at no moment nobody or the
     * wrong node answers. Each stage begins when all live nodes have reached the one before. The
     * positions of the constants are sent: add new ones at the end.
     */
    public enum Stage {
        /** All nodes use only the new map. */
        SETTLED,
        /**
         * New connections go to the new owner of their bucket, existing ones still to the old
         * owner.
         */
        MOVING,
        /** The old owners tell all nodes which connections stay with them. */
        KEEPING
    }

    /** Whether a node is a member. */
    public boolean has(int node) {
        return ((members >>> node) & 1) != 0;
    }

    /**
     * Makes the view that follows this one when the leader decides anew.
     *
     * @param by the leader that decides
     * @param alive the live nodes
     * @param newMembers the nodes that share the traffic from now on
     * @param gradual whether traffic moves between live nodes in stages
     */
    View next(long newNumber, int by, long alive, long newMembers, boolean gradual) {
        long sharing = (stage == Stage.SETTLED ? members : before) & alive;
        boolean moves = gradual && sharing != 0 && sharing != newMembers;
        return new View(
                newNumber,
                by,
                newMembers,
                moves ? sharing : newMembers,
                moves ? Stage.MOVING : Stage.SETTLED);
    }

    /** The next stage of the same change. */
    View advanced() {
        return stage == Stage.MOVING
                ? new View(number + 1, leader, members, before, Stage.KEEPING)
                : new View(number + 1, leader, members, members, Stage.SETTLED);
    }
}
