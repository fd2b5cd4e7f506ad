package safekit.node.admin.platform.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import safekit.api.CommandFailed;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.ClusterReader;
import safekit.core.protocol.local.LocalMessage;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.core.protocol.wire.ClusterKey;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterFiles;
import safekit.node.home.Home;
import safekit.node.local.Answer;
import safekit.node.local.MessageChannel;

/** node1 gives commands, and node2 listens on the loopback interface. */
class SeveralNodesTest {
    private static final byte[] KEY = key(1);
    private static final Home HOME = new Home(Path.of("/opt/safekit"), Path.of("/var/safekit"));

    private final BlockingQueue<Request> taken = new LinkedBlockingQueue<>();
    private ClusterConfig config = config(0);
    private @Nullable LinkServer server;

    private static byte[] key(int seed) {
        byte[] key = new byte[ClusterKey.SIZE];
        Arrays.fill(key, (byte) seed);
        return key;
    }

    private static ClusterConfig config(int port) {
        String xml =
                """
                <cluster><lans port="%d"><lan name="default">
                <node name="node1" addr="127.0.0.1"/>
                <node name="node2" addr="127.0.0.2"/>
                <node name="node3" addr="127.0.0.3"/>
                </lan></lans></cluster>
                """
                        .formatted(port == 0 ? 4800 : port);
        return ClusterReader.read("cluster.xml", xml).usable();
    }

    private int atNode2(Request request, Answer answer) throws IOException {
        taken.add(request);
        assertThat(answer.peer()).as("who gives the command").isEqualTo("anna");
        answer.line("node2 did " + request.arguments().getFirst());
        return 4;
    }

    @BeforeEach
    void listen() throws IOException {
        server = new LinkServer(0, ClusterKey.of(KEY), this::atNode2);
        while (port() <= 0) {
            Thread.onSpinWait();
        }
        config = config(port());
    }

    private int port() {
        return Objects.requireNonNull(server).port();
    }

    @AfterEach
    void close() {
        Objects.requireNonNull(server).close();
    }

    /** Keeps what the person who gives the command reads. */
    private static final class Screen implements MessageChannel {
        private final ByteArrayOutputStream text = new ByteArrayOutputStream();

        @Override
        public void send(LocalMessage message) throws IOException {
            if (message instanceof Output output) {
                text.write(output.bytes());
            }
        }

        @Override
        public @Nullable LocalMessage receive() {
            return null;
        }

        @Override
        public void close() {}

        @Override
        public String toString() {
            return text.toString(StandardCharsets.UTF_8);
        }
    }

    private int run(byte[] key, String nodes, Screen screen) throws IOException, CommandFailed {
        Answer.Handler here =
                (request, answer) -> {
                    answer.line("node1 did " + request.arguments().getFirst());
                    return 0;
                };
        var orders = new SeveralNodes(new NodeSession.Opener(HOME, cluster(key), here, "anna"));
        return orders.run(
                NodeNames.parse(nodes, config),
                new Request("", "/tmp", Map.of("A", "b"), List.of("state", "module=db")),
                SeveralNodes.Format.BANNERS,
                new Answer(screen, () -> "anna"));
    }

    private Cluster cluster(byte @Nullable [] key) {
        return new Cluster(config, "node1", "", ClusterFiles.Applied.of("", key, 0, false).key());
    }

    @Test
    void answers_stand_in_the_order_of_the_nodes_and_the_worst_exit_code_counts()
            throws IOException, CommandFailed {
        var screen = new Screen();
        assertThat(run(KEY, "node2,node1", screen)).isEqualTo(4);
        assertThat(screen)
                .hasToString(
                        """
                        ---------------- Server=node2 ----------------
                        node2 did state
                        ---------------- Server=node1 ----------------
                        node1 did state
                        """);
        assertThat(taken)
                .containsExactly(
                        new Request(
                                "anna",
                                "/tmp",
                                Map.of("A", "b"),
                                List.of("state", "module=db", "user=anna@node1")));
    }

    @Test
    void a_node_that_does_not_answer_is_named_and_holds_up_nobody()
            throws IOException, CommandFailed {
        int port = port();
        close();
        var screen = new Screen();
        assertThat(run(KEY, "node2,node1", screen)).isEqualTo(SeveralNodes.NOT_REACHED);
        assertThat(screen.toString())
                .contains("node1 did state")
                .contains("Error: node2 does not answer (127.0.0.2, TCP port " + port);
    }

    @Test
    void a_node_with_another_key_takes_nothing() throws IOException, CommandFailed {
        var screen = new Screen();
        assertThat(run(key(2), "node2", screen)).isEqualTo(SeveralNodes.NOT_REACHED);
        assertThat(screen.toString())
                .contains(
                        "node2 has another key of the cluster: copy /var/safekit/cluster/cluster.zip");
        assertThat(taken).isEmpty();
    }

    @Test
    void a_command_that_comes_after_its_deadline_is_not_carried_out()
            throws IOException, CommandFailed {
        var said = new StringBuilder();
        Request late = LinkServer.within(Duration.ZERO, Request.of("anna", "stop"));
        try (MessageChannel node2 = new NodeConnector(HOME, cluster(KEY)).connect("node2")) {
            assertThat(node2.ask(late, output -> said.append(output.text()))).isEqualTo(1);
        }
        assertThat(said).contains("the command arrived too late");
        assertThat(taken).isEmpty();
    }

    @Test
    void without_a_key_no_node_can_be_given_orders() {
        assertThatThrownBy(() -> new NodeConnector(HOME, cluster(null)))
                .hasMessageContaining("the cluster has no key")
                .hasMessageContaining("safekit cluster genkey");
    }

    /** Somebody in the network records a command and sends the same bytes again. */
    @Test
    void a_recorded_command_is_not_carried_out_again() throws Exception {
        var recorded = new ByteArrayOutputStream();
        int port = port();
        try (var proxy = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.2"))) {
            var passing = Thread.ofPlatform().daemon().start(() -> pass(proxy, port, recorded));
            config = config(proxy.getLocalPort());
            assertThat(run(KEY, "node2", new Screen())).isEqualTo(4);
            passing.join();
        }
        assertThat(taken).hasSize(1);
        assertThat(afterwards(recorded.toByteArray())).isLessThan(1000);
        assertThat(taken).hasSize(1);
    }

    private static void pass(ServerSocket proxy, int port, ByteArrayOutputStream recorded) {
        try (Socket caller = proxy.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port)) {
            var back =
                    Thread.ofPlatform()
                            .daemon()
                            .start(() -> {
                                try {
                                    server.getInputStream().transferTo(caller.getOutputStream());
                                } catch (IOException e) {
                                    throw new IllegalStateException(e);
                                }
                            });
            InputStream in = caller.getInputStream();
            for (int next = in.read(); next >= 0; next = in.read()) {
                recorded.write(next);
                server.getOutputStream().write(next);
            }
            server.shutdownOutput();
            back.join();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Sends these bytes to node2 and returns how many come back before it closes. */
    private int afterwards(byte[] bytes) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port())) {
            socket.getOutputStream().write(bytes);
            return socket.getInputStream().readAllBytes().length;
        }
    }

    @Test
    void nonsense_is_turned_away_and_the_next_command_is_served()
            throws IOException, CommandFailed {
        assertThat(
                        afterwards(
                                "GET / HTTP/1.1\r\nHost: node2.example.com\r\nAccept: */*\r\n\r\n"
                                        .getBytes(StandardCharsets.US_ASCII)))
                .isLessThan(100);
        assertThat(run(KEY, "node2", new Screen())).isEqualTo(4);
    }

    @Test
    void json_has_a_result_a_problem_or_other_text_for_each_node()
            throws IOException, CommandFailed {
        Answer.Handler here =
                (_, answer) -> {
                    answer.line("{\"value\":\"up\"}");
                    return 0;
                };
        var several = new SeveralNodes(new NodeSession.Opener(HOME, cluster(KEY), here, "anna"));
        var screen = new Screen();
        Request request = Request.of("", "get");
        int code =
                several.run(
                        List.of("node1", "node2"),
                        request,
                        SeveralNodes.Format.JSON,
                        new Answer(screen, () -> "anna"));

        assertThat(code).isEqualTo(4);
        assertThat(screen)
                .hasToString(
                        """
                        {"nodes":[{"node":"node1","exitCode":0,"result":{"value":"up"}},\
                        {"node":"node2","exitCode":4,"text":"node2 did get\\n"}]}
                        """);

        close();
        var unreachable = new Screen();
        code =
                several.run(
                        List.of("node2"),
                        request,
                        SeveralNodes.Format.JSON,
                        new Answer(unreachable, () -> "anna"));

        assertThat(code).isEqualTo(SeveralNodes.NOT_REACHED);
        assertThat(unreachable.toString()).contains("\"problem\":{\"code\":\"UNREACHABLE\"");
    }

    @Test
    void nodes_are_given_as_people_type_them() throws CommandFailed {
        assertThat(NodeNames.parse(" * ", config)).containsExactly("node1", "node2", "node3");
        assertThat(NodeNames.parse("Node2, 127.0.0.3,node2", config))
                .containsExactly("node2", "node3");
        for (String list :
                List.of(
                        "[http:9500],127.0.0.2,127.0.0.3",
                        "[HTTPS] , node2,node3",
                        "http://127.0.0.2:9010,https://node3/")) {
            assertThat(NodeNames.parse(list, config)).containsExactly("node2", "node3");
        }
        assertThatThrownBy(() -> NodeNames.parse("noed2", config))
                .hasMessage("the cluster has no node 'noed2'; did you mean 'node2'?");
        assertThatThrownBy(() -> NodeNames.parse("node1,", config))
                .hasMessageStartingWith("-H names no node");
        assertThatThrownBy(() -> NodeNames.parse("http://10.0.0.1:9010", config))
                .hasMessageContaining("To reach another cluster, set SAFEKIT_API_KEY");
    }
}
