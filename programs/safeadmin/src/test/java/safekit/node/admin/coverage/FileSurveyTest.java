package safekit.node.admin.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import safekit.linux.file.FileTree;
import safekit.linux.mount.MountTable;

class FileSurveyTest {
    /** Files in /tmp do not count as data, and the checkout may be there too. */
    private final Path top =
            Files.createTempDirectory(Path.of(System.getProperty("user.home")), ".safekit-test-")
                    .toRealPath();

    FileSurveyTest() throws IOException {}

    @AfterEach
    void removeDirectory() throws IOException {
        FileTree.delete(top);
    }

    private Path write(String name, String text) throws IOException {
        Path file = top.resolve(name);
        Files.createDirectories(FileTree.parent(file));
        return Files.writeString(file, text);
    }

    @Test
    void settings_and_links_lead_out_of_a_replicated_directory() throws IOException {
        Assumptions.assumeTrue(
                CoverageMonitor.isDisk(MountTable.read().containing(top)),
                "the home directory is not on a local disk");
        Path repository = write("repositories/a/HEAD", "main");
        Path certificate = write("keys/site.pem", "key");
        write("repositories/logs/today", "noise");
        write("unused/file", "old");
        write(
                "app/custom/conf/app.ini",
                "ROOT = %1$s/repositories\r\n; OLD = %1$s/unused\r\nSHELL = /bin/bash\r\n"
                        .formatted(top));
        Files.createSymbolicLink(top.resolve("app/site.pem"), certificate);
        List<String> replicated = List.of(top.resolve("app").toString());
        var survey = new FileSurvey(replicated, List.of());
        survey.add(List.of(), replicated);
        assertThat(survey.result().compared())
                .containsExactlyInAnyOrder(repository.toString(), certificate.toString(), "bash");
    }
}
