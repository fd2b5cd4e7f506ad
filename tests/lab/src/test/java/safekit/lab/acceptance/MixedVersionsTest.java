package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import safekit.lab.host.Outcome;
import safekit.lab.product.Clusters;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** node1 runs this release, and node2 the previous one. */
@EnabledIfSystemProperty(
        named = "safekit.older",
        matches = ".+",
        disabledReason = "runs in the suite lab/mixed-versions")
class MixedVersionsTest extends OnTwoNodes {
    private static final String FILE = "safekit/modules/notes/conf/userconfig.xml";

    MixedVersionsTest() {
        super(NotesModule.quick());
    }

    @Test
    void each_node_takes_over_from_the_other_without_losing_a_write() {
        pair.paired();
        try (var client = pair.client()) {
            for (Node primary : pair.nodes()) {
                client.awaitProgress(PROGRESS);
                primary.host().powerOff();
                pair.peer(primary).becomes("ALONE Ready");
                client.awaitProgress(PROGRESS);
                primary.boot();
                pair.whole();
                pair.peer(primary).becomes("PRIM Ready");
            }
            client.awaitProgress(PROGRESS);
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        pair.becomesEqual();
    }

    @Test
    void each_node_delivers_configurations_to_the_other() {
        pair.paired();
        for (Node sender : pair.nodes()) {
            Node other = pair.peer(sender);
            sender.sh("echo '<!-- %s -->' >>%s".formatted(sender.name(), FILE)).orThrow();
            sender.safekit("-H", "*", "-E", "notes").orThrow();
            assertThat(other.sh("cat " + FILE).out()).endsWith("<!-- " + sender.name() + " -->\n");
            sender.safekit("-H", "*", "-G").orThrow();
            Clusters.agree(sender);
        }
        pair.nodes().forEach(node -> node.neverLogged(STOP_PRIM));
        assertThat(node1.safekit("-H", "*", "status", "-o", "json").out())
                .startsWith("{\"nodes\":[{\"node\":\"node1\",")
                .containsPattern("\\{\"node\":\"node2\",\"exitCode\":\\d,\"result\":");
    }

    @Test
    void what_the_previous_release_lacks_is_refused_before_it_is_sent() {
        pair.paired();
        assertUnsupported(
                node1.safekit("-H", "node2", "witness", "remove", "-m", "notes", "-o", "json"));
        assertUnsupported(
                node1.safekit(
                        "-H",
                        "node2",
                        "backup",
                        "set",
                        "/backups",
                        "--drill",
                        "off",
                        "-m",
                        "notes",
                        "-o",
                        "json"));
        assertUnsupported(node1.attempt("keep", "node1", "--dry-run", "-o", "json"));

        node1.sh("cp %1$s kept && sed -i 's|</heart>|<witness/>&|' %1$s".formatted(FILE)).orThrow();
        assertUnsupported(node1.attempt("config", "-o", "json"));
        assertUnsupported(node1.safekit("-H", "*", "-E", "notes", "-o", "json"));
        node1.sh("cp kept " + FILE).orThrow();
    }

    private static void assertUnsupported(Outcome refused) {
        assertThat(refused.exit()).as("%s", refused).isEqualTo(1);
        assertThat(refused.out()).contains("\"code\":\"UNSUPPORTED\"", "safekit upgrade run");
    }
}
