package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.Servers;

/** {@code safekit arbiter} and {@code init --arbiter}, used carelessly on three nodes. */
@Tag("lab")
@Tag("slow")
class ArbiterCommandsTest {
    private static final String FILE = "safekit/modules/app/conf/userconfig.xml";
    private static final String ADD_BY_HAND =
            "sed -i 's|</heart>|<arbiter node=\"node3\"/>&|' " + FILE;

    private final Servers servers = Servers.open(3, "unused");
    private final Node node1 = servers.nodes().get(0).with("app");
    private final Node node2 = servers.nodes().get(1).with("app");
    private final Node node3 = servers.nodes().get(2).with("app");

    @AfterEach
    void close() {
        servers.close();
    }

    private Outcome init(String... more) {
        var words = new ArrayList<>(List.of("init", "-m", "app", "--yes", "--peer", "node2"));
        words.addAll(List.of("--ip", servers.virtualAddress(), "--services", "service1"));
        words.addAll(List.of("--directory", node1.replicated().toString()));
        words.addAll(List.of(more));
        return node1.safekit(words.toArray(String[]::new));
    }

    private void installServices() {
        for (Node node : List.of(node1, node2)) {
            Services.install(node, "127.0.0.1", List.of(80), List.of());
        }
    }

    private static Outcome add(Node node, String arbiter) {
        return node.safekit("arbiter", "add", arbiter, "-m", "app");
    }

    private static Outcome remove(Node node) {
        return node.safekit("arbiter", "remove", "-m", "app");
    }

    private static String file(Node node) {
        return node.sh("cat " + FILE).orThrow().out();
    }

    private static void refused(Outcome outcome, String why) {
        assertThat(outcome.err()).contains(why);
        assertThat(outcome.exit()).isEqualTo(1);
    }

    @Test
    void a_running_mirror_gets_and_loses_its_arbiter_on_both_nodes_or_on_neither() {
        installServices();
        init().orThrow();
        node1.prim().becomes("ALONE Ready");
        node2.second().becomes("SECOND Ready");
        String original = file(node1);

        refused(add(node3, "node3"), "run this command on node1 or node2");
        refused(add(node1, "node2"), "node2 cannot be both");
        refused(add(node1, "nod3"), "not a node of the cluster");
        for (Node edited : List.of(node1, node2)) {
            edited.sh("echo '<!-- draft -->' >> " + FILE).orThrow();
            refused(add(node1, "node3"), "not applied");
            edited.sh("sed -i '$d' " + FILE).orThrow();
            assertThat(file(node1)).isEqualTo(original);
        }

        assertThat(add(node2, "node3").orThrow().out()).contains("protects app from split brain");
        assertThat(add(node1, "node3").orThrow().out()).contains("already the arbiter");
        assertThat(file(node1)).contains("<arbiter node=\"node3\"").isEqualTo(file(node2));
        assertThat(node1.safekit("-H", "*", "-E", "app").orThrow().out())
                .contains("on node1, node2\n");
        assertThat(node1.safekit("-H", "*", "state", "-m", "app").orThrow().out())
                .doesNotContain("node3");

        node3.endDaemon();
        assertThat(remove(node1).orThrow().out()).contains("Nothing protects it");
        assertThat(remove(node2).orThrow().out()).contains("has no arbiter");
        refused(add(node1, "node3"), "node3 does not answer");
        assertThat(file(node2)).isEqualTo(original);
        assertThat(List.of(node1.state(), node2.state()))
                .containsExactly("PRIM Ready", "SECOND Ready");
    }

    @Test
    void init_sets_an_arbiter_that_one_node_cannot_remove_alone() {
        installServices();
        refused(init("--arbiter", "node2"), "node2 cannot be both");
        init("--arbiter", "node3").orThrow();
        assertThat(file(node2)).contains("<arbiter node=\"node3\"");
        refused(node1.safekit("-H", "node1,node3", "-E", "app"), "node3 cannot be both");

        node2.endDaemon();
        refused(remove(node1), "only while both of its nodes are reachable");
        node1.sh("sed -i '/<arbiter node/d' " + FILE).orThrow();
        refused(node1.safekit("config", "-m", "app"), "only while both of its nodes are reachable");
    }

    @Test
    @EnabledIfSystemProperty(named = "safekit.older", matches = ".+")
    void a_node_of_a_release_without_arbiters_is_named_in_the_refusal() {
        node2.safekit("module", "uninstall", "-m", "unused").orThrow();
        node2.endDaemon();
        node2.sh("rm -rf " + node2.safe()).orThrow();
        node2.host().copyIn(Path.of(System.getProperty("safekit.older")), node2.safe());
        node2.boot();
        installServices();
        String older = "node2 runs an older SafeKit release";
        refused(init("--arbiter", "node3"), older);
        init().orThrow();
        refused(add(node1, "node3"), older);

        node2.sh(ADD_BY_HAND).orThrow();
        refused(node2.safekit("-H", "node1,node2", "-E", "app"), older);
        node1.sh(ADD_BY_HAND).orThrow();
        refused(node1.safekit("-H", "node1,node2", "-E", "app"), older);
        refused(node1.safekit("config", "-m", "app"), older);
    }
}
