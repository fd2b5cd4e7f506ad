package safekit.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.node.cluster.ClusterFiles;
import safekit.node.setup.PairFile;

/** In a cluster of three nodes, the stored pair of a mirror follows the names of its nodes. */
class RenamedPairTest {
    @TempDir Path directory;
    private TestNode node;
    private ClusterFiles files;

    @BeforeEach
    void configure() throws IOException {
        node = new TestNode(directory);
        files = new ClusterFiles(node.home.cluster());
        node.configureMirror("3000");
        apply(applied().replace("</lan>", "<node name=\"node3\" addr=\"127.0.0.3\"/></lan>"));
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    private String applied() throws IOException {
        return Objects.requireNonNull(files.readApplied()).xml();
    }

    private void apply(String xml) throws IOException {
        Files.writeString(node.home.var().resolve("c.xml"), xml);
        TestNode.ok(node.run("cluster config", "file=c.xml"));
    }

    private PairFile pair() throws IOException {
        return PairFile.read(node.home.module("mirror"));
    }

    @Test
    void a_rename_counts_although_safeadmin_died_right_after_it_stored_the_cluster()
            throws IOException {
        String renamed = applied().replace("node1", "alpha").replace("node2", "beta");
        node.restartDaemon(() -> {
            try {
                files.writeApplied(ClusterFiles.Applied.of(renamed, null, 1, false));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        assertThat(pair()).isEqualTo(new PairFile(List.of("alpha", "beta"), ""));
    }

    @Test
    void a_node_stays_in_its_pair_when_its_name_and_its_address_change_at_once()
            throws IOException {
        apply(
                applied()
                        .replace(
                                "\"node1\" addr=\"127.0.0.1\"",
                                "\"alpha\" addr=\"127.0.0.9\" laddr=\"127.0.0.1\""));
        assertThat(pair()).isEqualTo(new PairFile(List.of("alpha", "node2"), ""));
    }
}
