package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import safekit.lab.product.NotesModule;

/** The primary loses its interface or its virtual address, so that clients cannot reach it. */
class LostAddressTest extends OnTwoNodes {
    LostAddressTest() {
        super(NotesModule.quick().withInterfaceCheck());
    }

    /** The heartbeats on the other lan go on, so the node waits instead of stopping. */
    @Test
    void a_primary_without_its_interface_gives_way_and_comes_back() {
        pair.paired();
        node1.sh("ip link set eth0 down").orThrow();
        node1.logged(
                        "Resource intf.<network> set to down by intfcheck",
                        "Action wait from failover rule interface_failure",
                        STOP_PRIM)
                .becomes("WAIT NotReady");
        node2.becomes("ALONE Ready");
        node1.sh("ip link set eth0 up").orThrow();
        node1.becomes("SECOND Ready");
        pair.becomesEqual();
    }

    /** The product first puts the address back, see {@link ObstaclesTest}. */
    @Test
    void a_primary_whose_virtual_address_is_removed_again_and_again_starts_anew() {
        pair.paired();
        String address = pair.virtualAddress();
        node1.sh(
                        ("for i in $(seq 400); do ip addr del %1$s/32 dev eth0;"
                                        + " ip addr del %1$s/24 dev eth0; sleep 0.05;"
                                        + " done > /dev/null 2>&1 &")
                                .formatted(address))
                .orThrow();
        node1.logged(
                "Resource ip." + address + " set to down by ipcheck",
                "Action stopstart from failover rule ip_failure",
                STOP_PRIM);
        pair.converges();
        assertThat(pair.primary()).isEqualTo(node2);
        pair.becomesEqual();
    }
}
