package safekit.node.farm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.farm.BucketHash;
import safekit.core.protocol.wire.Header;

/** Several servers share a virtual IP address, with real connections. */
@Timeout(120)
@Tag("slow")
class FarmTrafficTest {
    private final RealFarm farm;

    FarmTrafficTest() throws IOException {
        farm = new RealFarm();
    }

    @AfterEach
    void remove() throws IOException {
        farm.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"vmac_directed", "vmac_invisible"})
    void each_client_is_answered_by_the_owner_of_its_bucket(String type) throws Exception {
        List<Server> servers = farm.servers(3, type);
        String[] owners = servers.getFirst().owners().replace("owners=", "").split(",", -1);
        for (Server each : servers) {
            assertThat(each.owners()).isEqualTo(servers.getFirst().owners());
        }
        int seed = (int) Header.nameOf("web");
        for (int client = 1; client <= Hosts.CLIENTS; client++) {
            for (boolean ipv6 : new boolean[] {false, true}) {
                InetAddress address = InetAddress.getByName(Hosts.client(client, ipv6));
                String owner = owners[BucketHash.bucket(address.getAddress(), seed)];
                try (Socket socket = farm.connect(client, ipv6)) {
                    assertThat(RealFarm.name(socket)).as("%s", address).isEqualTo("s" + owner);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"vmac_directed", "vmac_invisible"})
    void a_node_that_joins_breaks_no_connection_and_gets_its_share(String type) throws Exception {
        List<Server> servers = farm.servers(2, type);
        Map<Socket, String> connections = farm.connectAll();
        servers.add(farm.server("s3", type));
        RealFarm.awaitShares(servers);
        assertThat(RealFarm.countWorking(connections))
                .isEqualTo(RealFarm.count(connections))
                .containsOnlyKeys("s1", "s2");
        assertThat(RealFarm.count(farm.connectAll())).containsOnlyKeys("s1", "s2", "s3");
        assertThat(RealFarm.countWorking(connections)).isEqualTo(RealFarm.count(connections));
    }

    /** The clients lost their power, so the first server still has their old connections. */
    @Test
    void connection_reopened_from_the_same_port_survives_a_join() throws Exception {
        List<Server> servers = farm.servers(1, "vmac_directed");
        var lost = new ArrayList<Socket>();
        for (int client = 1; client <= Hosts.CLIENTS; client++) {
            lost.add(farm.connect(client, false, 9000));
        }
        farm.hosts.drop("c", "output", "tcp dport 7000");
        for (Socket each : lost) {
            each.setSoLinger(true, 0);
            each.close();
        }
        farm.hosts.run("c", "nft delete table inet deaf");
        servers.add(farm.server("s2", "vmac_directed"));
        RealFarm.awaitShares(servers);
        String[] owners = servers.getFirst().owners().replace("owners=", "").split(",", -1);
        var connections = new LinkedHashMap<Socket, String>();
        for (int client = 1; client <= Hosts.CLIENTS; client++) {
            byte[] address = InetAddress.getByName(Hosts.client(client, false)).getAddress();
            if (owners[BucketHash.bucket(address, (int) Header.nameOf("web"))].equals("2")) {
                Socket reopened = farm.connect(client, false, 9000);
                connections.put(reopened, RealFarm.name(reopened));
            }
        }
        assertThat(RealFarm.count(connections)).containsOnlyKeys("s2");
        servers.getLast().traffic().close(() -> {});
        RealFarm.awaitShares(servers.subList(0, 1));
        assertThat(RealFarm.countWorking(connections))
                .as("their bucket returned")
                .isEqualTo(RealFarm.count(connections));
        servers.getLast().traffic().open();
        RealFarm.awaitShares(servers);
        servers.add(farm.server("s3", "vmac_directed"));
        RealFarm.awaitShares(servers);
        assertThat(RealFarm.countWorking(connections)).isEqualTo(RealFarm.count(connections));
    }

    @ParameterizedTest
    @ValueSource(strings = {"vmac_directed", "vmac_invisible"})
    void connections_opened_during_successive_joins_survive(String type) throws Exception {
        var servers = new ArrayList<Server>();
        for (String name : List.of("s1", "s2", "s3")) {
            var server = new Server(farm.hosts, name);
            server.start(RealFarm.config(type).replace("<vip>", "<vip scriptcontrol=\"on\">"));
            servers.add(server);
        }
        List<String> open = List.of("all", "all", "all");
        servers.get(0).groups("all", "all", "all");
        servers.get(1).traffic().setGroups(open, _ -> {});
        Map<Socket, String> connections = new LinkedHashMap<>();
        for (int i = 0; !connections.containsValue("s2"); i++) {
            Socket socket = farm.connect(1 + i % Hosts.CLIENTS, false);
            connections.put(socket, RealFarm.name(socket));
        }
        servers.get(2).traffic().setGroups(open, _ -> {});
        while (!RealFarm.hasShares(servers.getLast(), servers)) {
            connections.putAll(farm.connectAll());
        }
        RealFarm.awaitShares(servers);
        assertThat(RealFarm.countWorking(connections)).isEqualTo(RealFarm.count(connections));
    }

    @Test
    void traffic_moves_between_indirectly_connected_nodes() throws Exception {
        List<Server> servers = farm.servers(3, "vmac_directed");
        farm.hosts.drop("s1", "input", "ip saddr 10.77.0.13 udp dport 4803");
        farm.hosts.drop("s3", "input", "ip saddr 10.77.0.11 udp dport 4803");
        servers.getLast().traffic().close(() -> {});
        RealFarm.awaitShares(servers.subList(0, 2));
        servers.getLast().traffic().open();
        RealFarm.awaitShares(servers);
        assertThat(RealFarm.count(farm.connectAll())).containsOnlyKeys("s1", "s2", "s3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"vmac_directed", "vmac_invisible"})
    void node_failure_breaks_only_its_own_connections(String type) throws Exception {
        List<Server> servers = farm.servers(3, type);
        Map<Socket, String> connections = farm.connectAll();
        var expected = new TreeMap<>(RealFarm.count(connections));
        farm.hosts.cable("s3", false);
        RealFarm.awaitShares(servers.subList(0, 2));
        expected.put("s3", 0);
        assertThat(RealFarm.countWorking(connections)).isEqualTo(expected);
        assertThat(RealFarm.count(farm.connectAll())).containsOnlyKeys("s1", "s2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"vmac_directed", "vmac_invisible"})
    void a_node_that_leaves_and_returns_under_load_loses_no_connection(String type)
            throws Exception {
        List<Server> servers = farm.servers(3, type);
        try (var load = new Load(farm::connect)) {
            Hosts.await("load on all", () -> load.answered().size() == 3);
            Server leaving = servers.getLast();
            leaving.leave();
            RealFarm.awaitShares(servers.subList(0, 2));
            load.awaitProgress();
            leaving.start(RealFarm.config(type));
            RealFarm.awaitShares(servers);
            load.awaitProgress();
            assertThat(load.failures()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"vmac_directed", "vmac_invisible"})
    void udp_is_balanced_pings_are_answered_and_other_traffic_is_dropped(String type)
            throws Exception {
        List<Server> servers = farm.servers(3, type);
        for (String address : List.of(RealFarm.VIP4, RealFarm.VIP6)) {
            for (Server each : servers) {
                each.answerDatagrams(address);
            }
            assertThat(farm.hosts.in("c", () -> datagrams(address)))
                    .containsOnlyKeys("s1", "s2", "s3");
            String ping = farm.hosts.run("c", "ping -c 2 -i 0.5 -s 3000 " + address);
            assertThat(ping).contains("2 received");
            assertThat(ping.contains("DUP!")).isEqualTo(type.equals("vmac_invisible"));
            assertThatThrownBy(() -> farm.hosts.in("c", () -> connected(address, 7001)))
                    .hasRootCauseInstanceOf(SocketTimeoutException.class);
        }
    }

    /** TCP and UDP are in different groups, which belong to different nodes. */
    @Test
    void all_fragments_of_a_datagram_reach_the_node_that_its_rule_names() throws Exception {
        String rule = "<rule port=\"7000\" proto=\"udp\"";
        String only = "</group><group name=\"udp\"><cluster><host name=\"s2\"/></cluster>";
        String config = RealFarm.config("vmac_directed").replace(rule, only + rule);
        var servers = new ArrayList<Server>();
        for (String name : List.of("s1", "s2")) {
            var server = new Server(farm.hosts, name);
            server.start(config);
            servers.add(server);
        }
        RealFarm.awaitShares(servers);
        for (String address : List.of(RealFarm.VIP4, RealFarm.VIP6)) {
            servers.getLast().answerDatagrams(address);
            for (int client = 1; client <= 10; client++) {
                String own = Hosts.client(client, address.equals(RealFarm.VIP6));
                assertThat(farm.hosts.in("c", () -> answered(own, address))).as(own).isTrue();
            }
        }
    }

    private static boolean answered(String own, String address) throws IOException {
        try (var socket = new DatagramSocket(new InetSocketAddress(own, 0))) {
            socket.connect(new InetSocketAddress(address, Server.PORT));
            socket.setSoTimeout(20_000);
            socket.send(new DatagramPacket(new byte[4000], 4000));
            socket.receive(new DatagramPacket(new byte[10], 10));
            return true;
        }
    }

    private static boolean connected(String address, int port) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), 500);
            return true;
        }
    }

    /**
     * Sends a datagram to each of 60 ports and counts the answers of each server. Each datagram
     * must get exactly one.
     */
    private static Map<String, Integer> datagrams(String address) throws IOException {
        var answers = new TreeMap<String, Integer>();
        for (int i = 0; i < 60; i++) {
            try (var socket = new DatagramSocket()) {
                socket.connect(new InetSocketAddress(address, Server.PORT));
                socket.setSoTimeout(5000);
                socket.send(new DatagramPacket(new byte[1], 1));
                var answer = new DatagramPacket(new byte[10], 10);
                socket.receive(answer);
                String name = new String(answer.getData(), 0, 2, StandardCharsets.US_ASCII);
                answers.merge(name, 1, Integer::sum);
                socket.setSoTimeout(1);
                assertThatThrownBy(() -> socket.receive(answer))
                        .isInstanceOf(SocketTimeoutException.class);
            }
        }
        return answers;
    }

    @ParameterizedTest
    @ValueSource(strings = {"vmac_directed", "vmac_invisible"})
    void partitions_serve_independently_and_merge_again(String type) throws Exception {
        List<Server> servers = farm.servers(3, type);
        for (String host : List.of("s3", "d")) {
            farm.hosts.move(host, "br1");
        }
        RealFarm.awaitShares(servers.subList(0, 2));
        RealFarm.awaitShares(servers.subList(2, 3));
        // Announcements from both partitions could direct a client away from its connections.
        long announcementsEnd =
                System.nanoTime()
                        + TimeUnit.MILLISECONDS.toNanos(2 * ArpAnnouncer.LAST_ANNOUNCEMENT_MILLIS);
        Hosts.await("clients are told no more", () -> System.nanoTime() - announcementsEnd > 0);
        var connections = new LinkedHashMap<Socket, String>();
        // Under vmac_invisible they break: see the last test.
        if (type.equals("vmac_directed")) {
            connections.putAll(farm.connectAll());
            for (int i = 0; i < 40; i++) {
                String address = i % 2 == 0 ? RealFarm.VIP4 : RealFarm.VIP6;
                Socket socket = farm.hosts.in("d", () -> new Socket(address, Server.PORT));
                connections.put(socket, RealFarm.name(socket));
            }
        }
        for (String host : List.of("s3", "d")) {
            farm.hosts.move(host, "br0");
        }
        while (!RealFarm.hasShares(servers.getLast(), servers)) {
            for (int i = 0; i < 100; i++) {
                assertThat(RealFarm.countWorking(connections))
                        .isEqualTo(RealFarm.count(connections));
            }
        }
        RealFarm.awaitShares(servers);
        assertThat(RealFarm.countWorking(connections)).isEqualTo(RealFarm.count(connections));
        assertThat(RealFarm.count(farm.connectAll())).containsOnlyKeys("s1", "s2", "s3");
        assertThat(servers.getLast().lines)
                .contains("Lost contact from s1", "Lost contact from peer=10.77.0.11")
                .contains(Message.FARM_NODE_UNREACHABLE.line("s1").text())
                .containsSubsequence(
                        "farm membership: s1 s2 s3 (group web_0)",
                        "farm membership: s3 (group web_0)",
                        "farm load: 256/256 (group web_0)",
                        "farm membership: s1 s2 s3 (group web_0)",
                        "farm load: 85/256 (group web_0)");
    }

    /**
     * A documented limit (docs/manual/addresses.md): two nodes that cannot reach each other but
     * receive the same traffic both claim all clients.
     */
    @Test
    void invisible_partitions_with_the_same_clients_reset_connections() throws Exception {
        List<Server> servers = farm.servers(2, "vmac_invisible");
        Map<Socket, String> connections = farm.connectAll();
        farm.hosts.drop("s2", "input", "udp dport 4803");
        for (Server each : servers) {
            RealFarm.awaitShares(List.of(each));
        }
        RealFarm.countWorking(connections); // The reset may come after the answer.
        assertThat(RealFarm.countWorking(connections)).isEqualTo(Map.of("s1", 0, "s2", 0));
        farm.hosts.run("s2", "nft delete table inet deaf");
        RealFarm.awaitShares(servers);
        Map<Socket, String> reopened = farm.connectAll();
        assertThat(RealFarm.countWorking(reopened)).isEqualTo(RealFarm.count(reopened));
    }

    /** Each node has accepted these clients, and believes that it has their connections. */
    @Test
    void connections_claimed_by_all_partitions_do_not_prevent_a_merge() throws Exception {
        List<Server> servers = farm.servers(3, "vmac_invisible");
        for (Server each : servers) {
            farm.hosts.drop(each.name, "input", "udp dport 4803");
        }
        for (Server each : servers) {
            RealFarm.awaitShares(List.of(each));
        }
        farm.hosts.drop("c", "output", "tcp flags & syn == 0");
        for (int client = 1; client <= Hosts.CLIENTS; client++) {
            farm.connect(client, false);
        }
        for (Server each : servers) {
            farm.hosts.run(each.name, "nft delete table inet deaf");
        }
        RealFarm.awaitShares(servers);
        farm.hosts.run("c", "nft delete table inet deaf");
        assertThat(RealFarm.count(farm.connectAll())).containsOnlyKeys("s1", "s2", "s3");
    }
}
