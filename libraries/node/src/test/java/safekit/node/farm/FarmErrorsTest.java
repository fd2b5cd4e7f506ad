package safekit.node.farm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** ICMP errors for the VIP reach all nodes, since any of them may have the connection. */
class FarmErrorsTest {
    private final RealFarm farm;

    FarmErrorsTest() throws IOException {
        farm = new RealFarm();
    }

    @AfterEach
    void remove() throws IOException {
        farm.close();
    }

    /** An error that is passed to both nodes is counted twice, one beyond the limit once. */
    @Test
    void icmp_errors_are_copied_to_all_nodes_up_to_a_rate_limit() throws Exception {
        farm.servers(2, "vmac_directed");
        countErrors("c", "output");
        countErrors("s1", "input");
        countErrors("s2", "input");
        farm.hosts.run("c", "sysctl -qw net.ipv4.icmp_ratemask=0");
        Hosts.await(
                "errors at both, and many beyond the limit",
                () -> {
                    farm.hosts.in("s1", () -> sendToClosedPort(1000));
                    return Math.min(errors("s1"), errors("s2")) >= 100 && beyondLimit() >= 1000;
                });
        long once = beyondLimit();
        long received = errors("s1") + errors("s2");
        assertThat(received).isLessThanOrEqualTo(2 * errors("c") - once);
    }

    private void countErrors(String host, String hook) throws IOException {
        String chain = "chain inet heard it { type filter hook " + hook + " priority 0 ; }";
        farm.hosts.run(host, "nft add table inet heard");
        farm.hosts.run(host, "nft add " + chain);
        String errors = "ip daddr " + RealFarm.VIP4 + " icmp type destination-unreachable";
        farm.hosts.run(host, "nft add rule inet heard it " + errors + " counter");
    }

    private long errors(String host) throws IOException {
        return firstCounter(farm.hosts.run(host, "nft list chain inet heard it"));
    }

    private long beyondLimit() throws IOException {
        long sum = 0;
        for (String host : List.of("s1", "s2")) {
            String rules = farm.hosts.run(host, "nft list ruleset");
            sum += firstCounter(rules.substring(rules.indexOf("limit rate over")));
        }
        return sum;
    }

    private static long firstCounter(String rules) {
        return Long.parseLong(rules.replaceAll("(?s).*?packets (\\d+).*", "$1"));
    }

    /** Sends datagrams that are each answered with an error to the shared address. */
    private static int sendToClosedPort(int count) throws IOException {
        try (var socket = new DatagramSocket(new InetSocketAddress(RealFarm.VIP4, 5000))) {
            InetAddress client = InetAddress.getByName(Hosts.client(1, false));
            for (int i = 0; i < count; i++) {
                socket.send(new DatagramPacket(new byte[1], 1, client, 5001));
            }
        }
        return count;
    }
}
