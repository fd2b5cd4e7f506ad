package safekit.core.ha.farm;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import safekit.core.base.Check;

/**
 * Orders the nodes for each bucket of a load-balancing group: the first node in the order that is a
 * member owns the bucket. All nodes compute the same orders from the configured powers, so they
 * need not agree on a table. When a node leaves, only its own buckets move, and when it comes back
 * it gets the same ones again.
 *
 * <p>The orders are made place by place. For each set of nodes that may be missing, the buckets
 * that only these nodes have owned so far are shared out, so that each other node then has the part
 * that its power is worth. Places are made only when they are needed. Not thread-safe.
 */
public final class Preferences {
    private final long[] power;
    private final long candidates;

    /** The orders made so far: the node for each place in the order, then for each bucket. */
    private final List<int[]> places = new ArrayList<>();

    /**
     * The orders for one group.
     *
     * @param power for each node in the order of the cluster, never below 0; a node with 0 gets
     *     nothing
     */
    public Preferences(long[] power) {
        Check.that(power.length <= Long.SIZE, "a farm has at most 64 nodes");
        this.power = power.clone();
        long some = 0;
        for (int node = 0; node < power.length; node++) {
            some = GossipState.with(some, node, power[node] > 0);
        }
        candidates = some;
    }

    /** The owners of all buckets while these nodes are members, bit n = node n. */
    public Buckets owners(long members) {
        var owners = new int[Buckets.COUNT];
        if ((candidates & members) == 0) {
            Arrays.fill(owners, Buckets.NOBODY);
            return new Buckets(owners);
        }
        for (int bucket = 0; bucket < owners.length; bucket++) {
            owners[bucket] = first(bucket, members);
        }
        return new Buckets(owners);
    }

    private int first(int bucket, long members) {
        int place = 0;
        while (true) {
            if (place == places.size()) {
                places.add(nextPlace());
            }
            int node = places.get(place)[bucket];
            if (GossipState.has(members, node)) {
                return node;
            }
            place++;
        }
    }

    private int[] nextPlace() {
        var byMissing = new TreeMap<Long, List<Integer>>();
        for (int bucket = 0; bucket < Buckets.COUNT; bucket++) {
            long before = 0;
            for (int[] place : places) {
                before |= 1L << place[bucket];
            }
            byMissing.computeIfAbsent(before, _ -> new ArrayList<>()).add(bucket);
        }
        var next = new int[Buckets.COUNT];
        byMissing.forEach((missing, buckets) -> share(missing, buckets, next));
        return next;
    }

    /** Shares out the buckets that have no owner when exactly these nodes are missing. */
    private void share(long missing, List<Integer> buckets, int[] next) {
        int[] lacking = Shares.of(Buckets.COUNT, power, candidates & ~missing);
        for (int bucket = 0; bucket < Buckets.COUNT; bucket++) {
            for (int[] place : places) {
                if (!GossipState.has(missing, place[bucket])) {
                    lacking[place[bucket]]--;
                    break;
                }
            }
        }
        int node = 0;
        for (int bucket : buckets) {
            node = places.isEmpty() ? stay(node, lacking) : mostLacking(missing, lacking);
            next[bucket] = node;
            lacking[node]--;
        }
    }

    /**
     * Returns this node or the next one that still lacks buckets, so that in the first place of the
     * orders each node gets one run of neighbouring buckets.
     */
    private static int stay(int node, int[] lacking) {
        int next = node;
        while (lacking[next] == 0) {
            next++;
        }
        return next;
    }

    private int mostLacking(long missing, int[] lacking) {
        int most = Long.numberOfTrailingZeros(candidates & ~missing);
        for (int node = most + 1; node < lacking.length; node++) {
            boolean there = GossipState.has(candidates & ~missing, node);
            most = there && lacking[node] > lacking[most] ? node : most;
        }
        return most;
    }
}
