package safekit.node.farm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ten thousand pairs of a client address and a port are each answered by exactly one node. */
@Timeout(120)
@Tag("extended")
class ManyClientsTest {
    private static final int PAIRS = 10_000;
    private static final int BATCH = 100;
    private static final int FIRST_PORT = 20_000;

    private final RealFarm farm;

    ManyClientsTest() throws IOException {
        farm = new RealFarm();
    }

    @AfterEach
    void remove() throws IOException {
        farm.close();
    }

    /** For each pair, the name of the server that answers. */
    private String[] query() throws IOException {
        return farm.hosts.in(
                "c",
                () -> {
                    var answers = new String[PAIRS];
                    for (int first = 0; first < PAIRS; first += BATCH) {
                        query(first, answers);
                    }
                    return answers;
                });
    }

    private static void query(int first, String[] answers) throws Exception {
        var sockets = new ArrayList<DatagramChannel>();
        for (int i = 0; i < BATCH; i++) {
            var socket = DatagramChannel.open(StandardProtocolFamily.INET);
            String own = Hosts.client(1 + (first + i) % Hosts.CLIENTS, false);
            int port = FIRST_PORT + first + i;
            socket.bind(new InetSocketAddress(InetAddress.getByName(own), port));
            socket.connect(new InetSocketAddress(RealFarm.VIP4, Server.PORT));
            socket.configureBlocking(false);
            socket.write(ByteBuffer.allocate(1));
            sockets.add(socket);
        }
        for (int i = 0; i < BATCH; i++) {
            int pair = first + i;
            DatagramChannel socket = sockets.get(i);
            Hosts.await("an answer to " + pair, () -> receive(socket, answers, pair));
        }
        for (DatagramChannel socket : sockets) {
            assertThat(receive(socket, new String[1], 0)).as("a second answer").isFalse();
            socket.close();
        }
    }

    private static boolean receive(DatagramChannel socket, String[] answers, int pair)
            throws IOException {
        ByteBuffer answer = ByteBuffer.allocate(10);
        boolean received = socket.read(answer) > 0;
        if (received) {
            answers[pair] = new String(answer.array(), 0, 2, StandardCharsets.US_ASCII);
        }
        return received;
    }

    /** Allows four standard deviations, assuming that pairs hash uniformly to the 256 buckets. */
    private static void assertSharesMatchBuckets(String[] answers, List<Server> servers)
            throws IOException {
        for (Server each : servers) {
            double probability = Server.share(each.owners(), each) / 256.0;
            long answered = Arrays.stream(answers).filter(each.name::equals).count();
            assertThat((double) answered)
                    .as(each.name)
                    .isCloseTo(
                            PAIRS * probability,
                            within(4 * Math.sqrt(PAIRS * probability * (1 - probability))));
        }
    }

    private List<Server> start(String config) throws Exception {
        var servers = new ArrayList<Server>();
        for (int i = 1; i <= 3; i++) {
            var server = new Server(farm.hosts, "s" + i);
            server.start(config);
            server.answerDatagrams(RealFarm.VIP4);
            servers.add(server);
        }
        return servers;
    }

    @Test
    void only_the_clients_of_a_dead_node_move_and_come_back() throws Exception {
        List<Server> servers = start(RealFarm.config("vmac_directed"));
        RealFarm.awaitShares(servers);
        String[] all = query();
        assertSharesMatchBuckets(all, servers);
        farm.hosts.cable("s2", false);
        RealFarm.awaitShares(List.of(servers.getFirst(), servers.getLast()));
        String[] without = query();
        for (int pair = 0; pair < PAIRS; pair++) {
            if (all[pair].equals("s2")) {
                assertThat(without[pair]).isNotEqualTo("s2");
            } else {
                assertThat(without[pair]).isEqualTo(all[pair]);
            }
        }
        farm.hosts.cable("s2", true);
        RealFarm.awaitShares(servers);
        assertThat(query()).isEqualTo(all);
    }

    /** Shares are percentages. A node with 64 times the weight of the others gets everything. */
    @ParameterizedTest
    @CsvSource({"3, 1, 1, 60, 20, 20", "1, 64, 4096, 0, 0, 100"})
    void traffic_follows_the_weights(int p1, int p2, int p3, int s1, int s2, int s3)
            throws Exception {
        var hosts = new StringBuilder("<group name=\"web\"><cluster>");
        int[] power = {p1, p2, p3};
        for (int i = 0; i < 3; i++) {
            hosts.append("<host name=\"s%d\" power=\"%d\"/>".formatted(i + 1, power[i]));
        }
        String config =
                RealFarm.config("vmac_directed")
                        .replace("<group name=\"web\">", hosts + "</cluster>");
        List<Server> servers = start(config);
        int[] shares = {s1, s2, s3};
        for (int i = 0; i < 3; i++) {
            Server server = servers.get(i);
            String percent = shares[i] + "%";
            Hosts.await(
                    "the share of " + server.name,
                    () -> percent.equals(server.resources.get("farm.web_0")));
        }
        assertSharesMatchBuckets(query(), servers);
    }
}
