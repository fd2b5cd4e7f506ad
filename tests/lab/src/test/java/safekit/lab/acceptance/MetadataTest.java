package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.lab.acceptance.WithBackups.sh;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.lab.host.Await;
import safekit.lab.host.Lab;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;
import safekit.lab.product.ReplicaSite;

/**
 * Files with random owners, modes, times, ACLs, capabilities and attributes are the same wherever
 * the application runs next. {@code -Dmetadata.seed} chooses other ones.
 */
@Tag("lab")
@EnabledIf(value = WithBackups.HAS_RESTIC, disabledReason = WithBackups.NO_RESTIC)
class MetadataTest {
    private static final Path SCRIPT =
            Path.of(System.getProperty("repository.root", ".."))
                    .resolve("tests/lab/src/test/resources/metadata.py")
                    .toAbsolutePath();

    /** The hosts share /var/lib. */
    private static final String OWN_STORE =
            """
            mkdir -p store /var/lib/safekit-files
            mount --bind store /var/lib/safekit-files
            """;

    private long seed = Long.getLong("metadata.seed", 1);

    private String tree = "replicated/tree";

    private boolean isSynced() {
        return tree.equals("synced");
    }

    private List<String> listing(Node node) {
        return sh(node, "python3 %s list %s".formatted(SCRIPT, tree)).lines().toList();
    }

    private void run(Node primary, String action) {
        sh(primary, "python3 %s %s %s %d".formatted(SCRIPT, action, tree, seed++));
    }

    /** The set of synced files stays the same, because a restore does not remove later ones. */
    private List<String> change(Node primary) {
        if (!isSynced()) {
            run(primary, "fill");
        }
        run(primary, "change");
        return listing(primary);
    }

    private void syncFiles(Pair pair) {
        tree = "synced";
        for (Node node : List.of(pair.node1(), pair.node2(), pair.third())) {
            sh(node, "echo '%s' >at-boot && sync -f . && sh -e at-boot".formatted(OWN_STORE));
        }
        pair.node1().order("module", "add-directory", "/var/lib/safekit-files/notes", "--yes");
        pair.paired();
        run(pair.node1(), "fill");
        sh(pair.node1(), "safekit/safekit module copy-files $PWD/synced/* -m notes");
    }

    /** Synced files follow a few seconds after the replicated data. */
    private void awaitSync(Node node, List<String> expected) {
        if (isSynced()) {
            Await.until(
                    node.name() + " has " + expected,
                    OnServers.PROGRESS,
                    () -> listing(node).equals(expected));
        }
    }

    private void has(Node node, List<String> expected, String event) {
        awaitSync(node, expected);
        assertThat(listing(node)).as("after " + event).containsExactlyElementsOf(expected);
    }

    /** Debian 12's restic does not keep them. */
    private static List<String> withoutAttributesOfLinks(List<String> lines) {
        return lines.stream()
                .map(line -> line.contains(" 0o120777 ") ? line.replaceAll(" \\S+=\\S+", "") : line)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"directory", "image", "synced files"})
    void survives_a_failover_a_resync_a_restore_and_a_promotion(
            String kind, @TempDir(factory = WithBackups.VisibleToHosts.class) Path repository) {
        NotesModule module = NotesModule.quick();
        try (Pair pair =
                Pair.openWithThird(
                        kind.equals("image") ? module.withImage("200M") : module,
                        Lab.open(4L << 30, "default", "private"))) {
            Node node1 = pair.node1();
            Node node2 = pair.node2();
            pair.paired();
            if (kind.equals("synced files")) {
                syncFiles(pair);
            }

            List<String> expected = change(node1);
            assertThat(String.join("\n", expected)).contains("posix_acl_access", "capability");
            awaitSync(node2, expected);
            node1.host().powerOff();
            has(node2.becomes("ALONE Ready"), expected, "a failover");

            expected = change(node2);
            pair.paired();
            has(node1, expected, "a resync");

            sh(
                    node1,
                    "RESTIC_PASSWORD=x safekit/safekit backup set %s -m notes --schedule '0 0 29 2 *'"
                            .formatted(repository));
            node1.order("backup", "now");
            awaitSync(node2, change(node1));
            node1.order("backup", "restore", "--yes");
            pair.paired();
            awaitSync(node1, expected);
            assertThat(withoutAttributesOfLinks(listing(node1)))
                    .as("after a restore")
                    .containsExactlyElementsOf(withoutAttributesOfLinks(expected));

            String address = pair.lab().lans().getFirst().address(201);
            WithReplica.command(node1, "add node3 --size 1 --address " + address);
            expected = change(node1);
            awaitSync(node2, expected);
            new ReplicaSite(pair, NotesModule.NAME).awaitNewPoint();
            WithReplica.command(node2, "promote --planned --skip-drill");
            has(pair.third(), expected, "a promotion");
        }
    }
}
