package safekit.core.ha.farm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BucketsTest {
    private static long[] equalWeights(int nodes) {
        var power = new long[nodes];
        Arrays.fill(power, 1);
        return power;
    }

    private static int[] counts(long[] power, long members) {
        Buckets buckets = new Preferences(power).owners(members);
        return IntStream.range(0, power.length).map(buckets::count).toArray();
    }

    @Test
    void two_nodes_have_one_half_each_in_cluster_order() {
        Buckets both = new Preferences(equalWeights(2)).owners(0b11);
        assertThat(both.owner(0)).isZero();
        assertThat(both.owner(127)).isZero();
        assertThat(both.owner(128)).isEqualTo(1);
        assertThat(both.owner(255)).isEqualTo(1);
        assertThat(counts(equalWeights(2), 0b10)).containsExactly(0, 256);
    }

    @Test
    void standby_chain_gives_all_buckets_to_the_heaviest_member() {
        long[] chain = {1, 64, 4096};
        assertThat(counts(chain, 0b111)).containsExactly(0, 0, 256);
        assertThat(counts(chain, 0b011)).containsExactly(0, 256, 0);
        assertThat(counts(chain, 0b001)).containsExactly(256, 0, 0);
        assertThat(counts(chain, 0b101)).containsExactly(0, 0, 256);
    }

    @Test
    void largest_weights_do_not_overflow() {
        var chain = new long[11];
        for (int node = 0; node < chain.length; node++) {
            chain[node] = 1L << (6 * node);
        }
        for (int strongest = 0; strongest < chain.length; strongest++) {
            int[] counts = counts(chain, (2L << strongest) - 1);
            assertThat(counts[strongest]).isEqualTo(Buckets.COUNT);
        }
        long max = Long.MAX_VALUE;
        assertThat(counts(new long[] {max, max / 3, max / 3}, 0b111)).containsExactly(154, 51, 51);
    }

    @Test
    void shares_are_proportional_to_weights() {
        assertThat(counts(new long[] {3, 1, 1}, 0b111)).containsExactly(154, 51, 51);
        assertThat(counts(new long[] {1, 0, 1}, 0b111)).containsExactly(128, 0, 128);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void adding_a_node_with_zero_weight_moves_no_bucket(int nodes) {
        for (long[] power : powers(nodes)) {
            for (int first = 0; first <= nodes; first++) {
                long[] larger = addZeroWeightNode(power, first);
                for (int second = 0; second <= larger.length; second++) {
                    assertThat(addZeroWeightNode(larger, second)).hasSize(nodes + 2);
                }
            }
        }
    }

    /** Adds a node with power 0, and compares the owners for each set of members. */
    private static long[] addZeroWeightNode(long[] power, int index) {
        var larger = new long[power.length + 1];
        System.arraycopy(power, 0, larger, 0, index);
        System.arraycopy(power, index, larger, index + 1, power.length - index);
        var before = new Preferences(power);
        var after = new Preferences(larger);
        long below = (1L << index) - 1;
        for (long members = 0; members < 1L << larger.length; members++) {
            Buckets old = before.owners((members & below) | ((members >>> 1) & ~below));
            int[] same =
                    IntStream.range(0, Buckets.COUNT)
                            .map(old::owner)
                            .map(owner -> owner < index ? owner : owner + 1)
                            .toArray();
            assertThat(after.owners(members)).isEqualTo(new Buckets(same));
        }
        return larger;
    }

    @Test
    void buckets_have_no_owner_without_members_or_weights() {
        assertThat(new Preferences(equalWeights(3)).owners(0).owner(7)).isEqualTo(Buckets.NO_OWNER);
        assertThat(new Preferences(new long[] {0, 1}).owners(0b01).owner(7))
                .isEqualTo(Buckets.NO_OWNER);
    }

    @Test
    void dominated_node_gets_buckets_when_the_dominant_node_leaves() {
        assertThat(counts(new long[] {128, 64, 2}, 0b111)[2]).isZero();
        assertThat(counts(new long[] {128, 64, 2}, 0b110)).containsExactly(0, 248, 8);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5, 6, 7, 8})
    void only_the_buckets_of_a_leaving_or_joining_node_move(int nodes) {
        for (long[] power : powers(nodes)) {
            var preferences = new Preferences(power);
            for (long members = 1; members < 1L << nodes; members++) {
                Buckets now = preferences.owners(members);
                for (int removed = 0; removed < nodes; removed++) {
                    if ((members >>> removed & 1) != 0) {
                        assertOtherBucketsStay(
                                removed, now, preferences.owners(members & ~(1L << removed)));
                    }
                }
            }
        }
    }

    private static void assertOtherBucketsStay(int removed, Buckets before, Buckets after) {
        for (int bucket = 0; bucket < Buckets.COUNT; bucket++) {
            if (before.owner(bucket) != removed && before.owner(bucket) != Buckets.NO_OWNER) {
                assertThat(after.owner(bucket)).isEqualTo(before.owner(bucket));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5, 6, 7, 8})
    void shares_match_weights_for_any_membership(int nodes) {
        for (long[] power : powers(nodes)) {
            var preferences = new Preferences(power);
            for (long members = 1; members < 1L << nodes; members++) {
                int[] expected = Shares.of(Buckets.COUNT, power, members);
                boolean severalMissing = Long.bitCount(members) < nodes - 1;
                int tolerance = severalMissing ? (int) (0.07 * Buckets.COUNT) : 1;
                Buckets buckets = preferences.owners(members);
                for (int node = 0; node < nodes; node++) {
                    assertThat(buckets.count(node))
                            .as("node %d of %s, members %x", node, Arrays.toString(power), members)
                            .isCloseTo(expected[node], within(tolerance));
                }
            }
        }
    }

    private static List<long[]> powers(int nodes) {
        var random = new SplittableRandom(nodes);
        var all = new ArrayList<long[]>();
        all.add(equalWeights(nodes));
        for (int i = 0; i < 6; i++) {
            all.add(random.longs(nodes, 1, 5).toArray());
        }
        return all;
    }
}
