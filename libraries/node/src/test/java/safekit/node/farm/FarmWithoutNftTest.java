package safekit.node.farm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node keeps sending heartbeats, but cannot load nftables rules. */
@Timeout(120)
@Tag("extended")
class FarmWithoutNftTest {
    private final RealFarm farm;

    FarmWithoutNftTest() throws IOException {
        farm = new RealFarm();
    }

    @AfterEach
    void remove() throws IOException {
        farm.close();
    }

    /** Blocks the rules: only the process that owns the table may change it while it runs. */
    private Process block(String host) throws IOException {
        Process nft = farm.hosts.in(host, () -> new ProcessBuilder("nft", "-i").start());
        String table = "table netdev safekit_web_0";
        String line = "delete %1$s; add %1$s { flags owner; }%n".formatted(table);
        nft.getOutputStream().write(line.getBytes(StandardCharsets.UTF_8));
        nft.getOutputStream().flush();
        return nft;
    }

    @ParameterizedTest
    @ValueSource(strings = {"vmac_directed", "vmac_invisible"})
    void other_nodes_take_over_until_the_node_can_load_rules_again(String type) throws Exception {
        List<Server> servers = farm.servers(3, type);
        Process nft = block("s3");
        try {
            servers.get(1).traffic().close(() -> {});
            RealFarm.awaitShares(servers.subList(0, 1));
            assertThat(servers.getLast().lines).asString().contains("Load balancing fails");
            servers.get(1).traffic().open();
            RealFarm.awaitShares(servers.subList(0, 2));
            if (type.equals("vmac_invisible")) {
                Hosts.await(
                        "no address",
                        () -> !farm.hosts.run("s3", "ip addr").contains("10.77.0.100"));
                Map<Socket, String> connections = farm.connectAll();
                assertThat(RealFarm.count(connections)).containsOnlyKeys("s1", "s2");
                assertThat(servers.getLast().traffic().hasWithdrawnAddresses()).isTrue();
                servers.get(0).traffic().close(() -> {});
                servers.get(1).traffic().close(() -> {});
                Hosts.await(
                        "the last one answers as it can",
                        () -> farm.hosts.run("s3", "ip addr").contains("10.77.0.100"));
                servers.get(0).traffic().open();
                servers.get(1).traffic().open();
            }
        } finally {
            nft.destroy();
        }
        RealFarm.awaitShares(servers);
        assertThat(RealFarm.count(farm.connectAll())).containsOnlyKeys("s1", "s2", "s3");
    }
}
