package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Lan;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** The commands `safekit cluster ...`, and which nodes see each other on UDP port 4800. */
class ClusterCommandsTest extends OnTwoNodes {
    ClusterCommandsTest() {
        super(NotesModule.quick());
    }

    @Test
    void both_nodes_show_the_same_table() {
        applySameCluster();
        String confinfo = node1.safekit("cluster", "confinfo").out();
        String date = "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d";
        assertThat(confinfo)
                .matches(
                        "Node        Signature {56}Date {16}Lock\n"
                                + "node1       ([0-9a-f]{64}) %1$s 0\nnode2       \\1 %1$s 0\n"
                                        .formatted(date));
        assertThat(node1.safekit("cluster", "state").out())
                .isEqualTo(node2.safekit("cluster", "state").out())
                .contains("\nnode1           notes           mirror     1 ")
                .contains("\nnode2           notes           mirror     1 ");
        assertThat(node1.safekit("module", "listid").out())
                .isEqualTo(node2.safekit("module", "listid").out())
                .isEqualTo("notes 1\n");
        assertThat(node1.safekit("cmdlog").out())
                .contains("|   cluster |          |     0 |     I | update cluster state\n");
    }

    @Test
    void a_node_that_is_off_is_missing_until_it_is_back() {
        applySameCluster();
        node2.host().powerOff();
        awaitUnreachable(node1, "node2 is not listed: no heartbeat is received from it");
        node2.boot();
        awaitBothListed(node1);
        awaitBothListed(node2);
    }

    @Test
    void new_key_takes_effect_when_applied_and_separates_nodes() {
        applySameCluster();
        assertThat(node1.safekit("cluster", "genkey").out())
                .startsWith("The key is used when it is applied: run safekit cluster config ");
        awaitBothListed(node1);
        apply(node1, "cluster/cluster.zip");
        awaitUnreachable(node1, "node2 is not listed: it has another cluster configuration or key");
        awaitUnreachable(node2, "node1 is not listed: it has another cluster configuration or key");
        apply(node2, copyZipToNode2(node1));
        awaitBothListed(node1);
        awaitBothListed(node2);
        node1.safekit("cluster", "delkey").orThrow();
        apply(node1, "cluster/cluster.zip");
        apply(node2, copyZipToNode2(node1));
        awaitBothListed(node1);
        pair.paired();
        Outcome running = node1.safekit("cluster", "config", "" + zip(node1));
        assertThat(running.out())
                .isEqualTo(
                        "The module notes uses this cluster as soon as all its running nodes"
                                + " have it\n");
        pair.bothStopped();
    }

    @Test
    void name_resolution_is_retried_and_repeated_for_each_configuration() {
        applySameCluster();
        node1.sh("cp " + zip(node1) + " addresses.zip").orThrow();
        node1.sh(
                        "sed -E 's/addr=\"([0-9]+).([0-9]+).([0-9]+).([0-9]+)/addr=\"h\\1-\\2-\\3-\\4/' "
                                + zip(node1).replace(".zip", ".xml")
                                + " > names.xml")
                .orThrow();
        writeHostsFile(node1, node1);
        writeHostsFile(node2, node1, node2);
        Outcome applied = node1.safekit("cluster", "config", disk(node1, "names.xml"));
        assertThat(applied.exit()).isZero();
        assertThat(applied.err()).contains("warning: h10-77-0-2 cannot be resolved now");
        apply(node2, copyZipToNode2(node1));
        String oneWay =
                "node2 is not listed: its heartbeats arrive, but it receives none from this node";
        awaitUnreachable(node1, oneWay);
        writeHostsFile(node1, node1, node2);
        awaitBothListed(node1);
        awaitBothListed(node2);
        node1.sh("sed 's/^10.77.\\(.\\).2 /10.77.\\1.222 /' /etc/hosts > h; cat h > /etc/hosts")
                .orThrow();
        apply(node1, "cluster/cluster.zip");
        awaitUnreachable(node1, oneWay);
        writeHostsFile(node1, node1, node2);
        apply(node1, "cluster/cluster.zip");
        awaitBothListed(node1);
        awaitBothListed(node2);
        apply(node1, disk(node1, "addresses.zip"));
        apply(node2, copyZipToNode2(node1));
    }

    private void writeHostsFile(Node on, Node... nodes) {
        var text = new StringBuilder("127.0.0.1 localhost\n");
        for (Node node : nodes) {
            for (Lan lan : pair.lab().lans()) {
                String address = node.host().address(lan);
                text.append(address + " h" + address.replace('.', '-') + "\n");
            }
        }
        on.sh("printf '" + text.toString().replace("\n", "\\n") + "' > /etc/hosts").orThrow();
    }

    private static String disk(Node node, String file) {
        return node.host().disk().resolve(file).toString();
    }

    @Test
    void bad_arguments_change_nothing() {
        String before = node1.safekit("cluster", "confinfo").out();
        node1.sh("echo '<cluster/>' > bad.xml; echo > bad.zip").orThrow();
        for (String command :
                List.of(
                        "cluster config none.xml",
                        "cluster config none.zip",
                        "cluster config bad.xml",
                        "cluster config bad.zip",
                        "cluster confcheck bad.xml",
                        "cluster confcheck none.xml")) {
            Outcome outcome = node1.sh("safekit/safekit " + command);
            assertThat(outcome.exit()).as(command).isEqualTo(1);
            assertThat(outcome.err()).as(command).contains(node1.host().disk() + "/");
        }
        assertThat(node1.sh("safekit/safekit cluster config bad.xml").err())
                .isEqualTo(
                        """
                        %1$s/bad.xml:1:1: error: <cluster> has no <lans>
                            why: a cluster has at least one lan
                            hint: add <lans><lan name="default">...</lan></lans>
                        Error: %1$s/bad.xml is not a valid cluster configuration
                        """
                                .formatted(node1.host().disk()));
        assertThat(node1.safekit("cluster", "confinfo").out()).isEqualTo(before);
        node1.safekit("cluster", "config", "" + zip(node1), "lock").orThrow();
        assertThat(node1.safekit("cluster", "config").err())
                .startsWith("Error: the cluster configuration is locked");
        node1.safekit("cluster", "config", "" + zip(node1), "unlock").orThrow();
        node1.start();
        assertThat(node1.safekit("cluster", "deconfig").err())
                .isEqualTo(
                        "Error: modules are running: notes;"
                                + " stop them first with safekit shutdown\n");
        node1.stop().becomes("STOP NotReady");
    }

    private void applySameCluster() {
        apply(node1, "cluster/cluster.zip");
        apply(node2, copyZipToNode2(node1));
        awaitBothListed(node1);
        awaitBothListed(node2);
    }

    private static String zip(Node node) {
        return node.safevar().resolve("cluster/cluster.zip").toString();
    }

    private static void apply(Node node, String zip) {
        node.safekit("cluster", "config", node.safevar().resolve(zip).toString()).orThrow();
    }

    private String copyZipToNode2(Node from) {
        String text = from.sh("base64 -w0 " + zip(from)).out();
        node2.sh("echo " + text + " | base64 -d > carried.zip").orThrow();
        return node2.host().disk().resolve("carried.zip").toString();
    }

    private static void awaitBothListed(Node node) {
        Await.until(
                node.name() + " sees both nodes",
                Duration.ofSeconds(30),
                () -> {
                    Outcome confinfo = node.safekit("cluster", "confinfo");
                    return confinfo.out().lines().count() == 3 && confinfo.err().isEmpty();
                });
    }

    private static void awaitUnreachable(Node node, String message) {
        Await.until(
                node.name() + " tells: " + message,
                Duration.ofSeconds(30),
                () -> {
                    Outcome confinfo = node.safekit("cluster", "confinfo");
                    return confinfo.out().lines().count() == 2
                            && confinfo.err().equals(message + "\n");
                });
    }
}
