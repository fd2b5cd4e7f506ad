package safekit.core.replication.replica;

/** The two stores that a mirror can feed. The secondary tells their points apart by the id. */
public enum FeedKind {
    /** On a third node. */
    REPLICA,
    /** On a node of the pair. */
    HISTORY;

    public static FeedKind ofPoint(long id) {
        return id % 2 == 0 ? REPLICA : HISTORY;
    }

    /** Makes the id of a recovery point from a random number. It is positive. */
    public long pointId(long random) {
        return (random >>> 3 << 2) + (this == REPLICA ? 2 : 1);
    }
}
