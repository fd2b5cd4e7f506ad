package safekit.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.LocalDateTime;
import java.util.Map;
import org.junit.jupiter.api.Test;
import safekit.cli.StatusWatch.Frame;
import safekit.cli.StatusWatch.Style;

/** What is written to terminals and pipes. */
class OutputTest {
    private static final LocalDateTime NOW = LocalDateTime.of(2026, 12, 20, 3, 10);

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @Test
    void only_a_capable_terminal_gets_colors_and_progress() {
        Map<String, String> xterm = Map.of("TERM", "xterm");
        assertThat(Terminal.of("12", xterm).requestWords())
                .containsExactly("terminal=on", "color=on");
        assertThat(Terminal.of("1", xterm).requestWords()).containsExactly("color=on");
        assertThat(Terminal.of("2", xterm).requestWords()).isEmpty();
        assertThat(Terminal.of("12", Map.of("TERM", "dumb")).requestWords()).isEmpty();
        assertThat(Terminal.of("12", Map.of("TERM", "xterm", "NO_COLOR", "1")).requestWords())
                .containsExactly("terminal=on");
    }

    private void watch(Style style, String... answers) {
        var watch =
                new StatusWatch(
                        style,
                        new PrintStream(out, true, UTF_8),
                        new PrintStream(err, true, UTF_8));
        for (String each : answers) {
            watch.show(new Frame(each, ""), NOW);
        }
    }

    @Test
    void a_watch_appends_only_changes_to_a_pipe() {
        watch(Style.APPEND, "a\n", "a\n", "b\n");
        assertThat(out.toString(UTF_8))
                .isEqualTo("2026-12-20 03:10:00\na\n\n2026-12-20 03:10:00\nb\n");
    }

    @Test
    void a_watch_adds_nothing_to_json() {
        watch(Style.JSON_LINES, "{}\n", "{}\n", "{\"a\":1}\n");
        assertThat(out.toString(UTF_8)).isEqualTo("{}\n{\"a\":1}\n");
    }

    @Test
    void a_watch_erases_what_a_longer_answer_left_on_the_terminal() {
        watch(Style.REDRAW, "long\nlonger\n", "a\n");
        assertThat(out.toString(UTF_8)).containsOnlyOnce("\033[2J").endsWith("\na\033[K\n\033[J");
    }
}
