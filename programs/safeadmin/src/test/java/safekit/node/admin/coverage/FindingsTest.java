package safekit.node.admin.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.core.replication.coverage.Coverage;
import safekit.core.replication.coverage.WrittenFile;
import safekit.linux.file.FileTree;

class FindingsTest {
    private final Coverage coverage = new Coverage("db", List.of(), _ -> false);
    private final Path directory;
    private final Path data;
    private final Path stored;

    FindingsTest() throws IOException {
        // Files in /tmp do not count as data, and the checkout may be there too.
        directory =
                Files.createTempDirectory(
                                Path.of(System.getProperty("user.home")), ".safekit-test-")
                        .toRealPath();
        data = Files.writeString(directory.resolve("table"), "rows");
        stored = directory.resolve("unreplicated.json");
    }

    @AfterEach
    void removeDirectory() throws IOException {
        FileTree.delete(directory);
    }

    private Findings afterScans(int count) {
        var findings = new Findings(stored);
        for (int scan = 0; scan < count; scan++) {
            findings.scanned(
                    scan == 0 ? List.of(new WrittenFile(data.toString(), "server")) : List.of(),
                    coverage);
        }
        return findings;
    }

    @Test
    void a_file_counts_from_the_next_scan_and_after_a_restart() {
        assertThat(afterScans(1).problems("node1", coverage)).isEmpty();
        assertThat(afterScans(2).problems("node1", coverage)).hasSize(1);
        assertThat(new Findings(stored).problems("node1", coverage)).hasSize(1);
    }

    @Test
    void a_file_that_is_declared_local_is_forgotten() {
        Findings findings = afterScans(2);
        assertThat(findings.problems("node1", coverage)).hasSize(1);
        assertThat(
                        findings.problems(
                                "node1", new Coverage("db", List.of(data.toString()), _ -> false)))
                .isEmpty();
        assertThat(new Findings(stored).isEmpty()).isTrue();
    }

    @Test
    void an_empty_file_does_not_count() throws IOException {
        Files.writeString(data, "");
        assertThat(afterScans(2).problems("node1", coverage)).isEmpty();
    }

    @Test
    void a_file_that_was_replaced_by_a_symlink_is_forgotten() throws IOException {
        Findings findings = afterScans(2);
        Files.createSymbolicLink(data, Files.move(data, directory.resolve("moved")));
        assertThat(findings.problems("node1", coverage)).isEmpty();
    }

    @Test
    void a_failed_write_hides_nothing_and_is_repeated() throws IOException {
        Findings findings = afterScans(2);
        Files.createDirectories(stored.resolve("obstacle"));
        assertThat(findings.problems("node1", coverage)).hasSize(1);
        FileTree.delete(stored);
        assertThat(findings.problems("node1", coverage)).hasSize(1);
        assertThat(new Findings(stored).problems("node1", coverage)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{", "{}", "{\"files\":[null]}", "{\"files\":[{}]}"})
    void a_damaged_file_is_replaced(String content) throws IOException {
        Files.writeString(stored, content);
        assertThat(afterScans(2).problems("node1", coverage)).hasSize(1);
        assertThat(new Findings(stored).problems("node1", coverage)).hasSize(1);
    }
}
