package safekit.node.farm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A farm's effects on its host, and its recovery from external changes. */
@Timeout(120)
@Tag("extended")
class FarmOnHostTest {
    private final RealFarm farm;

    FarmOnHostTest() throws IOException {
        farm = new RealFarm();
    }

    @AfterEach
    void remove() throws IOException {
        farm.close();
    }

    @Test
    void single_node_serves_all_clients_and_cleans_up() throws Exception {
        Server server = farm.server("s1");
        Hosts.await("its share", () -> server.owners().equals("owners=" + "1,".repeat(255) + "1"));
        try (Socket ipv4 = farm.connect(1, false);
                Socket ipv6 = farm.connect(1, true)) {
            assertThat(RealFarm.name(ipv4)).isEqualTo("s1");
            assertThat(RealFarm.name(ipv6)).isEqualTo("s1");
        }
        assertThat(server.lines)
                .contains(
                        "Virtual IP 10.77.0.100 set",
                        "farm membership: s1 (group web_0)",
                        "farm load: 256/256 (group web_0)");
        assertThat(server.resources).isEqualTo(new TreeMap<>(Map.of("farm.web_0", "100%")));
        server.traffic().drop();
        server.traffic().end();
        assertThat(farm.hosts.run("s1", "nft list tables")).isEmpty();
        assertThat(farm.hosts.run("s1", "ip addr"))
                .doesNotContain(RealFarm.VIP4)
                .doesNotContain(RealFarm.VIP6);
    }

    @Test
    void node_cleans_up_after_losing_its_addresses() throws Exception {
        Server server = farm.servers(1, "vmac_directed").getFirst();
        farm.hosts.run("s1", "ip addr flush dev eth0");
        server.leave();
        assertThat(farm.hosts.run("s1", "nft list tables")).isEmpty();
    }

    @Test
    void unresolvable_node_does_not_block_the_others() throws Exception {
        var servers = List.of(new Server(farm.hosts, "s1"), new Server(farm.hosts, "s2"));
        for (Server each : servers) {
            each.extraNodes = "<node name=\"retired\" addr=\"retired.invalid\"/>";
            each.start(RealFarm.config("vmac_directed"));
        }
        RealFarm.awaitShares(servers);
    }

    @Test
    void datagrams_with_another_key_are_refused_and_counted() throws Exception {
        Server server = farm.servers(1, "vmac_directed").getFirst();
        var stranger = new Server(farm.hosts, "s2");
        stranger.key[0] = 1;
        stranger.start(RealFarm.config("vmac_directed"));
        RealFarm.awaitShares(List.of(stranger));
        assertThat(server.traffic().refused()).isPositive();
        RealFarm.awaitShares(List.of(server));
    }

    @Test
    void random_datagrams_are_counted_and_ignored() throws Exception {
        Server server = farm.servers(1, "vmac_directed").getFirst();
        var random = new Random(3);
        int sent =
                farm.hosts.in(
                        "c",
                        () -> {
                            try (var socket = new DatagramSocket()) {
                                socket.connect(new InetSocketAddress("10.77.0.11", 4803));
                                // As many as fit into the buffer of a socket, so that none is lost.
                                for (int i = 0; i < 40; i++) {
                                    var noise = new byte[random.nextInt(1500)];
                                    random.nextBytes(noise);
                                    socket.send(new DatagramPacket(noise, noise.length));
                                }
                            }
                            return 40;
                        });
        Hosts.await("all refused", () -> server.traffic().refused() == sent);
        RealFarm.awaitShares(List.of(server));
    }

    @Test
    void scripts_open_and_close_the_traffic_when_they_control_it() throws Exception {
        Server server = new Server(farm.hosts, "s1");
        server.start(
                RealFarm.config("vmac_directed").replace("<vip>", "<vip scriptcontrol=\"on\">"));
        assertThat(server.groups("all", "all", "nobody"))
                .isEqualTo("nobody is neither all nor none nor a group");
        assertThat(server.groups("all", "all", "all")).isEmpty();
        assertThat(Server.share(server.owners(), server)).as("at once").isEqualTo(256);
        assertThat(server.traffic().print()).contains("share=100%");
        RealFarm.awaitShares(List.of(server));
        assertThat(server.groups("none", "none", "none")).isEmpty();
        assertThat(server.owners()).doesNotContain("1");
        assertThat(server.traffic().print()).contains("share=0%");
        assertThat(server.resources).containsEntry("farm.web_0", "0%");
        server.traffic().drop();
        assertThat(server.groups("none", "none", "none")).isEmpty();
        assertThat(server.groups("all", "all", "all")).contains("the module is not UP");
    }

    @Test
    void check_fails_if_the_kernel_rejects_the_rules() throws Exception {
        Server server = new Server(farm.hosts, "s1");
        server.check(RealFarm.config("vmac_directed"));
        String broken =
                RealFarm.config("vmac_invisible\" addr=\"no address at all")
                        .replaceAll("<virtual_addr addr=.fd77.*>", "");
        assertThatThrownBy(() -> server.check(broken))
                .hasStackTraceContaining("cannot balance the traffic");
    }

    @Test
    void only_the_tables_of_the_dead_module_are_removed() throws Exception {
        for (String table : List.of("safekit_web_0", "safekit_web_1", "safekit_web_1_0", "other")) {
            farm.hosts.run("s1", "nft add table netdev " + table);
        }
        farm.hosts.in(
                "s1",
                () -> {
                    FarmTraffic.removeLeftovers("web");
                    return true;
                });
        assertThat(farm.hosts.run("s1", "nft list tables").lines())
                .containsExactlyInAnyOrder("table netdev safekit_web_1_0", "table netdev other");
    }

    @Test
    void externally_removed_rules_and_addresses_are_restored() throws Exception {
        Server server = farm.servers(1, "vmac_directed").getFirst();
        String owners = server.owners();
        farm.hosts.run("s1", "nft flush ruleset");
        Hosts.await(
                "the rules",
                () -> farm.hosts.run("s1", "nft list tables").contains("netdev safekit_web_0"));
        RealFarm.awaitShares(List.of(server));
        assertThat(server.owners()).isEqualTo(owners);
        farm.hosts.run("s1", "ip addr del 10.77.0.100/16 dev eth0");
        Hosts.await("the address", () -> farm.hosts.run("s1", "ip addr").contains(RealFarm.VIP4));
        farm.hosts.run("s1", "ip link del eth0");
        farm.hosts.plug("s1", "02:77:00:00:00:21", List.of("10.77.0.11", "fd77::11"));
        Hosts.await("a server", () -> answers(1));
        assertThat(server.lines)
                .contains(
                        "Load balancing restored: another program removed or changed the rules of"
                                + " safekit_web_0",
                        "Load balancing restored: address 10.77.0.100 was removed",
                        "Load balancing restored: interface eth0 was recreated");
    }

    private boolean answers(int client) throws Exception {
        try (Socket socket = farm.connect(client, false)) {
            return RealFarm.name(socket).equals("s1");
        } catch (IOException notYet) {
            return false;
        }
    }
}
