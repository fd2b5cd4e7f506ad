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
    private static final int AT_ONCE = 100;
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
    private String[] ask() throws IOException {
        return farm.hosts.in(
                "c",
                () -> {
                    var answers = new String[PAIRS];
                    for (int first = 0; first < PAIRS; first += AT_ONCE) {
                        ask(first, answers);
                    }
                    return answers;
                });
    }

    private static void ask(int first, String[] answers) throws Exception {
        var sockets = new ArrayList<DatagramChannel>();
        for (int i = 0; i < AT_ONCE; i++) {
            var socket = DatagramChannel.open(StandardProtocolFamily.INET);
            String own = Hosts.client(1 + (first + i) % Hosts.CLIENTS, false);
            int port = FIRST_PORT + first + i;
            socket.bind(new InetSocketAddress(InetAddress.getByName(own), port));
            socket.connect(new InetSocketAddress(RealFarm.FOUR, Server.PORT));
            socket.configureBlocking(false);
            socket.write(ByteBuffer.allocate(1));
            sockets.add(socket);
        }
        for (int i = 0; i < AT_ONCE; i++) {
            int pair = first + i;
            DatagramChannel socket = sockets.get(i);
            Hosts.await("an answer to " + pair, () -> heard(socket, answers, pair));
        }
        for (DatagramChannel socket : sockets) {
            assertThat(heard(socket, new String[1], 0)).as("a second answer").isFalse();
            socket.close();
        }
    }

    private static boolean heard(DatagramChannel socket, String[] answers, int pair)
            throws IOException {
        ByteBuffer answer = ByteBuffer.allocate(10);
        boolean heard = socket.read(answer) > 0;
        if (heard) {
            answers[pair] = new String(answer.array(), 0, 2, StandardCharsets.US_ASCII);
        }
        return heard;
    }

    /**
     * Each server must answer as many pairs as its buckets say, within four standard deviations. A
     * pair meets each of the 256 buckets with the same chance.
     */
    private static void sharedAsOwned(String[] answers, List<Server> servers) throws IOException {
        for (Server each : servers) {
            double chance = Server.share(each.owners(), each) / 256.0;
            long answered = Arrays.stream(answers).filter(each.name::equals).count();
            assertThat((double) answered)
                    .as(each.name)
                    .isCloseTo(
                            PAIRS * chance, within(4 * Math.sqrt(PAIRS * chance * (1 - chance))));
        }
    }

    private List<Server> start(String config) throws Exception {
        var servers = new ArrayList<Server>();
        for (int i = 1; i <= 3; i++) {
            var server = new Server(farm.hosts, "s" + i);
            server.start(config);
            server.answerDatagrams(RealFarm.FOUR);
            servers.add(server);
        }
        return servers;
    }

    @Test
    void only_the_clients_of_a_dead_node_move_and_come_back() throws Exception {
        List<Server> servers = start(RealFarm.config("vmac_directed"));
        RealFarm.agree(servers);
        String[] all = ask();
        sharedAsOwned(all, servers);
        farm.hosts.cable("s2", false);
        RealFarm.agree(List.of(servers.getFirst(), servers.getLast()));
        String[] without = ask();
        for (int pair = 0; pair < PAIRS; pair++) {
            if (all[pair].equals("s2")) {
                assertThat(without[pair]).isNotEqualTo("s2");
            } else {
                assertThat(without[pair]).isEqualTo(all[pair]);
            }
        }
        farm.hosts.cable("s2", true);
        RealFarm.agree(servers);
        assertThat(ask()).isEqualTo(all);
    }

    /**
     * Shares are in hundredths. A node that is 64 times as strong as the others gets everything.
     */
    @ParameterizedTest
    @CsvSource({"3, 1, 1, 60, 20, 20", "1, 64, 4096, 0, 0, 100"})
    void powers_count(int p1, int p2, int p3, int s1, int s2, int s3) throws Exception {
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
        sharedAsOwned(ask(), servers);
    }
}
