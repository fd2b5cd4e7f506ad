package safekit.node.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.ha.mirror.Command;
import safekit.node.cluster.ClusterFiles;
import safekit.node.fixture.TestHome;
import safekit.node.module.replication.Replication;
import safekit.node.setup.ActiveCluster;

/** A pair runs while its cluster gets a key and other addresses. */
@Tag("extended")
final class ClusterMoveTest {
    private static final String IN_USE = "The new cluster configuration is in use";

    /** A machine with other addresses than node2. */
    private static final String ANOTHER = "another";

    @TempDir Path directory;

    /** Applies a cluster with another key and other addresses in its first network. */
    private static String apply(TestNode node, String peer) throws IOException {
        var files = new ClusterFiles(node.home.module.home().cluster());
        ClusterFiles.Applied before = files.readApplied();
        String xml = before == null ? "" : before.xml().replace("127.81", "127.83");
        if (peer.equals(ANOTHER)) {
            xml = xml.replace("127.82", "127.84");
        }
        files.writeApplied(
                ClusterFiles.Applied.of(xml.replace("node2", peer), new byte[32], 0, false));
        return Long.toHexString(ActiveCluster.read(node.home.module.home()).id());
    }

    @Test
    void both_nodes_switch_together_without_a_heartbeat_timeout() throws Exception {
        Twins[] twins = Twins.pair();
        try (var node1 = node("node1", twins[0]);
                var node2 = node("node2", twins[1])) {
            node1.start(1, Command.prim);
            node1.awaitState("ALONE Ready");
            node2.start(1, Command.start);
            node2.awaitState("SECOND Ready");
            String id = apply(node1, "node2");
            assertThat(node1.ask("cluster")).isEqualTo(Requests.Answer.ok(""));
            assertThat(node1.ask("pulse", "up", id, "node1").text()).startsWith("PRIMARY");
            assertThat(apply(node2, "node2")).isEqualTo(id);
            assertThat(node2.ask("cluster").code()).isZero();
            node1.ask("printe", "both have it");
            for (TestNode node : List.of(node1, node2)) {
                assertThat(node.ask("pulse", "up", id, "node1", "node2").code()).isZero();
                node.await(IN_USE);
            }
            assertThat(node1.home.lines()).containsSubsequence("both have it", IN_USE);
            node1.end();
            node2.await("Action alone called by heart: no heartbeat");
            node2.awaitState("ALONE Ready");
        }
    }

    @Test
    void pair_keeps_running_when_the_secondary_is_renamed() throws Exception {
        Twins[] twins = Twins.pair();
        try (var node1 = node("node1", twins[0]);
                var node2 = node("node2", twins[1])) {
            node1.start(1, Command.prim);
            node1.awaitState("ALONE Ready");
            node2.start(1, Command.start);
            node2.awaitState("SECOND Ready");
            String id = apply(node1, "renamed");
            assertThat(node1.ask("cluster")).isEqualTo(Requests.Answer.ok(""));
            // node1 waits for node2, which is reachable but has not been renamed yet.
            assertThat(node1.ask("pulse", "up", id, "node1").text()).startsWith("PRIMARY");
            assertThat(apply(node2, "renamed")).isEqualTo(id);
            assertThat(node2.ask("cluster").code()).isZero();
            node1.ask("printe", "both have it");
            for (TestNode node : List.of(node1, node2)) {
                assertThat(node.ask("pulse", "up", id, "node1", "renamed").code()).isZero();
                node.await(IN_USE);
            }
            assertThat(node1.home.lines()).containsSubsequence("both have it", IN_USE);
            node1.end();
            node2.await("Action alone called by heart: no heartbeat");
            node2.awaitState("ALONE Ready");
        }
    }

    @Test
    void node_does_not_switch_while_its_peer_is_behind() throws Exception {
        Twins[] twins = Twins.pair();
        try (var node1 = node("node1", twins[0])) {
            node1.start(1, Command.prim);
            node1.awaitState("ALONE Ready");
            String before = Long.toHexString(ActiveCluster.read(node1.home.module.home()).id());
            assertThat(node1.ask("pulse", "up", before, "node1").text())
                    .contains(" cluster=" + before + " ");
            String id = apply(node1, "node2");
            assertThat(node1.ask("cluster").code()).isZero();
            // The peer sends no heartbeats, but the module is running there.
            assertThat(node1.ask("pulse", "up", id, "node1", "!node2").text())
                    .contains(" cluster=" + id + " ");
            node1.ask("printe", "it can move too");
            node1.ask("pulse", "up", id, "node1", "node2");
            node1.await(IN_USE);
            assertThat(node1.home.lines()).containsSubsequence("it can move too", IN_USE);
        }
    }

    @Test
    void cluster_with_a_different_peer_is_refused_with_a_reason() throws Exception {
        Twins[] twins = Twins.pair();
        try (var node1 = node("node1", twins[0])) {
            node1.start(1, Command.prim);
            node1.awaitState("ALONE Ready");
            String id = apply(node1, ANOTHER);
            String reason =
                    "the module runs on node1 with node2; stop it on all its nodes, then start it";
            assertThat(node1.ask("cluster")).isEqualTo(Requests.Answer.error(reason));
            node1.await("The new cluster configuration is not used yet: " + reason);
            assertThat(node1.ask("pulse", "up", id, "node1").text()).startsWith("ALONE");
        }
    }

    private TestNode node(String name, Replication replication) throws Exception {
        return new TestNode(new TestHome(directory.resolve(name), 9, "", ""), name, replication);
    }
}
