package safekit.core.ha.farm;

/**
 * The latest known state of every node, received directly or through other nodes. It uses primitive
 * arrays because every pulse carries a copy. Not thread-safe; the copy in a {@link Pulse} is never
 * modified.
 */
public final class GossipState {
    private final long[] counter;
    private final long[] installed;
    private long open;
    private long alive;

    public GossipState(int nodes) {
        counter = new long[nodes];
        installed = new long[nodes];
    }

    private GossipState(GossipState other) {
        counter = other.counter.clone();
        installed = other.installed.clone();
        open = other.open;
        alive = other.alive;
    }

    public GossipState copy() {
        return new GossipState(this);
    }

    public int nodes() {
        return counter.length;
    }

    /**
     * The node's heartbeat counter, which grows by 1 with each pulse and jumps when its process
     * restarts; 0 if unknown.
     */
    public long counter(int node) {
        return counter[node];
    }

    /** The {@link View#number} of the last view that the node has installed. */
    public long installed(int node) {
        return installed[node];
    }

    /** The nodes that want to share the traffic, bit n = node n. */
    public long open() {
        return open;
    }

    /** The nodes that the sender considers alive, bit n = node n. */
    public long alive() {
        return alive;
    }

    public void set(int node, long newCounter, long newInstalled, boolean wantsTraffic) {
        counter[node] = newCounter;
        installed[node] = newInstalled;
        open = with(open, node, wantsTraffic);
    }

    public void alive(long nodes) {
        alive = nodes;
    }

    void mergeIfNewer(int node, GossipState other) {
        if (other.counter[node] > counter[node]) {
            set(node, other.counter[node], other.installed[node], has(other.open, node));
        }
    }

    static boolean has(long nodes, int node) {
        return ((nodes >>> node) & 1) != 0;
    }

    static long with(long nodes, int node, boolean present) {
        long bit = 1L << node;
        return present ? nodes | bit : nodes & ~bit;
    }
}
