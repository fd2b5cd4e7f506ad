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

/** Several servers answer under one address, with real connections. */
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
            for (boolean six : new boolean[] {false, true}) {
                InetAddress address = InetAddress.getByName(Hosts.client(client, six));
                String owner = owners[BucketHash.bucket(address.getAddress(), seed)];
                try (Socket socket = farm.connect(client, six)) {
                    assertThat(RealFarm.name(socket)).as("%s", address).isEqualTo("s" + owner);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"vmac_directed", "vmac_invisible"})
    void a_node_that_joins_breaks_no_connection_and_gets_its_share(String type) throws Exception {
        List<Server> servers = farm.servers(2, type);
        Map<Socket, String> held = farm.connectAll();
        servers.add(farm.server("s3", type));
        RealFarm.agree(servers);
        assertThat(RealFarm.living(held))
                .isEqualTo(RealFarm.count(held))
                .containsOnlyKeys("s1", "s2");
        assertThat(RealFarm.count(farm.connectAll())).containsOnlyKeys("s1", "s2", "s3");
        assertThat(RealFarm.living(held)).isEqualTo(RealFarm.count(held));
    }

    /** The clients lost their power, so the first server still has their old connections. */
    @Test
    void who_begins_anew_from_the_same_port_keeps_the_connection_when_a_node_joins()
            throws Exception {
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
        RealFarm.agree(servers);
        String[] owners = servers.getFirst().owners().replace("owners=", "").split(",", -1);
        var held = new LinkedHashMap<Socket, String>();
        for (int client = 1; client <= Hosts.CLIENTS; client++) {
            byte[] address = InetAddress.getByName(Hosts.client(client, false)).getAddress();
            if (owners[BucketHash.bucket(address, (int) Header.nameOf("web"))].equals("2")) {
                Socket again = farm.connect(client, false, 9000);
                held.put(again, RealFarm.name(again));
            }
        }
        assertThat(RealFarm.count(held)).containsOnlyKeys("s2");
        servers.getLast().traffic().close(() -> {});
        RealFarm.agree(servers.subList(0, 1));
        assertThat(RealFarm.living(held))
                .as("their bucket returned")
                .isEqualTo(RealFarm.count(held));
        servers.getLast().traffic().open();
        RealFarm.agree(servers);
        servers.add(farm.server("s3", "vmac_directed"));
        RealFarm.agree(servers);
        assertThat(RealFarm.living(held)).isEqualTo(RealFarm.count(held));
    }

    @ParameterizedTest
    @ValueSource(strings = {"vmac_directed", "vmac_invisible"})
    void connections_that_begin_while_one_node_after_the_other_opens_its_traffic_stay(String type)
            throws Exception {
        var servers = new ArrayList<Server>();
        for (String name : List.of("s1", "s2", "s3")) {
            var server = new Server(farm.hosts, name);
            server.start(RealFarm.config(type).replace("<vip>", "<vip scriptcontrol=\"on\">"));
            servers.add(server);
        }
        List<String> open = List.of("all", "all", "all");
        servers.get(0).groups("all", "all", "all");
        servers.get(1).traffic().setGroups(open, _ -> {});
        Map<Socket, String> held = new LinkedHashMap<>();
        for (int i = 0; !held.containsValue("s2"); i++) {
            Socket socket = farm.connect(1 + i % Hosts.CLIENTS, false);
            held.put(socket, RealFarm.name(socket));
        }
        servers.get(2).traffic().setGroups(open, _ -> {});
        while (!RealFarm.agrees(servers.getLast(), servers)) {
            held.putAll(farm.connectAll());
        }
        RealFarm.agree(servers);
        assertThat(RealFarm.living(held)).isEqualTo(RealFarm.count(held));
    }

    @Test
    void traffic_moves_although_two_nodes_hear_each_other_through_a_third_only() throws Exception {
        List<Server> servers = farm.servers(3, "vmac_directed");
        farm.hosts.drop("s1", "input", "ip saddr 10.77.0.13 udp dport 4803");
        farm.hosts.drop("s3", "input", "ip saddr 10.77.0.11 udp dport 4803");
        servers.getLast().traffic().close(() -> {});
        RealFarm.agree(servers.subList(0, 2));
        servers.getLast().traffic().open();
        RealFarm.agree(servers);
        assertThat(RealFarm.count(farm.connectAll())).containsOnlyKeys("s1", "s2", "s3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"vmac_directed", "vmac_invisible"})
    void the_death_of_a_node_breaks_only_its_own_connections(String type) throws Exception {
        List<Server> servers = farm.servers(3, type);
        Map<Socket, String> held = farm.connectAll();
        var expected = new TreeMap<>(RealFarm.count(held));
        farm.hosts.cable("s3", false);
        RealFarm.agree(servers.subList(0, 2));
        expected.put("s3", 0);
        assertThat(RealFarm.living(held)).isEqualTo(expected);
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
            RealFarm.agree(servers.subList(0, 2));
            load.more();
            leaving.start(RealFarm.config(type));
            RealFarm.agree(servers);
            load.more();
            assertThat(load.failures()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"vmac_directed", "vmac_invisible"})
    void datagrams_are_shared_pings_answered_and_the_rest_denied(String type) throws Exception {
        List<Server> servers = farm.servers(3, type);
        for (String address : List.of(RealFarm.FOUR, RealFarm.SIX)) {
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
        RealFarm.agree(servers);
        for (String address : List.of(RealFarm.FOUR, RealFarm.SIX)) {
            servers.getLast().answerDatagrams(address);
            for (int client = 1; client <= 10; client++) {
                String own = Hosts.client(client, address.equals(RealFarm.SIX));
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
    void parts_that_are_cut_off_serve_alone_and_come_together_again(String type) throws Exception {
        List<Server> servers = farm.servers(3, type);
        for (String host : List.of("s3", "d")) {
            farm.hosts.move(host, "br1");
        }
        RealFarm.agree(servers.subList(0, 2));
        RealFarm.agree(servers.subList(2, 3));
        // A client that hears both parts may go where its connections are not known.
        long told =
                System.nanoTime()
                        + TimeUnit.MILLISECONDS.toNanos(2 * ClientNotices.LAST_ANNOUNCEMENT_MILLIS);
        Hosts.await("clients are told no more", () -> System.nanoTime() - told > 0);
        var held = new LinkedHashMap<Socket, String>();
        // Under vmac_invisible they break: see the last test.
        if (type.equals("vmac_directed")) {
            held.putAll(farm.connectAll());
            for (int i = 0; i < 40; i++) {
                String address = i % 2 == 0 ? RealFarm.FOUR : RealFarm.SIX;
                Socket socket = farm.hosts.in("d", () -> new Socket(address, Server.PORT));
                held.put(socket, RealFarm.name(socket));
            }
        }
        for (String host : List.of("s3", "d")) {
            farm.hosts.move(host, "br0");
        }
        while (!RealFarm.agrees(servers.getLast(), servers)) {
            for (int i = 0; i < 100; i++) {
                assertThat(RealFarm.living(held)).isEqualTo(RealFarm.count(held));
            }
        }
        RealFarm.agree(servers);
        assertThat(RealFarm.living(held)).isEqualTo(RealFarm.count(held));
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
     * A limit that docs/manual/addresses.md tells. When two nodes do not hear each other but hear
     * the same clients, each takes all of these for its own.
     */
    @Test
    void invisible_parts_that_hear_the_same_clients_reset_each_others_connections()
            throws Exception {
        List<Server> servers = farm.servers(2, "vmac_invisible");
        Map<Socket, String> held = farm.connectAll();
        farm.hosts.drop("s2", "input", "udp dport 4803");
        for (Server each : servers) {
            RealFarm.agree(List.of(each));
        }
        RealFarm.living(held); // The reset may come after the answer.
        assertThat(RealFarm.living(held)).isEqualTo(Map.of("s1", 0, "s2", 0));
        farm.hosts.run("s2", "nft delete table inet deaf");
        RealFarm.agree(servers);
        Map<Socket, String> again = farm.connectAll();
        assertThat(RealFarm.living(again)).isEqualTo(RealFarm.count(again));
    }

    /** Each node has accepted these clients, and believes that it has their connections. */
    @Test
    void clients_that_all_parts_have_greeted_do_not_keep_these_from_coming_together()
            throws Exception {
        List<Server> servers = farm.servers(3, "vmac_invisible");
        for (Server each : servers) {
            farm.hosts.drop(each.name, "input", "udp dport 4803");
        }
        for (Server each : servers) {
            RealFarm.agree(List.of(each));
        }
        farm.hosts.drop("c", "output", "tcp flags & syn == 0");
        for (int client = 1; client <= Hosts.CLIENTS; client++) {
            farm.connect(client, false);
        }
        for (Server each : servers) {
            farm.hosts.run(each.name, "nft delete table inet deaf");
        }
        RealFarm.agree(servers);
        farm.hosts.run("c", "nft delete table inet deaf");
        assertThat(RealFarm.count(farm.connectAll())).containsOnlyKeys("s1", "s2", "s3");
    }
}
