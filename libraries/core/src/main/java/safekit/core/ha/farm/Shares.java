package safekit.core.ha.farm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Computes how many buckets each node gets, in proportion to its weight ({@code power}). */
final class Shares {
    /** A node gets nothing while another has this many times its weight: a standby chain. */
    private static final int DOMINANCE = 64;

    /**
     * The significant bits of a weight, so that multiplying it by a bucket count cannot overflow.
     */
    private static final int PRECISION = 40;

    private Shares() {}

    /**
     * Distributes {@code total} buckets by the largest remainder method; ties go to the lower
     * index.
     *
     * @param power the non-negative weight of each node
     * @param members the nodes that get a share, bit n = node n
     * @return the shares by node; all 0 if no member has any weight
     */
    static int[] of(int total, long[] power, long members) {
        var weights = new long[power.length];
        long maxWeight = 0;
        for (int node = 0; node < power.length; node++) {
            weights[node] = GossipState.has(members, node) ? power[node] : 0;
            maxWeight = Math.max(maxWeight, weights[node]);
        }
        int shift = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(maxWeight) - PRECISION);
        long sum = 0;
        for (int node = 0; node < power.length; node++) {
            boolean significant = weights[node] > maxWeight / DOMINANCE;
            weights[node] = significant ? weights[node] >>> shift : 0;
            sum += weights[node];
        }
        return sum == 0 ? new int[power.length] : proportional(total, weights, sum);
    }

    private static int[] proportional(int total, long[] weights, long sum) {
        var parts = new int[weights.length];
        List<Integer> byRemainder = new ArrayList<>();
        int remaining = total;
        for (int node = 0; node < weights.length; node++) {
            parts[node] = (int) (total * weights[node] / sum);
            remaining -= parts[node];
            byRemainder.add(node);
        }
        byRemainder.sort(Comparator.comparingLong(node -> -(total * weights[node] % sum)));
        for (int node : byRemainder.subList(0, remaining)) {
            parts[node]++;
        }
        return parts;
    }
}
