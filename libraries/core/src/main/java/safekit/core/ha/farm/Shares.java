package safekit.core.ha.farm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Computes how many buckets each node gets for its power. A node gets its proportional part, but
 * nothing if another node has at least 64 times its power. Stateless.
 */
final class Shares {
    /**
     * A node with this many times the power of another one gets all of its traffic: a chain of
     * nodes that replace each other.
     */
    private static final int DOMINANCE = 64;

    /**
     * How many bits of a power count, so that its product with a number of buckets fits into a
     * long.
     */
    private static final int PRECISION = 40;

    private Shares() {}

    /**
     * Shares out {@code total} buckets. Of equal remainders the node that comes first in the
     * cluster gets the bucket.
     *
     * @param power for each node, never below 0
     * @param members the nodes that get a share, bit n = node n
     * @return the shares by node; all 0 when no member has any power
     */
    static int[] of(int total, long[] power, long members) {
        var weights = new long[power.length];
        long strongest = 0;
        for (int node = 0; node < power.length; node++) {
            weights[node] = GossipState.has(members, node) ? power[node] : 0;
            strongest = Math.max(strongest, weights[node]);
        }
        int spare = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(strongest) - PRECISION);
        long sum = 0;
        for (int node = 0; node < power.length; node++) {
            boolean counts = weights[node] > strongest / DOMINANCE;
            weights[node] = counts ? weights[node] >>> spare : 0;
            sum += weights[node];
        }
        return sum == 0 ? new int[power.length] : proportional(total, weights, sum);
    }

    private static int[] proportional(int total, long[] weights, long sum) {
        var parts = new int[weights.length];
        List<Integer> byRemainder = new ArrayList<>();
        int rest = total;
        for (int node = 0; node < weights.length; node++) {
            parts[node] = (int) (total * weights[node] / sum);
            rest -= parts[node];
            byRemainder.add(node);
        }
        byRemainder.sort(Comparator.comparingLong(node -> -(total * weights[node] % sum)));
        for (int node : byRemainder.subList(0, rest)) {
            parts[node]++;
        }
        return parts;
    }
}
