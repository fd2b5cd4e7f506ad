package safekit.node.farm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.core.config.IpAddress;
import safekit.core.ha.farm.View;
import safekit.linux.net.Interface;
import safekit.linux.net.InterfaceAddress;
import safekit.linux.net.MacAddress;

/** What clients and other nodes are told when a farm changes. */
class FarmNoticesTest {
    private final RealFarm farm;

    FarmNoticesTest() throws IOException {
        farm = new RealFarm();
    }

    @AfterEach
    void remove() throws IOException {
        farm.close();
    }

    @Test
    @Tag("extended") // No node may miss its heartbeats for 2 s.
    void clients_of_a_node_that_left_and_then_died_hear_that_it_is_gone() throws Exception {
        List<Server> servers = farm.servers(3, "vmac_directed");
        Map<Socket, String> held = farm.connectAll();
        servers.getLast().traffic().close(() -> {});
        RealFarm.agree(servers.subList(0, 2));
        assertThat(RealFarm.living(held)).isEqualTo(RealFarm.count(held));
        farm.hosts.cable("s3", false);
        held.values().removeIf(name -> !name.equals("s3"));
        assertThat(held).isNotEmpty();
        for (Socket socket : held.keySet()) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(7);
            assertThatThrownBy(() -> socket.getInputStream().read())
                    .isInstanceOf(SocketException.class);
        }
    }

    @Test
    void clients_hear_that_a_node_left_although_another_change_begins_at_once() throws Exception {
        FarmSetup setup = new Server(farm.hosts, "s1").setup(RealFarm.config("vmac_directed"));
        try (var thread = Executors.newSingleThreadScheduledExecutor()) {
            var clients =
                    new ClientNotices(setup, SharedNetwork.of(setup), new Groups(setup), thread);
            farm.hosts.in(
                    "s1",
                    () ->
                            thread.submit(
                                            () -> {
                                                clients.settled(settled(1, 3), Map.of());
                                                farm.hosts.run(
                                                        "c",
                                                        "ip neigh replace 10.77.0.100 lladdr"
                                                                + " 02:77:00:00:00:12 dev eth0 nud reachable");
                                                clients.settled(settled(2, 1), Map.of());
                                                clients.moving();
                                                return true;
                                            })
                                    .get());
            Hosts.await(
                    "the word of s1",
                    () ->
                            farm.hosts
                                    .run("c", "ip neigh")
                                    .contains("10.77.0.100 dev eth0 lladdr 02:77:00:00:00:11"));
        }
    }

    private static View settled(long number, long members) {
        return new View(number, 0, members, members, View.Stage.SETTLED);
    }

    /** Before Linux 5.18 nobody can tell which program has set an IPv6 address. */
    @Test
    void a_virtual_address_without_a_mark_is_not_taken_for_the_nodes_own() throws Exception {
        FarmSetup setup = new Server(farm.hosts, "s1").setup(RealFarm.config("vmac_invisible"));
        var addresses =
                List.of(
                        new InterfaceAddress(InetAddress.ofLiteral(RealFarm.SIX), 64, "", 0),
                        new InterfaceAddress(InetAddress.ofLiteral("fd77::11"), 64, "", 0));
        var link = new Interface("eth0", 2, new MacAddress(1), true, true, addresses);
        assertThat(SharedNetwork.of(setup).getFirst().own(link).six())
                .isEqualTo(IpAddress.parse("fd77::11"));
    }
}
