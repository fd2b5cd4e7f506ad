package safekit.linux.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.linux.concurrent.Deadline;

class ProgramTest {
    private static final Duration LONG = Duration.ofMinutes(2);

    private static Program shell(String script) {
        return Program.of("sh", "-c", script);
    }

    @Test
    void returns_the_exit_code_and_both_outputs() throws IOException {
        Program.Result result =
                shell("cat; echo $WORD >&2; exit 3")
                        .environment(Map.of("WORD", "oops"))
                        .input("café")
                        .run(LONG);
        assertThat(result.code()).isEqualTo(3);
        assertThat(result.killed()).isFalse();
        assertThat(result.output()).isEqualTo("café");
        assertThat(result.errors()).isEqualTo("oops\n");
    }

    @Test
    void a_program_may_ignore_its_input_and_flood_its_output() throws IOException {
        Program.Result result =
                shell("seq 300000").input(new byte[1 << 20]).maxOutputBytes(8).run(LONG);
        assertThat(result.succeeded()).isTrue();
        assertThat(result.stdout().text()).isEqualTo("1\n2\n3\n4\n");
        assertThat(result.stdout().tail()).isEqualTo("\n300000\n");
        assertThatThrownBy(result::output).hasMessageContaining("too long");
        assertThat(Program.of("yes").killAfterBytes(2).run(Deadline.UNLIMITED).output())
                .isEqualTo("y\n");
    }

    @Test
    void a_timeout_is_never_a_success() throws IOException {
        Program.Result result = Program.of("sleep", "600").run(Duration.ofMillis(1));
        assertThat(result.killed()).isTrue();
        assertThat(result.succeeded()).isFalse();
    }

    @Test
    void a_watch_also_ends_children_that_ignore_sigterm(@TempDir Path directory)
            throws IOException {
        Program.Result result =
                shell("trap '' TERM; flock lock sh -c 'touch locked; exec sleep 600' & wait")
                        .directory(directory)
                        .run(LONG, () -> !Files.exists(directory.resolve("locked")));
        assertThat(result.killed()).isTrue();
        assertThat(shell("flock lock true").directory(directory).run(LONG).succeeded()).isTrue();
    }

    @Test
    void an_interrupt_ends_the_wait() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> Program.of("sleep", "600").run(LONG))
                .isInstanceOf(InterruptedIOException.class);
        assertThat(Thread.interrupted()).isTrue();
    }
}
