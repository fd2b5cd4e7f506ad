package safekit.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import safekit.linux.file.FileTree;

/**
 * Replays the corpus without Jazzer. An input whose name begins with "valid-" must be accepted,
 * which shows that its target still reaches the code behind the checksums. One whose name begins
 * with "refused-" must be refused. The others may be either.
 */
class CorpusTest {
    private static final Path CORPUS =
            Path.of(System.getProperty("repository.root"), "tests/architecture/src/test/corpus");
    private static final Duration CPU_LIMIT = Duration.ofSeconds(20);

    static List<Path> inputs() throws IOException {
        return FileTree.files(CORPUS).stream().map(CORPUS::relativize).toList();
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void an_input_is_accepted_or_refused(Path file) throws IOException {
        String parser = file.getName(0).toString();
        String name = file.getName(1).toString();
        byte[] input = Files.readAllBytes(CORPUS.resolve(file));

        var threads = ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadCpuTime();
        boolean accepted = Fuzz.accepts(parser, input);
        assertThat(Duration.ofNanos(threads.getCurrentThreadCpuTime() - before))
                .isLessThan(CPU_LIMIT);

        if (name.startsWith("valid-") || name.startsWith("refused-")) {
            assertThat(accepted).as("%s is accepted", file).isEqualTo(name.startsWith("valid-"));
        }
    }
}
