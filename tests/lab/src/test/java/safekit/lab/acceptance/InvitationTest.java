package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import safekit.lab.host.Await;
import safekit.lab.host.Outcome;
import safekit.lab.product.Clusters;
import safekit.lab.product.Node;
import safekit.lab.product.Servers;

/** Who may come into a cluster, and who may give orders there. */
@Tag("lab")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InvitationTest {
    private Servers servers;
    private Node node1;
    private Node node2;
    private Node node3;

    @BeforeAll
    void open() {
        servers = Servers.installed(3, "notes", (_, _) -> {}, "default");
        node1 = servers.nodes().get(0);
        node2 = servers.nodes().get(1);
        node3 = servers.nodes().get(2);
    }

    @AfterAll
    void close() {
        if (servers != null) {
            servers.close();
        }
    }

    /** The words behind {@code safekit} that a node shows. */
    private static String[] invited(Node node, String... more) {
        String[] words = new String[2 + more.length];
        words[0] = "cluster";
        words[1] = "invite";
        System.arraycopy(more, 0, words, 2, more.length);
        String shown = node.safekit(words).orThrow().out();
        String line = shown.lines().filter(each -> each.contains("join")).findFirst().orElseThrow();
        return line.strip().replaceFirst("^safekit ", "").split(" ");
    }

    private List<String> applied() {
        return List.of(Clusters.applied(node1), Clusters.applied(node2));
    }

    private void refused(String[] join, String why) {
        List<String> before = applied();
        Outcome refused = node1.safekit(join);
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).startsWith("Error: ").contains(why);
        assertThat(applied()).isEqualTo(before);
    }

    @Test
    void a_code_is_good_once_and_for_a_time_and_a_foreign_cluster_gives_no_orders() {
        String[] join = invited(node2);
        String[] wrong = join.clone();
        wrong[3] = wrong[3].replace(wrong[3].charAt(0), wrong[3].charAt(0) == 'A' ? 'B' : 'A');
        refused(wrong, "has no invitation with this code: run safekit cluster invite on that node");
        assertThat(node2.sh("ls var/cluster").out()).isEmpty();
        assertThat(node1.safekit(join).orThrow().out()).endsWith("node2 is in the cluster\n");
        Clusters.agree(node1);
        assertThat(node1.safekit("cluster", "confinfo").orThrow().out())
                .contains("\nnode1 ", "\nnode2 ");
        refused(join, "has no invitation with this code: run safekit cluster invite on that node");

        String[] brief = invited(node3, "-t", "1");
        Await.until("the code has expired", OnServers.PROGRESS, () -> expired(brief));
        refused(brief, "the code has expired: run safekit cluster invite again");
        assertThat(node3.sh("ls var/cluster").out()).isEmpty();

        // node3 makes a cluster of its own, with the names and addresses of this one.
        node3.sh(
                        "cat >var/cluster/cluster.xml <<'END'\n"
                                + node1.sh("cat var/cluster/cluster.xml")
                                        .out()
                                        .replace(
                                                "</lan>",
                                                "<node name=\"node3\" addr=\"%s\"/></lan>"
                                                        .formatted(
                                                                node3.host()
                                                                        .address(
                                                                                servers.lab()
                                                                                        .lans()
                                                                                        .getFirst())))
                                + "END")
                .orThrow();
        node3.safekit("cluster", "config").orThrow();
        List<String> before = applied();
        for (String[] order : new String[][] {{"-H", "node1", "shutdown"}, {"-H", "*", "-G"}}) {
            Outcome foreign = node3.safekit(order);
            assertThat(foreign.exit()).isNotZero();
            assertThat(foreign.err()).contains("node1 has another key of the cluster");
        }
        assertThat(applied()).isEqualTo(before);
        assertThat(node1.safekit("cmdlog").out()).doesNotContain("shutdown");
    }

    /** Asks for the node with this code, as the cluster does; nothing is changed by a refusal. */
    private boolean expired(String[] join) {
        String[] unusable = {join[0], join[1], join[2], join[3], "no/name"};
        return node1.safekit(unusable).err().contains("expired");
    }
}
