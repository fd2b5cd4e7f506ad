package safekit.node.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import safekit.api.Caller;
import safekit.api.CommandFailed;
import safekit.api.Role;
import safekit.api.catalog.ClusterOperations;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.ClusterReader;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.core.protocol.wire.ClusterKey;
import safekit.node.admin.platform.link.LinkServer;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.operation.Call;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.ClusterFiles;
import safekit.node.home.Home;
import safekit.node.local.Answer;
import safekit.node.local.CollectedReports;

/** node1 applies a cluster.xml without node2, which listens on the loopback interface. */
class ClusterDeliveryTest {
    private static final byte[] KEY = new byte[ClusterKey.SIZE];
    private static final Home HOME = new Home(Path.of("/opt/safekit"), Path.of("/var/safekit"));
    private static final String NODE1 = "<node name=\"node1\" addr=\"127.0.0.1\"/>";
    private static final String NODE2 = "<node name=\"node2\" addr=\"127.0.0.2\"/>";

    static {
        Arrays.fill(KEY, (byte) 1);
    }

    private final List<String> atNode1 = new ArrayList<>();
    private final List<String> atNode2 = new CopyOnWriteArrayList<>();
    private final List<String> progress = new ArrayList<>();
    private final CollectedReports reports = new CollectedReports();
    private @Nullable LinkServer node2;
    private int port;
    private String unknown = "";

    @BeforeEach
    void listen() throws IOException {
        var server = new LinkServer(0, ClusterKey.of(KEY), this::atNode2);
        while (server.port() <= 0) {
            Thread.onSpinWait();
        }
        port = server.port();
        node2 = server;
    }

    @AfterEach
    void close() {
        if (node2 != null) {
            node2.close();
            node2 = null;
        }
    }

    private int atNode2(Request request, Answer answer) {
        String verb = request.arguments().getFirst();
        atNode2.add(verb);
        return verb.equals(unknown) ? 1 : 0;
    }

    private ClusterConfig cluster(String nodes) {
        String xml =
                "<cluster><lans port=\"%d\"><lan name=\"default\">%s</lan></lans></cluster>"
                        .formatted(port, nodes);
        return ClusterReader.read("cluster.xml", xml).usable();
    }

    private void deliver(List<String> named, boolean isOff) throws IOException, CommandFailed {
        ClusterConfig next = cluster(NODE1);
        var now =
                new Cluster(
                        cluster(NODE1 + NODE2),
                        "node1",
                        "",
                        ClusterFiles.Applied.of("", KEY, 0, false).key());
        Answer.Handler here =
                (request, _) -> {
                    atNode1.add(request.arguments().getFirst());
                    return 0;
                };
        var zip = Bytes.copyOf("zip".getBytes(StandardCharsets.US_ASCII));
        var content = new ClusterCommands.Content(zip, "", next, now.key(), false);
        var clusters = new ClusterCommands(new ClusterFiles(HOME.cluster()), _ -> {});
        var client = new NodeClient(HOME, clusters, here);
        var caller = new Caller("anna", Role.ADMIN, Caller.Origin.LOCAL);
        var call = new Call(ClusterOperations.EXPORT.arguments(), caller, "/", Map.of(), reports);
        new ClusterDelivery(call, ClusterDelivery.options("", false), new Noted())
                .run(named, new NextSessions(client, now, content, "anna", _ -> isOff), content);
        assertThat(progress).containsExactly("begins on [node1]", "ended");
    }

    private final class Noted implements ClusterDelivery.Progress {
        @Override
        public void begins(
                String delivery, String lock, List<String> nodes, ClusterCommands.Content content) {
            progress.add("begins on " + nodes);
        }

        @Override
        public void ended(String delivery) {
            progress.add("ended");
        }

        @Override
        public void interrupted() {
            progress.add("interrupted");
        }
    }

    @Test
    void a_node_that_leaves_and_runs_must_answer() {
        close();
        assertThatThrownBy(() -> deliver(List.of("node1", "node2"), false))
                .hasMessageContaining("nothing is changed")
                .hasMessageContaining(
                        "Run on node2 safekit shutdown, then safekit cluster deconfig");
        assertThat(atNode1).isEmpty();
    }

    @Test
    void a_node_that_runs_is_asked_first_and_leaves_before_the_others_apply_it()
            throws IOException, CommandFailed {
        deliver(List.of("node1", "node2"), false);
        assertThat(atNode2).containsExactly("cluster mayleave", "shutdown", "cluster deconfig");
        assertThat(String.join("\n", reports.lines())).contains("node2 has left the cluster");
    }

    @Test
    void a_node_that_refuses_the_question_keeps_its_cluster() {
        unknown = "cluster mayleave";
        assertThatThrownBy(() -> deliver(List.of("node1", "node2"), false))
                .hasMessageContaining("node2 cannot leave the cluster: nothing is changed");
        assertThat(atNode2).containsExactly("cluster mayleave");
        assertThat(atNode1).isEmpty();
    }

    @Test
    void a_node_that_is_off_leaves_without_an_answer() throws IOException, CommandFailed {
        close();
        deliver(List.of("node1", "node2"), true);
        assertThat(atNode1).containsExactly("cluster take", "cluster take");
        assertThat(String.join("\n", reports.lines()))
                .contains("node2 is no longer", "without its network");
    }

    @Test
    void a_node_that_runs_and_is_left_out_is_not_started_again() throws IOException, CommandFailed {
        deliver(List.of("node1"), false);
        assertThat(atNode2).isEmpty();
        assertThat(String.join("\n", reports.lines()))
                .contains("run there now: safekit shutdown, then safekit cluster deconfig")
                .doesNotContain("without its network");
    }
}
