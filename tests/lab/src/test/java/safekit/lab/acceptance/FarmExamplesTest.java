package safekit.lab.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.observe.Traces;
import safekit.lab.product.Node;

/**
 * The examples of farms in libraries/core/src/test/resources/config/module run with farm.safe and
 * its services. Only the virtual address is changed.
 */
class FarmExamplesTest extends OnServers {
    private static final Path EXAMPLES =
            Path.of(System.getProperty("repository.root", "."))
                    .resolve("libraries/core/src/test/resources/config/module/seeds");
    private static final String GROUPS = "\"$SAFE/safekit\" -r saferpc_send vipd SETGROUPS ";
    private static final String OPEN = GROUPS + "all all all\n";
    private static final String CLOSE = GROUPS + "none none none\n";
    private static final String[] ALL = {"node1", "node2", "node3"};
    private static final Map<String, String> CHECKED =
            Map.of("intf.10.77.0.0", "up", "ip.10.77.0.200", "up");
    private static final Map<String, List<String>> EVEN =
            Map.of("FarmProto", List.of("34%", "33%", "33%"));
    private static final int REQUESTS = 40;
    private static final int TIMEOUT_MILLIS = 5000;

    private final Map<String, String> scripts = new TreeMap<>();
    private Traces before = new Traces(List.of());
    private boolean started;

    FarmExamplesTest() {
        super(3, FarmModule.NAME);
    }

    @BeforeAll
    void services() throws IOException {
        for (Node node : nodes) {
            Services.install(
                    node,
                    servers.virtualAddress(),
                    List.of(23, 80, 443, 8080, 389),
                    List.of(53, 1645));
        }
        Path bin = node1.host().path(node1.safe().resolve("modules/farm/bin"));
        try (Stream<Path> files = Files.list(bin)) {
            for (Path file : files.toList()) {
                scripts.put(file.getFileName().toString(), Files.readString(file));
            }
        }
    }

    /**
     * Checks that the example is accepted without a warning and that the module starts on all
     * nodes.
     *
     * @param shares of the nodes, by group
     */
    private void startExample(
            int example, Map<String, String> withScripts, Map<String, List<String>> shares)
            throws IOException {
        if (started) {
            servers.allStopped(); // Ends what a failed test may have left.
        }
        before = Traces.of(node1.host());
        String text = Files.readString(EXAMPLES.resolve("15.2.2." + example + ".xml"));
        servers.configure(
                text.replaceAll("10\\.1\\.0\\.12[67]", servers.virtualAddress()), withScripts);
        assertThat(node1.attempt("confcheck").err()).isEmpty();
        started = true;
        nodes.forEach(Node::start);
        for (int i = 0; i < nodes.size(); i++) {
            Node node = nodes.get(i).becomes("UP Ready");
            assertThat(node.host().processes("sbin/service1")).hasSize(1);
            assertThat(node.host().processes("sleep 4321")).hasSize(1);
            var resources = new TreeMap<>(CHECKED);
            int index = i;
            shares.forEach((group, all) -> resources.put("farm." + group + "_0", all.get(index)));
            Await.until(node.name() + " has " + resources, PROGRESS, () -> has(node, resources));
        }
    }

    private static boolean has(Node node, Map<String, String> resources) {
        String shown = node.attempt("state", "-v").out().replaceAll(" +", " ");
        return resources.entrySet().stream()
                .allMatch(each -> shown.contains(each.getKey() + " " + each.getValue() + " "));
    }

    private void stopAndAssertClean() {
        nodes.forEach(Node::stop);
        nodes.forEach(node -> node.becomes("STOP NotReady"));
        started = false;
        assertThat(Traces.of(node1.host()).since(before)).isEmpty();
    }

    private InetSocketAddress at(int port) {
        return new InetSocketAddress(servers.virtualAddress(), port);
    }

    /** The nodes that answer the connections of one client. */
    private Set<String> connections(int port) {
        return fromClient(names -> {
            for (int i = 0; i < REQUESTS; i++) {
                try (var socket = new Socket()) {
                    socket.setSoTimeout(TIMEOUT_MILLIS);
                    socket.connect(at(port), TIMEOUT_MILLIS);
                    names.add(new String(socket.getInputStream().readAllBytes(), UTF_8));
                }
            }
        });
    }

    /** The nodes that answer the datagrams that one client sends from one port. */
    private Set<String> datagrams(int port) {
        return fromClient(names -> {
            try (var socket = new DatagramSocket()) {
                socket.setSoTimeout(TIMEOUT_MILLIS);
                socket.connect(at(port));
                for (int i = 0; i < REQUESTS; i++) {
                    socket.send(new DatagramPacket(new byte[1], 1));
                    var answer = new DatagramPacket(new byte[10], 10);
                    socket.receive(answer);
                    names.add(new String(answer.getData(), 0, answer.getLength(), UTF_8));
                }
            }
        });
    }

    private interface Probe {
        void addTo(Set<String> names) throws IOException;
    }

    private Set<String> fromClient(Probe probe) {
        return servers.lab()
                .client()
                .network()
                .call(() -> {
                    var names = new TreeSet<String>();
                    probe.addTo(names);
                    return names;
                });
    }

    @Test
    void one_rule() throws IOException {
        startExample(1, scripts, EVEN);
        assertThat(servers.answers(REQUESTS)).containsOnlyKeys(ALL);
        stopAndAssertClean();
    }

    @Test
    void rules_for_tcp() throws IOException {
        startExample(2, scripts, EVEN);
        assertThat(connections(23)).containsExactly(ALL);
        assertThat(connections(389)).containsExactly(ALL);
        assertThat(connections(80))
                .hasSize(1)
                .isEqualTo(connections(443))
                .isEqualTo(connections(8080));
        stopAndAssertClean();
    }

    @Test
    void rules_for_udp() throws IOException {
        startExample(3, scripts, EVEN);
        assertThat(datagrams(53)).containsExactly(ALL);
        assertThat(datagrams(1645)).containsExactly(ALL);
        stopAndAssertClean();
    }

    @Test
    void groups_with_powers() throws IOException {
        startExample(
                4,
                scripts,
                Map.of(
                        "http_service", List.of("60%", "20%", "20%"),
                        "https_service", List.of("20%", "60%", "20%"),
                        "httpproxy_service", List.of("20%", "20%", "60%")));
        for (int port : new int[] {80, 443, 8080}) {
            assertThat(connections(port)).hasSize(1);
        }
        stopAndAssertClean();
    }

    /**
     * The scripts open and close the traffic of their node, as {@code scriptcontrol="on"} demands.
     */
    @Test
    void scripts_control_the_traffic() throws IOException {
        var controlling = new TreeMap<>(scripts);
        controlling.computeIfPresent("start_both", (_, text) -> closingTrafficFirst(text) + OPEN);
        controlling.computeIfPresent("stop_both", (_, text) -> closingTrafficFirst(text));
        controlling.put(
                "update", "#!/bin/sh\n[ \"$1\" = UP ] && [ \"$2\" = UP ] && " + OPEN + "exit 0\n");
        startExample(5, controlling, EVEN);
        assertThat(servers.answers(REQUESTS)).containsOnlyKeys(ALL);
        node1.sh("SAFE=$PWD/safekit SAFEMODULE=farm; export SAFE SAFEMODULE\n" + CLOSE).orThrow();
        assertThat(servers.answers(REQUESTS)).containsOnlyKeys("node2", "node3");
        node1.order("config");
        Await.until("node1 is open again", PROGRESS, () -> servers.answers(REQUESTS).size() == 3);
        stopAndAssertClean();
    }

    private static String closingTrafficFirst(String script) {
        return script.replaceFirst("\n", "\n" + Matcher.quoteReplacement(CLOSE));
    }
}
