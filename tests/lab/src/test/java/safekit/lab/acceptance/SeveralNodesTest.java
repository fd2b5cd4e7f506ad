package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Outcome;
import safekit.lab.product.Clusters;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** Commands that are typed on one node and act on both. */
class SeveralNodesTest extends OnTwoNodes {
    private static final String FILE = "safekit/modules/notes/conf/userconfig.xml";

    SeveralNodesTest() {
        super(NotesModule.quick());
    }

    private static Outcome everywhere(Node node, String... words) {
        String[] all = new String[words.length + 2];
        all[0] = "-H";
        all[1] = "*";
        System.arraycopy(words, 0, all, 2, words.length);
        return node.safekit(all);
    }

    private static void edit(Node node, String from, String to) {
        node.sh("grep -q '%1$s' %3$s && sed -i 's#%1$s#%2$s#' %3$s".formatted(from, to, FILE))
                .orThrow();
    }

    @Test
    void a_command_acts_on_both_nodes_and_a_dead_one_is_named() {
        pair.paired();
        assertThat(everywhere(node2, "get", "-m", "notes", "-r", "state.local").out())
                .isEqualTo(
                        """
                        ---------------- Server=node1 ----------------
                        PRIM Ready
                        ---------------- Server=node2 ----------------
                        SECOND Ready
                        """);
        everywhere(node2, "stop", "-m", "notes").orThrow();
        pair.nodes().forEach(node -> node.becomes("STOP NotReady"));
        node1.logged("Action stop called by root@node2");
        assertThat(node1.safekit("cmdlog").out()).contains("-H * stop -m notes (root@node2)");
        node1.host().powerOff();
        Outcome dead = everywhere(node2, "module", "list");
        assertThat(dead.exit()).isEqualTo(3);
        assertThat(dead.err()).startsWith("Error: node1 does not answer (");
        assertThat(dead.out()).endsWith("Server=node2 ----------------\nnotes\n");
        node1.boot();
        pair.paired();
    }

    @Test
    void a_configuration_comes_to_both_nodes_under_a_client_that_writes() {
        pair.paired();
        try (var client = pair.client()) {
            client.awaitProgress(PROGRESS);
            edit(
                    node2,
                    "<failover",
                    "<check><tcp ident=\"new\" when=\"prim\" action=\"noaction\"><to"
                            + " addr=\"127.0.0.1\" port=\"1\"/></tcp></check>&");
            assertThat(everywhere(node2, "-E", "notes").orThrow().out())
                    .endsWith("The module notes has this configuration on node1, node2\n");
            assertThat(node1.sh("cat " + FILE).out()).isEqualTo(node2.sh("cat " + FILE).out());
            assertThat(node1.attempt("state", "-v").out()).contains("tcp.new");
            client.awaitProgress(PROGRESS);
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        Clusters.agree(node1);
        node1.neverLogged(STOP_PRIM);
        pair.bothStopped();
        pair.configure(NotesModule.quick());
    }

    @Test
    void what_one_node_refuses_no_node_takes() {
        pair.paired();
        String before = node1.sh("cat " + FILE).out();
        String active = node1.attempt("confinfo").out();
        edit(node2, " failover=\"on\"", " failover=\"off\"");
        Outcome refused = everywhere(node2, "-E", "notes");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err())
                .contains("node1: ", "safe/service@failover changes from 'on' to 'off'")
                .contains("so all nodes keep their previous one");
        assertThat(node1.sh("cat " + FILE).out()).isEqualTo(before);
        assertThat(node1.attempt("confinfo").out()).isEqualTo(active);
        assertThat(node1.safekit("cmdlog").out())
                .containsPattern(
                        "-E notes, rolled back \\(root@node2\\)\n(.* cluster .*\n)*.* END \\| 1\n");
        edit(node2, " failover=\"off\"", " failover=\"on\"");
        everywhere(node2, "-E", "notes").orThrow();
    }

    @Test
    void what_somebody_edits_on_the_other_node_is_not_replaced() {
        pair.bothStopped();
        String edited = "<!-- edited -->";
        node1.sh("echo '%s' >> %s".formatted(edited, FILE)).orThrow();
        Outcome refused = everywhere(node2, "-E", "notes");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("node1: Error: ", "was edited here and not applied");
        assertThat(node1.sh("cat " + FILE).out()).contains(edited);
        everywhere(node1, "-E", "notes").orThrow();
        assertThat(node2.sh("cat " + FILE).out()).contains(edited);
    }

    @Test
    void a_command_that_would_part_the_nodes_is_refused_for_several() {
        List<String> before = pair.nodes().stream().map(Clusters::applied).toList();
        for (String command : new String[] {"config", "genkey"}) {
            Outcome refused = everywhere(node1, "cluster", command);
            assertThat(refused.exit()).isEqualTo(1);
            assertThat(refused.err()).contains("is for one node", " -G");
        }
        assertThat(pair.nodes().stream().map(Clusters::applied).toList()).isEqualTo(before);
    }

    /** A new key would part the nodes, if each got it at its own time. */
    @Test
    void a_module_that_one_node_lacks_is_installed_there_with_its_id_and_key() {
        pair.bothStopped();
        node2.order("module", "uninstall");
        node1.order("module", "genkey");
        everywhere(node1, "-E", "notes").orThrow();
        String key = "safekit/modules/notes/conf/modulekey.dat";
        assertThat(node2.sh("base64 " + key).orThrow().out())
                .isEqualTo(node1.sh("base64 " + key).orThrow().out());
        assertThat(node2.sh("stat -c %a " + key).out()).isEqualTo("600\n");
        node1.prim().becomes("ALONE Ready");
        node2.start().becomes("SECOND Ready");
    }

    @Test
    void a_node_that_was_off_gets_the_cluster_with_its_new_key_later() {
        pair.paired();
        node2.host().powerOff();
        node1.becomes("ALONE Ready");
        node1.safekit("cluster", "genkey").orThrow();
        Outcome refused = everywhere(node1, "-G");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).startsWith("Error: node2 does not answer (");
        node1.safekit("-H", "node1", "-G").orThrow();
        node2.boot();
        everywhere(node1, "-G").orThrow();
        node2.start().becomes("SECOND Ready");
        node1.becomes("PRIM Ready").neverLogged(STOP_PRIM);
        Clusters.agree(node1);
    }

    @Test
    void another_cluster_comes_to_both_nodes_under_a_client_that_writes() {
        pair.paired();
        try (var client = pair.client()) {
            client.awaitProgress(PROGRESS);
            node2.sh("sed -i 's#<lans#<lans pulse=\"900ms\"#' var/cluster/cluster.xml").orThrow();
            everywhere(node2, "-G").orThrow();
            assertThat(node1.sh("cat var/cluster/cluster.xml").out())
                    .isEqualTo(node2.sh("cat var/cluster/cluster.xml").out())
                    .contains("900ms");
            client.awaitProgress(PROGRESS);
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        pair.nodes().forEach(node -> node.neverLogged("Local state <state>"));
    }

    /** The command with the code that a node without a cluster shows. */
    private static String[] invited(Node node) {
        String shown = node.safekit("cluster", "invite").orThrow().out();
        String line = shown.lines().filter(each -> each.contains("join")).findFirst().orElseThrow();
        return line.strip().replaceFirst("^safekit ", "").split(" ");
    }

    @Test
    void a_node_joins_a_cluster_of_two_lans() {
        pair.bothStopped();
        node2.safekit("cluster", "deconfig").orThrow();
        node1.sh("sed -i '/name=\"node2\"/d' var/cluster/cluster.xml").orThrow();
        node1.safekit("cluster", "config").orThrow();
        node1.safekit(invited(node2)).orThrow();
        Await.until(
                "node1 lists node2",
                PROGRESS,
                () -> node1.safekit("cluster", "confinfo").out().contains("\nnode2 "));
        pair.paired();
    }
}
