package safekit.core.ha.farm;

/**
 * The latest state of all nodes that one node has received, directly or through others. The values
 * are in primitive arrays, because every heartbeat of every node carries them. Not thread-safe; the
 * copy in a {@link Pulse} does not change.
 */
public final class GossipState {
    private final long[] life;
    private final long[] installed;
    private long open;
    private long alive;

    public GossipState(int nodes) {
        life = new long[nodes];
        installed = new long[nodes];
    }

    private GossipState(GossipState other) {
        life = other.life.clone();
        installed = other.installed.clone();
        open = other.open;
        alive = other.alive;
    }

    /** Another object with the same content. */
    public GossipState copy() {
        return new GossipState(this);
    }

    public int nodes() {
        return life.length;
    }

    /**
     * A number that grows by 1 with each pulse of the node, and by more when its process starts
     * again; 0 = unknown.
     */
    public long life(int node) {
        return life[node];
    }

    /** The {@link View#number} of the last view that the node uses. */
    public long installed(int node) {
        return installed[node];
    }

    /** The nodes that want to share the traffic, bit n = node n. */
    public long open() {
        return open;
    }

    /** The nodes that the sender takes for alive, bit n = node n. */
    public long alive() {
        return alive;
    }

    /** Sets what is known of a node. */
    public void set(int node, long newLife, long newInstalled, boolean wantsTraffic) {
        life[node] = newLife;
        installed[node] = newInstalled;
        open = with(open, node, wantsTraffic);
    }

    /** Sets the nodes that are taken for alive. */
    public void alive(long nodes) {
        alive = nodes;
    }

    /** Takes over what {@code other} knows of {@code node}, if that is newer. */
    void learn(int node, GossipState other) {
        if (other.life[node] > life[node]) {
            set(node, other.life[node], other.installed[node], has(other.open, node));
        }
    }

    static boolean has(long nodes, int node) {
        return ((nodes >>> node) & 1) != 0;
    }

    static long with(long nodes, int node, boolean there) {
        long bit = 1L << node;
        return there ? nodes | bit : nodes & ~bit;
    }
}
