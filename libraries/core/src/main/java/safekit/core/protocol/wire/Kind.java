package safekit.core.protocol.wire;

/**
 * The type of a message, which its {@link Header} names so that the receiver knows how to read the
 * body. The positions of the constants are sent: add new ones at the end.
 */
public enum Kind {
    NONE,
    /** A heartbeat of a mirror module. */
    BEAT,
    /** Tells which nodes belong to the cluster or to a farm. */
    MEMBERSHIP,
    /** The handshake that opens a replication stream. */
    STREAM,
    /** A request or an answer on a control socket of this machine. */
    LOCAL,
    /** The connections that stay with their node while buckets of a farm move. */
    CONNECTIONS,
    /** The table in which a node reports its modules. */
    TABLE,
    /** The resources of a mirror module that the failover rules on the other node need. */
    RESOURCES,
    /** A command for another node, or its answer. */
    ORDERS,
    /** The status of a mirror's primary, for a peer with another key or cluster. */
    RIVAL
}
