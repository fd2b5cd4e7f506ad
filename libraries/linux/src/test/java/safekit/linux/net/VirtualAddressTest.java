package safekit.linux.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static safekit.linux.net.TestNetwork.address;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VirtualAddressTest {
    private TestNetwork network;

    @BeforeEach
    void build() throws Exception {
        network = new TestNetwork();
    }

    @AfterEach
    void remove() throws Exception {
        network.close();
    }

    @ParameterizedTest
    @CsvSource({"10.99.0.100, 24", "10.99.0.100, 32", "fd99::100, 64"})
    void an_address_is_set_once_and_removed_once(String text, int prefix) throws Exception {
        var virtual = new VirtualAddress("eth0", address(text), prefix, false);
        assertThat(network.in("a", virtual::set)).isTrue();
        assertThat(network.in("a", virtual::set)).isFalse();
        assertThat(network.in("a", () -> isPresent(virtual))).isTrue();
        assertThat(network.in("b", () -> isPresent(virtual))).isFalse();
        // The ip command of Debian 12 does not print the protocol.
        assertThat(network.in("a", () -> Interfaces.read().required("eth0").addresses()))
                .filteredOn(own -> own.protocol() == VirtualAddress.MARK)
                .extracting(InterfaceAddress::address)
                .containsExactly(address(text));
        assertThat(network.ip("a", "addr show dev eth0").lines())
                .filteredOn(line -> line.contains(text + "/" + prefix))
                .singleElement()
                .satisfies(line -> assertThat(line).doesNotContain("tentative"));
        assertThat(network.in("a", virtual::remove)).isTrue();
        assertThat(network.in("a", virtual::remove)).isFalse();
        assertThat(network.ip("a", "addr show dev eth0")).doesNotContain(text + "/");
    }

    @ParameterizedTest
    @CsvSource({"10.99.0.100, 24", "fd99::100, 64"})
    void what_a_crash_left_is_found_and_removed(String text, int prefix) throws Exception {
        network.in("a", () -> new VirtualAddress("eth0", address(text), prefix, false).set());
        network.ip("a", "addr add 10.99.0.50/24 dev eth0");
        var left = network.in("a", () -> leftovers(Interfaces.read()));
        assertThat(left).hasSize(1);
        assertThat(left.getFirst().address()).isEqualTo(address(text));
        assertThat(network.in("a", left.getFirst()::remove)).isTrue();
        assertThat(network.in("a", () -> leftovers(Interfaces.read()))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"10.99.0.100, 24", "fd99::100, 64"})
    void a_lifetime_is_set_lifted_and_enforced(String text, int prefix) throws Exception {
        var virtual = new VirtualAddress("eth0", address(text), prefix, false);
        String show = "-o addr show dev eth0 to " + text;
        network.in("a", () -> virtual.setFor(Duration.ofHours(1)));
        assertThat(network.ip("a", show)).containsPattern("valid_lft 3[56]..sec");
        renew(virtual, Duration.ZERO);
        assertThat(network.ip("a", show)).contains("valid_lft forever").doesNotContain("dynamic");
        renew(virtual, Duration.ofSeconds(1));
        TestNetwork.await("the address expires", () -> !network.in("a", () -> isPresent(virtual)));
        renew(virtual, Duration.ofHours(1));
        assertThat(network.ip("a", show)).isEmpty();
    }

    @Test
    void an_expiring_address_does_not_take_the_own_address_with_it() throws Exception {
        var virtual = new VirtualAddress("eth0", address("10.99.0.100"), 24, false);
        network.ip("a", "addr del 10.99.0.1/24 dev eth0");
        network.in("a", virtual::set);
        network.ip("a", "addr add 10.99.0.1/24 dev eth0");
        renew(virtual, Duration.ofSeconds(1));
        TestNetwork.await("the address expires", () -> !network.in("a", () -> isPresent(virtual)));
        assertThat(network.ip("a", "addr show dev eth0")).contains("10.99.0.1/24");
    }

    private void renew(VirtualAddress virtual, Duration lifetime) throws Exception {
        network.in(
                "a",
                () -> {
                    virtual.renew(Interfaces.read(), lifetime);
                    return true;
                });
    }

    @Test
    void the_own_address_stays_when_it_was_set_after_the_virtual_one() throws Exception {
        var virtual = new VirtualAddress("eth0", address("10.99.0.100"), 24, false);
        network.ip("a", "addr del 10.99.0.1/24 dev eth0");
        network.in("a", virtual::set);
        network.ip("a", "addr add 10.99.0.1/24 dev eth0");
        network.ip("a", "route add default via 10.99.0.2");
        assertThat(network.in("a", virtual::remove)).isTrue();
        assertThat(network.ip("a", "addr show dev eth0"))
                .contains("10.99.0.1/24")
                .doesNotContain("10.99.0.100");
        assertThat(network.ip("a", "route show default")).contains("via 10.99.0.2");
    }

    @Test
    void an_ipv4_address_carries_a_label_for_kernels_without_address_protocol() throws Exception {
        network.in("a", () -> new VirtualAddress("eth0", address("10.99.0.100"), 24, false).set());
        assertThat(network.ip("a", "addr show dev eth0 label eth0:safe"))
                .contains("10.99.0.100/24 brd 10.99.0.255");
    }

    @Test
    void a_missing_interface_is_named() {
        assertThatThrownBy(() ->
                        network.in(
                                "a",
                                new VirtualAddress("eth7", address("10.99.0.1"), 24, false)::set))
                .isInstanceOf(IOException.class)
                .hasMessage("no network interface eth7 on this host");
    }

    @ParameterizedTest
    @CsvSource({
        "10.99.0.100, 24, 10.99.0.2, 192.0.2.1, 10.99.0.1",
        "fd99::100, 64, fd99::2, 2001:db8::1, fd99::1"
    })
    void one_side_changes_the_source_of_outgoing_connections_and_restores_it(
            String text, int prefix, String near, String far, String own) throws Exception {
        String family = text.contains(":") ? "-6 " : "-4 ";
        network.ip("a", family + "route add default via " + near);
        String before = network.ip("a", family + "route show");
        var virtual = new VirtualAddress("eth0", address(text), prefix, true);

        network.in("a", virtual::set);
        network.in("a", virtual::set);
        assertThat(network.ip("a", "route get " + near)).contains("src " + text);
        assertThat(network.ip("a", "route get " + far)).contains("src " + text).contains(near);

        network.in("a", virtual::remove);
        assertThat(network.ip("a", family + "route show")).isEqualTo(before);
        assertThat(network.ip("a", "route get " + far)).contains("src " + own);
    }

    /** Route tables as systemd-networkd and routing daemons write them. */
    @ParameterizedTest
    @CsvSource({"10.99.0.100, 24, 10.99.0.2, 192.0.2.1", "fd99::100, 64, fd99::2, 2001:db8::1"})
    void one_side_works_with_a_default_route_over_a_next_hop_object(
            String text, int prefix, String near, String far) throws Exception {
        String family = text.contains(":") ? "-6 " : "-4 ";
        network.ip("a", family + "nexthop add id 7 via " + near + " dev eth0");
        network.ip("a", family + "route add default nhid 7");
        String before = network.ip("a", family + "route show");
        var virtual = new VirtualAddress("eth0", address(text), prefix, true);
        network.in("a", virtual::set);
        assertThat(network.ip("a", "route get " + far)).contains("src " + text).contains(near);
        network.in("a", virtual::remove);
        assertThat(network.ip("a", family + "route show")).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"10.99.0.100, 24, 10.99.0.2", "fd99::100, 64, fd99::2"})
    void the_default_route_survives_when_somebody_else_removes_the_address(
            String text, int prefix, String gateway) throws Exception {
        String family = text.contains(":") ? "-6 " : "-4 ";
        network.ip("a", family + "route add default via " + gateway);
        String before = network.ip("a", family + "route show");
        var virtual = new VirtualAddress("eth0", address(text), prefix, true);
        network.in("a", virtual::set);
        network.ip("a", "addr del " + text + "/" + prefix + " dev eth0");
        assertThat(network.ip("a", family + "route show default")).contains("via " + gateway);
        assertThat(network.in("a", virtual::remove)).isFalse();
        assertThat(network.ip("a", family + "route show")).isEqualTo(before);
    }

    @Test
    void an_alias_is_not_the_source_of_outgoing_connections() throws Exception {
        for (String text : new String[] {"10.99.0.100", "fd99::100"}) {
            int prefix = text.contains(":") ? 64 : 24;
            network.in("a", () -> new VirtualAddress("eth0", address(text), prefix, false).set());
        }
        assertThat(network.ip("a", "route get 10.99.0.2")).contains("src 10.99.0.1");
        assertThat(network.ip("a", "route get fd99::2")).contains("src fd99::1");
    }

    /** The last case has the gateway of a hosting provider, which is outside the subnet. */
    @ParameterizedTest
    @CsvSource({"0, 24, 24", "1, 24, 24", "1, 24, 25", "1, 32, 32"})
    void an_own_address_that_was_added_later_becomes_the_source_again(
            int promote, int ownPrefix, int prefix) throws Exception {
        network.ip("a", "addr del 10.99.0.1/24 dev eth0");
        List<InetAddress> all = List.of(address("10.99.0.101"), address("10.99.0.100"));
        for (InetAddress each : all) {
            network.in("a", new VirtualAddress("eth0", each, prefix, false)::set);
        }
        assertThat(moveBehindOwn(all)).as("without an own address").isEmpty();
        String setting = "net.ipv4.conf.%s.promote_secondaries=" + promote;
        TestNetwork.command(
                "ip",
                "netns",
                "exec",
                network.namespace("a"),
                "sysctl",
                setting.formatted("all"),
                setting.formatted("eth0"));
        network.ip("a", "addr add 10.99.0.1/" + ownPrefix + " dev eth0");
        network.ip("a", "route add default via 10.99.0.2 dev eth0 onlink");
        network.ip("b", "addr add 192.0.2.1/32 dev eth0");
        assertThat(sourceSeenBy("b", "192.0.2.1")).isEqualTo("10.99.0.101");

        try (ServerSocket server = network.in("a", () -> new ServerSocket(0));
                Socket client =
                        network.in("b", () -> new Socket("10.99.0.101", server.getLocalPort()));
                Socket accepted = server.accept()) {
            assertThat(moveBehindOwn(all)).isEqualTo(all);
            client.getOutputStream().write(7);
            assertThat(accepted.getInputStream().read()).isEqualTo(7);
        }

        assertThat(sourceSeenBy("b", "192.0.2.1")).isEqualTo("10.99.0.1");
        assertThat(sourceSeenBy("b", "10.99.0.2")).isEqualTo("10.99.0.1");
        assertThat(network.in("a", () -> leftovers(Interfaces.read())))
                .extracting(VirtualAddress::toString)
                .containsExactlyInAnyOrder(
                        "10.99.0.100/" + prefix + " on eth0", "10.99.0.101/" + prefix + " on eth0");
        assertThat(network.ip("a", "-o addr show to 10.99.0.100"))
                .containsPattern("valid_lft 3[56]..sec");
        assertThat(moveBehindOwn(all)).isEmpty();
    }

    @Test
    void moving_keeps_the_source_of_local_connections_and_of_one_side() throws Exception {
        var alias = new VirtualAddress("eth0", address("10.99.0.100"), 24, false);
        var oneSide = new VirtualAddress("eth0", address("10.99.0.101"), 24, true);
        List<InetAddress> all = List.of(oneSide.address(), alias.address(), address("10.99.0.102"));
        network.ip("a", "addr del 10.99.0.1/24 dev eth0");
        network.in("a", oneSide::set);
        network.in("a", alias::set);
        network.ip("a", "addr add 10.99.0.1/24 dev eth0");
        assertThat(moveBehindOwn(all)).containsExactly(oneSide.address(), alias.address());
        assertThat(sourceSeenBy("a", "10.99.0.100")).isEqualTo("10.99.0.1");
        assertThat(sourceSeenBy("b", "10.99.0.2")).isEqualTo("10.99.0.101");
        network.in("a", oneSide::remove);
        assertThat(sourceSeenBy("b", "10.99.0.2")).isEqualTo("10.99.0.1");
        assertThat(network.ip("a", "addr")).doesNotContain("10.99.0.101", "10.99.0.102");
    }

    /**
     * Kernels before 5.18 mark no address, and a long interface name leaves no room for a label.
     */
    @Test
    void unmarked_addresses_move_only_behind_an_own_one() throws Exception {
        List<InetAddress> all = List.of(address("10.99.0.100"), address("10.99.0.101"));
        network.ip("a", "addr del 10.99.0.1/24 dev eth0");
        network.ip("a", "addr add 10.99.0.100/24 dev eth0");
        network.ip("a", "addr add 10.99.0.101/24 dev eth0");
        assertThat(moveBehindOwn(all)).isEmpty();
        network.ip("a", "addr add 10.99.0.1/24 dev eth0");
        assertThat(moveBehindOwn(all)).isEqualTo(all);
        assertThat(sourceSeenBy("b", "10.99.0.2")).isEqualTo("10.99.0.1");
    }

    private List<InetAddress> moveBehindOwn(List<InetAddress> addresses) throws Exception {
        return network.in(
                "a",
                () ->
                        VirtualAddress.moveBehindOwn(
                                Interfaces.read(), addresses, Duration.ofHours(1)));
    }

    /** Connects from a to an address of the host, and returns where the host sees it come from. */
    private String sourceSeenBy(String host, String target) throws Exception {
        try (ServerSocket server = network.in(host, () -> new ServerSocket(0));
                Socket _ = network.in("a", () -> new Socket(target, server.getLocalPort()));
                Socket accepted = server.accept()) {
            return accepted.getInetAddress().getHostAddress();
        }
    }

    private static List<VirtualAddress> leftovers(Interfaces interfaces) {
        var found = new ArrayList<VirtualAddress>();
        for (Interface link : interfaces.all()) {
            for (InterfaceAddress own : link.addresses()) {
                if (own.ours()) {
                    found.add(
                            new VirtualAddress(
                                    link.name(), own.address(), own.prefixLength(), false));
                }
            }
        }
        return found;
    }

    private static boolean isPresent(VirtualAddress virtual) throws IOException {
        return Interfaces.read().owning(virtual.address()) != null;
    }
}
