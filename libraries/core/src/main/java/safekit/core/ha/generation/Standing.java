package safekit.core.ha.generation;

/**
 * What a node knows about writes that it may lack. The order of the constants matters: of two nodes
 * with the same data, the one with the greater standing wins.
 */
public enum Standing {
    /**
     * The other node has acknowledged writes that this node lacks, or this node gave its role away.
     */
    STALE,
    /** The other node has the same data and may have continued without this node. */
    SHARED,
    /** No other node can have acknowledged writes that this node lacks. */
    SOLE
}
