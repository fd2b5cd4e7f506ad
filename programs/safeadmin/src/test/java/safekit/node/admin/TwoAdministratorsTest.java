package safekit.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two administrators change the cluster at the same time, from different nodes. */
class TwoAdministratorsTest {
    private static final String HELD =
            "anna@node2 is currently distributing another cluster.xml: try again when that has ended";

    @TempDir Path directory;

    private static TestNode.Result take(TestNode node, String who, String... more)
            throws IOException {
        byte[] zip = Files.readAllBytes(node.home.cluster().resolve("cluster.zip"));
        var words = new ArrayList<>(List.of("cluster take"));
        words.add("user=" + who);
        words.add("delivery=" + who);
        words.add("data=" + Base64.getEncoder().encodeToString(zip));
        words.addAll(List.of(more));
        return node.run(words.toArray(String[]::new));
    }

    @Test
    void the_second_is_told_who_was_first_until_that_one_is_ready() throws IOException {
        try (var node = new TestNode(directory)) {
            Files.writeString(
                    node.home.var().resolve("c.xml"), TestNode.CLUSTER.formatted(4800 + 17));
            TestNode.ok(node.run("cluster config", "file=c.xml"));
            TestNode.ok(take(node, "anna@node2", "check=on"));
            for (TestNode.Result second :
                    List.of(
                            take(node, "ben@node3", "check=on"),
                            node.run("cluster config", "file=c.xml"))) {
                assertThat(second.code()).isEqualTo(1);
                assertThat(second.err()).contains(HELD);
            }
            TestNode.ok(take(node, "ben@node3", "release=on")); // He gives up what he has not got.
            assertThat(take(node, "ben@node3", "check=on").err()).contains(HELD);
            TestNode.ok(take(node, "anna@node2"));
            TestNode.ok(take(node, "ben@node3", "check=on"));
        }
    }
}
