package safekit.core.ha.balance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.config.IpAddress;
import safekit.core.config.module.address.Group;
import safekit.core.ha.farm.Buckets;
import safekit.core.ha.farm.Preferences;

/** One client has connections to several of three nodes. */
class ClaimsTest {
    private static final IpAddress VIP = new IpAddress(32, 0, 0x0a4d0064L);
    private static final IpAddress CLIENT = new IpAddress(32, 0, 0x0a4d0101L);

    private final List<List<PinnedConnection>> connections = List.of(on(0), on(1), on(2));
    private List<PinnedConnection> agreed = List.of();

    private static List<PinnedConnection> on(int node) {
        return List.of(new PinnedConnection(VIP, 80, CLIENT, 40_000, node));
    }

    private static Plan plan() {
        var rule = new Plan.Rule(VIP, 80, Group.Protocol.TCP, Group.Filter.ON_ADDR, 0);
        var own = new Neighbour(0, Neighbour.NO_MAC, null, null);
        return new Plan("t", "eth0", true, "", List.of(VIP), List.of(rule), 1, own, 3, 7);
    }

    private static Buckets ownedBy(int node) {
        var power = new long[3];
        power[node] = 1;
        return new Preferences(power).owners(0b111);
    }

    /** What these nodes agree on while the client's bucket goes from one node to another. */
    private List<PinnedConnection> agree(int before, int now, int... nodes) {
        var claims =
                new Claims(
                        List.of(plan()), List.of(new Maps.Owners(ownedBy(now), ownedBy(before))));
        var claimed = new ArrayList<PinnedConnection>();
        for (int node : nodes) {
            claimed.addAll(claims.of(connections.get(node), agreed));
        }
        agreed = claims.resolve(claimed);
        return agreed;
    }

    @Test
    void connection_is_pinned_only_if_its_bucket_moves() {
        assertThat(agree(1, 1, 1)).isEmpty();
        assertThat(agree(1, 2, 1)).isEqualTo(on(1));
    }

    @Test
    void lowest_index_wins_if_no_claimant_owns_the_bucket() {
        assertThat(agree(0, 0, 2, 1)).isEqualTo(on(1));
    }

    @Test
    void reopened_connection_wins_wherever_its_bucket_moves() {
        assertThat(agree(0, 1, 0)).as("the client is with node 0").isEqualTo(on(0));
        assertThat(agree(1, 1, 0, 1)).as("and came back to node 1").isEqualTo(on(1));
        assertThat(agree(1, 1, 0, 1)).isEqualTo(on(1));
        assertThat(agree(1, 2, 0, 1)).isEqualTo(on(1));
        assertThat(agree(2, 1, 0, 1)).isEqualTo(on(1));
        assertThat(agree(1, 1, 0)).as("and ended there").isEmpty();
    }
}
