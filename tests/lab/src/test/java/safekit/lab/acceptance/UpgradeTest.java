package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;

/**
 * {@code safekit upgrade} where no systemd runs, so that a person restarts safeadmin. The nodes
 * begin with the release that {@code safekit.older} names.
 */
class UpgradeTest extends OnTwoNodes {
    private static final String NEWER =
            """
            mkdir -p META-INF
            printf 'Manifest-Version: 1.0\\nImplementation-Version: 99\\n' > META-INF/MANIFEST.MF
            for jar in safekit/private/lib/safekit-*.jar; do zip -q $jar META-INF/MANIFEST.MF; done
            """;

    UpgradeTest() {
        super(NotesModule.quick());
    }

    @Override
    Path tree() {
        return Pair.older(Pair.dist());
    }

    private static void install(Node node) {
        node.installVersion(Pair.dist());
        node.sh(NEWER).orThrow();
    }

    private static Outcome run(Node node) {
        return node.safekit("upgrade", "run", "--yes");
    }

    private static String async(Node node) {
        return node.sh("grep -oP 'async=\"\\K\\w+' safekit/private/modules/notes/conf/safeconf.xml")
                .orThrow()
                .out()
                .strip();
    }

    private static void restarted(Node node) {
        node.endDaemon();
        node.boot();
        node.becomes("SECOND Ready");
    }

    @Test
    void the_nodes_come_to_the_installed_version_under_a_client_that_writes() {
        node1.sh("sed -i 's/ async=\"none\"//' safekit/modules/notes/conf/userconfig.xml")
                .orThrow();
        node1.safekit("-H", "*", "-E", "notes").orThrow();
        pair.paired();
        assertThat(async(node1)).isEqualTo("second");
        try (var client = pair.client()) {
            client.awaitProgress(PROGRESS);
            install(node2);
            Outcome early = run(node2);
            assertThat(early.exit()).isEqualTo(1);
            assertThat(early.err()).startsWith("Error: node1 lacks SafeKit 99");

            install(node1);
            Outcome first = run(node1);
            assertThat(first.exit()).isEqualTo(1);
            assertThat(first.out())
                    .contains(
                            "1. node2: restart of safeadmin\n",
                            "2. notes: swap, the application moves from node1 to node2\n",
                            "3. node1: restart of safeadmin\n");
            assertThat(first.err()).contains("On that node: kill " + node2.daemonProcess() + " ");
            restarted(node2);

            // The old safeadmin directs the switchover, and each of them asks for the next restart.
            for (Node node : pair.nodes()) {
                assertThat(run(node).err()).contains("kill " + node1.daemonProcess() + " ");
                node2.becomes("PRIM Ready");
            }
            restarted(node1);

            // The commands that it leaves to the administrator of an earlier release follow.
            assertThat(run(node1).orThrow().out()).contains("\nAll nodes run SafeKit 99.\n");
            assertThat(pair.nodes()).extracting(UpgradeTest::async).containsOnly("none");
            client.awaitProgress(PROGRESS);
            assertThat(pair.verify(client).lost()).isEmpty();
        }
    }

    @Test
    void it_concerns_all_nodes() {
        Outcome refused = node1.safekit("-H", "node2", "upgrade", "plan");
        assertThat(refused.exit()).isEqualTo(2);
        assertThat(refused.err()).contains("run it without -H");
    }
}
