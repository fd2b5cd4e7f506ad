package safekit.core.ha.farm;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import safekit.core.base.Check;

/**
 * Ranks the nodes for each bucket of a load-balancing group; the highest-ranked member owns the
 * bucket. All nodes compute the same rankings from the configured weights ({@code power}), so they
 * need not exchange a table. When a node leaves, only its buckets move, and it gets the same ones
 * back when it returns.
 *
 * <p>Ranks are computed lazily, one at a time. Buckets that have the same set of nodes in their
 * higher ranks are distributed so that, without those nodes, each remaining node comes close to its
 * weighted share. Not thread-safe.
 */
public final class Preferences {
    private final long[] power;
    private final long candidates;

    /** The nodes of the ranks computed so far, indexed by rank and then by bucket. */
    private final List<int[]> ranks = new ArrayList<>();

    /**
     * @param power the non-negative weight of each node; a node with 0 gets no buckets
     */
    public Preferences(long[] power) {
        Check.that(power.length <= Long.SIZE, "a farm has at most 64 nodes");
        this.power = power.clone();
        long withPower = 0;
        for (int node = 0; node < power.length; node++) {
            withPower = GossipState.with(withPower, node, power[node] > 0);
        }
        candidates = withPower;
    }

    /** The owners of all buckets while these nodes are members, bit n = node n. */
    public Buckets owners(long members) {
        var owners = new int[Buckets.COUNT];
        if ((candidates & members) == 0) {
            Arrays.fill(owners, Buckets.NO_OWNER);
            return new Buckets(owners);
        }
        for (int bucket = 0; bucket < owners.length; bucket++) {
            owners[bucket] = firstMember(bucket, members);
        }
        return new Buckets(owners);
    }

    private int firstMember(int bucket, long members) {
        int rank = 0;
        while (true) {
            if (rank == ranks.size()) {
                ranks.add(nextRank());
            }
            int node = ranks.get(rank)[bucket];
            if (GossipState.has(members, node)) {
                return node;
            }
            rank++;
        }
    }

    private int[] nextRank() {
        var byMissing = new TreeMap<Long, List<Integer>>();
        for (int bucket = 0; bucket < Buckets.COUNT; bucket++) {
            long higherRanked = 0;
            for (int[] rank : ranks) {
                higherRanked |= 1L << rank[bucket];
            }
            byMissing.computeIfAbsent(higherRanked, _ -> new ArrayList<>()).add(bucket);
        }
        var next = new int[Buckets.COUNT];
        byMissing.forEach((missing, buckets) -> distribute(missing, buckets, next));
        return next;
    }

    /** Distributes the buckets that have no owner when exactly these nodes are missing. */
    private void distribute(long missing, List<Integer> buckets, int[] next) {
        int[] deficit = Shares.of(Buckets.COUNT, power, candidates & ~missing);
        for (int bucket = 0; bucket < Buckets.COUNT; bucket++) {
            for (int[] rank : ranks) {
                if (!GossipState.has(missing, rank[bucket])) {
                    deficit[rank[bucket]]--;
                    break;
                }
            }
        }
        int node = 0;
        for (int bucket : buckets) {
            node =
                    ranks.isEmpty()
                            ? nextWithDeficit(node, deficit)
                            : largestDeficit(missing, deficit);
            next[bucket] = node;
            deficit[node]--;
        }
    }

    /** Fills one node after the other, so that each gets a contiguous range in the first rank. */
    private static int nextWithDeficit(int node, int[] deficit) {
        int next = node;
        while (deficit[next] == 0) {
            next++;
        }
        return next;
    }

    private int largestDeficit(long missing, int[] deficit) {
        int best = Long.numberOfTrailingZeros(candidates & ~missing);
        for (int node = best + 1; node < deficit.length; node++) {
            boolean available = GossipState.has(candidates & ~missing, node);
            best = available && deficit[node] > deficit[best] ? node : best;
        }
        return best;
    }
}
