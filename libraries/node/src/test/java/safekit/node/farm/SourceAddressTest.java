package safekit.node.farm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.config.module.ModuleReader;
import safekit.node.address.SourceGuard;
import safekit.node.address.VirtualAddresses;

/** A node's own address stays the source of its connections, beside the VIPs of its modules. */
@Timeout(300)
class SourceAddressTest {
    private static final String MIRROR4 = "10.77.0.101";
    private static final String MIRROR6 = "fd77::101";
    private static final List<String> ADD_OWN =
            List.of("addr add 10.77.0.11/16 dev eth0", "addr add fd77::11/64 dev eth0 nodad");
    private static final List<String> DELETE_OWN =
            List.of("addr del 10.77.0.11/16 dev eth0", "addr del fd77::11/64 dev eth0");

    private final RealFarm farm;
    private final Hosts hosts;

    SourceAddressTest() throws IOException {
        farm = new RealFarm();
        hosts = farm.hosts;
    }

    @AfterEach
    void remove() throws IOException {
        farm.close();
    }

    @ParameterizedTest
    @CsvSource({"farm, 1", "mirror, 0", "farm and mirror, 1"})
    void own_address_is_the_source_after_it_was_added_again(String modules, int promote)
            throws Exception {
        String setting = " net.ipv4.conf.%s.promote_secondaries=" + promote;
        hosts.run("s1", "sysctl" + setting.formatted("all") + setting.formatted("eth0"));
        List<Server> servers = farm.servers(modules.contains("farm") ? 1 : 0, "vmac_directed");
        VirtualAddresses mirror = mirror();
        if (modules.contains("mirror")) {
            hosts.in("s1", () -> claim(mirror));
        }
        List<String> before = addresses();

        hosts.batch("s1", DELETE_OWN);
        // Without promotion, the kernel has removed the VIP too.
        Hosts.await("the VIPs", () -> addresses().size() == before.size() - DELETE_OWN.size());
        hosts.batch("s1", ADD_OWN);

        Hosts.await(
                "the own address in front",
                () ->
                        addresses().equals(before)
                                && hosts.run("s1", "ip -4 addr show primary").contains("0.11/16"));
        assertThat(sourceSeenAt("10.77.2.1")).isEqualTo(InetAddress.getByName("10.77.0.11"));
        assertThat(sourceSeenAt("fd77::2:1")).isEqualTo(InetAddress.getByName("fd77::11"));
        for (Server server : servers) {
            try (Socket client = farm.connect(1, false)) {
                assertThat(RealFarm.name(client)).isEqualTo("s1");
            }
            server.leave();
        }
        hosts.in("s1", () -> drop(mirror));
        assertThat(addresses()).containsExactly("10.77.0.11/16", "fd77::11/64");
    }

    /** The test acts as the other module, and as a kernel that marks no address. */
    @Test
    void unmarked_vips_of_two_modules_stop_moving_until_an_own_address_appears() throws Exception {
        var guard = new SourceGuard(List.of(InetAddress.getByName(MIRROR4)), _ -> {});
        var moved = new ArrayList<Boolean>();
        for (int round = 0; round < 7; round++) {
            hosts.batch(
                    "s1",
                    List.of(
                            "addr flush dev eth0",
                            "addr add " + MIRROR4 + "/16 dev eth0",
                            "addr add 10.77.0.102/16 dev eth0"));
            moved.add(!primaryAfterCheck(guard).contains(MIRROR4));
        }
        assertThat(moved).containsExactly(true, true, true, true, true, false, false);

        hosts.run("s1", "ip " + ADD_OWN.getFirst());
        assertThat(primaryAfterCheck(guard)).doesNotContain(MIRROR4);
    }

    private String primaryAfterCheck(SourceGuard guard) throws Exception {
        hosts.in(
                "s1",
                () -> {
                    guard.check(Duration.ZERO);
                    return true;
                });
        return hosts.run("s1", "ip -4 addr show dev eth0 primary");
    }

    private static VirtualAddresses mirror() throws IOException {
        String config =
                """
                <safe><service mode="mirror"><vip><interface_list><interface><real_interface>
                <virtual_addr addr="%s" where="one_side_alias"/>
                <virtual_addr addr="%s" where="one_side_alias"/>
                </real_interface></interface></interface_list></vip></service></safe>
                """
                        .formatted(MIRROR4, MIRROR6);
        var module = Objects.requireNonNull(ModuleReader.readActive("u.xml", config).value());
        var resolved =
                Map.of(
                        MIRROR4,
                        InetAddress.getByName(MIRROR4),
                        MIRROR6,
                        InetAddress.getByName(MIRROR6));
        return new VirtualAddresses(
                Objects.requireNonNull(module.vip()), resolved, () -> resolved, List::of, _ -> {});
    }

    private static boolean claim(VirtualAddresses mirror) throws IOException {
        mirror.claim();
        return true;
    }

    private static boolean drop(VirtualAddresses mirror) throws IOException {
        mirror.drop();
        return true;
    }

    private List<String> addresses() throws IOException {
        return hosts.run("s1", "ip -o addr show dev eth0 scope global")
                .lines()
                .map(line -> line.split(" +", -1)[3])
                .sorted()
                .toList();
    }

    private InetAddress sourceSeenAt(String target) throws IOException {
        try (ServerSocket server = hosts.in("d", () -> new ServerSocket(0));
                Socket _ = hosts.in("s1", () -> connect(target, server.getLocalPort()));
                Socket accepted = server.accept()) {
            return accepted.getInetAddress();
        }
    }

    private static Socket connect(String target, int port) throws IOException {
        var socket = new Socket();
        socket.connect(new InetSocketAddress(target, port), 30_000);
        return socket;
    }
}
