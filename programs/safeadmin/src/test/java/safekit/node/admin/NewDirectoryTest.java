package safekit.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewDirectoryTest {
    @TempDir Path directory;

    @Test
    void it_is_not_created_through_a_link_of_another_account() throws IOException {
        Path decoy = Files.createDirectory(directory.resolve("decoy"));
        Path home = Files.createDirectory(directory.resolve("home"));
        Files.setAttribute(home, "unix:uid", 65534);
        Path link = Files.createSymbolicLink(home.resolve("link"), decoy);
        try (var node = new TestNode(directory)) {
            TestNode.ok(node.run("directory prepare", "directory=" + home.resolve("app/data")));

            assertThat(node.run("directory prepare", "directory=" + link.resolve("data")).err())
                    .contains(link.toString());
        }
        assertThat(home.resolve("app/data")).isDirectory();
        assertThat(decoy).isEmptyDirectory();
    }
}
