package safekit.linux.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static safekit.linux.net.TestNetwork.address;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TcpConnectionsTest {
    @ParameterizedTest
    @CsvSource({"10.99.0.100, 10.99.0.1", "fd99::100, fd99::1"})
    void connections_of_the_address_are_counted_and_reset_others_are_not(String text, String own)
            throws Exception {
        try (var network = new TestNetwork();
                // A dual-stack socket, as most servers have.
                var server = network.in("a", ServerSocketChannel::open)) {
            server.bind(new InetSocketAddress(7000));
            var virtual =
                    new VirtualAddress("eth0", address(text), own.contains(":") ? 64 : 24, false);
            network.in("a", virtual::set);
            try (Socket ofVirtual = network.in("b", () -> new Socket(address(text), 7000));
                    Socket ofOwn = network.in("b", () -> new Socket(address(own), 7000));
                    var first = server.accept();
                    var second = server.accept()) {
                assertThat(first.isConnected() && second.isConnected()).isTrue();
                assertThat(count(network, text)).isOne();
                assertThat(network.in("a", () -> TcpConnections.reset(address(text))))
                        .isEqualTo(new TcpConnections.Reset(1, true));
                assertThat(count(network, text)).isZero();
                assertThat(count(network, own)).isOne();
                ofVirtual.setSoTimeout(120_000);
                assertThatThrownBy(() -> ofVirtual.getInputStream().read())
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("reset");
                ofOwn.getOutputStream().write(1);
            }
        }
    }

    /** Host c is the container behind a port that host a publishes, as Docker does it. */
    @ParameterizedTest
    @CsvSource({
        "ip, 10.99.0.100, 10.99.0.3, 10.99.0.3:8080",
        "ip6, fd99::100, fd99::3, [fd99::3]:8080"
    })
    void forwarded_connections_are_listed_counted_and_reset(
            String family, String text, String inner, String target) throws Exception {
        try (var network = new TestNetwork();
                var server = network.in("c", ServerSocketChannel::open)) {
            server.bind(new InetSocketAddress(8080));
            network.in(
                    "a",
                    new VirtualAddress("eth0", address(text), family.equals("ip") ? 24 : 64, false)
                            ::set);
            publish(network, family, target);
            Process container = network.in("c", () -> new ProcessBuilder("cat").start());
            try (Socket client = network.in("b", () -> new Socket(address(text), 80));
                    Socket direct = network.in("b", () -> new Socket(address(inner), 8080));
                    var first = server.accept();
                    var second = server.accept()) {
                assertThat(first.isConnected() && second.isConnected()).isTrue();
                var from = new InetSocketAddress(client.getLocalAddress(), client.getLocalPort());
                assertThat(network.in("a", () -> TcpConnections.list(address(text))))
                        .containsExactly(new TcpConnections.Flow(80, from));
                assertThat(count(network, text)).isOne();
                assertThat(network.in("a", () -> TcpConnections.unfinished(address(text)))).isOne();
                assertThat(network.in("a", () -> TcpConnections.reset(address(text))))
                        .isEqualTo(new TcpConnections.Reset(1, true));
                client.setSoTimeout(120_000);
                assertThatThrownBy(() -> client.getInputStream().read())
                        .hasMessageContaining("reset");
                assertThat(count(network, text)).isZero();
                assertThat(network.in("c", () -> TcpConnections.count(address(inner)))).isOne();
                direct.getOutputStream().write(1);
            } finally {
                container.destroy();
            }
        }
    }

    private static void publish(TestNetwork network, String family, String target)
            throws IOException {
        String rules =
                """
                echo 1 >/proc/sys/net/ipv4/ip_forward
                echo 1 >/proc/sys/net/ipv6/conf/all/forwarding
                nft 'table %s published {
                    chain in { type nat hook prerouting priority dstnat; tcp dport 80 dnat to %s; }
                    chain out { type nat hook postrouting priority srcnat; ct status dnat masquerade; }
                }'
                """
                        .formatted(family, target);
        TestNetwork.command("ip", "netns", "exec", network.namespace("a"), "sh", "-ec", rules);
    }

    private static int count(TestNetwork network, String text) throws Exception {
        return network.in("a", () -> TcpConnections.count(address(text)));
    }
}
