package safekit.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Module processes that start slowly, cannot start, or stop answering. */
@Tag("extended")
class SlowModuleTest {
    @TempDir Path directory;
    private TestNode node;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory);
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    /** With this timeout a start without progress is ended after 5 s. */
    private void startsWith(String behavior) throws IOException {
        node.configureMirror("1000");
        Path variables = Files.createDirectories(node.home.module("mirror").userVar());
        Files.createFile(variables.resolve(behavior));
        TestNode.ok(node.run("start", "module=mirror"));
    }

    private String status() {
        try {
            return node.run("status").out().replaceAll("\\s+", " ");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void a_slow_start_that_makes_progress_is_waited_for() throws IOException {
        startsWith("starts-slowly");
        TestNode.await(
                "the end of the start",
                () -> node.isState("ALONE Ready") || !node.deaths.isEmpty());
        assertThat(node.deaths).noneMatch(line -> line.contains("starting"));
        assertThat(node.starts()).contains("started with");
    }

    @Test
    void a_start_without_progress_is_ended_and_called_a_start() throws IOException {
        startsWith("start-hangs");
        TestNode.await("the kill", () -> !node.deaths.isEmpty());
        assertThat(node.deaths.getFirst())
                .matches(
                        "the process of the module was starting, made no progress for \\d+ ms and was killed");
    }

    @Test
    void status_does_not_wait_for_a_process_that_hangs() throws IOException {
        node.configureMirror("60000");
        TestNode.ok(node.run("start", "module=mirror"));
        TestNode.ok(node.run("waitstate", "module=mirror", "state=ALONE"));
        TestNode.ok(node.run("set", "module=mirror", "resource=a.b", "value=hang"));
        long start = System.nanoTime();
        assertThat(status()).contains("the module process on node1 has not answered for");
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(15));
        String process = Files.readString(node.home.module("mirror").userVar().resolve("process"));
        ProcessHandle.of(Long.parseLong(process.split(" ", 2)[0])).orElseThrow().destroyForcibly();
    }

    @Test
    void status_names_the_reason_of_a_start_that_was_refused_at_boot() throws IOException {
        node.configureMirror("10000");
        Files.delete(directory.resolve("repdir"));
        Files.writeString(node.home.var().resolve("safeadmin.boot"), "another boot\n");
        node.restartDaemon();
        TestNode.await("the refusal", () -> status().contains("Its automatic start was refused"));
        assertThat(status()).contains("repdir").doesNotContain("administrator stopped");
        TestNode.ok(node.run("stop", "module=mirror"));
        assertThat(status()).doesNotContain("refused");
    }
}
