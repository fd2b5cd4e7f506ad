package safekit.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodePathTest {
    /** The module is never started, so the directory is not touched. */
    @Test
    void status_and_the_upgrade_report_a_module_that_replicates_network_settings(
            @TempDir Path directory) throws IOException {
        try (TestNode node = new TestNode(directory)) {
            node.configureMirror("3000");
            assertThat(node.run("upgrade repairs").out()).doesNotContain("/etc/netplan");

            Path active = node.home.module("mirror").safeconf();
            String data = directory.resolve("repdir").toString();
            Files.writeString(
                    active, Files.readString(active).replace(data, "/etc/netplan/safekit-test"));

            assertThat(node.run("upgrade repairs").out())
                    .containsPattern("manual=.*/etc/netplan/safekit-test");
            assertThat(node.run("status", "output=json").out())
                    .contains("\"NODE_PATH_REPLICATED\"");
        }
    }
}
