package safekit.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Poll;

/**
 * Runs {@code status --watch}: repeats the request until the user interrupts it, also across a
 * restart of safeadmin. A terminal is redrawn. Otherwise each changed answer is appended.
 */
final class StatusWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");
    private static final String CLEAR_SCREEN = "\033[2J";
    private static final String HOME = "\033[H";
    private static final String CLEAR_REST_OF_LINE = "\033[K";
    private static final String CLEAR_REST_OF_SCREEN = "\033[J";

    /** How the answers are shown. */
    enum Style {
        REDRAW,
        APPEND,
        JSON_LINES;

        static Style of(boolean json, Terminal terminal) {
            if (json) {
                return JSON_LINES;
            }
            return terminal.canRedraw() ? REDRAW : APPEND;
        }
    }

    /** One answer of safeadmin, or the reason why there is none. */
    record Frame(String out, String err) {}

    private final Style style;
    private final PrintStream out;
    private final PrintStream err;
    private Frame shown = new Frame("", "");
    private boolean begun;

    StatusWatch(Style style, PrintStream out, PrintStream err) {
        this.style = style;
        this.out = out;
        this.err = err;
    }

    /** Returns only when the output is closed. */
    int run(Path socket, Request request) throws InterruptedException {
        while (true) {
            show(fetch(socket, request), LocalDateTime.now(ZoneId.systemDefault()));
            if (out.checkError()) {
                return Main.FAILURE;
            }
            Poll.sleep(INTERVAL);
        }
    }

    private static Frame fetch(Path socket, Request request) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        try {
            Client.Sink sink = each -> (each.stream() == 1 ? out : err).write(each.bytes());
            int _ = new Client(socket).askNow(request, sink);
            return new Frame(
                    out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
        } catch (Client.NotRunning e) {
            return new Frame("", e.getMessage() + "\n");
        } catch (IOException e) {
            return new Frame("", "Error: " + e.getMessage() + "\n");
        }
    }

    void show(Frame frame, LocalDateTime now) {
        if (style == Style.REDRAW) {
            String screen =
                    "%s  (Ctrl-C to quit)\n\n%s%s"
                            .formatted(TIME.format(now), frame.out(), frame.err());
            // Overwriting the lines instead of clearing the screen avoids flicker.
            out.print(
                    (begun ? "" : CLEAR_SCREEN)
                            + HOME
                            + screen.replace("\n", CLEAR_REST_OF_LINE + "\n")
                            + CLEAR_REST_OF_SCREEN);
        } else if (!frame.equals(shown)) {
            if (style == Style.APPEND) {
                out.print((begun ? "\n" : "") + TIME.format(now) + "\n");
            }
            out.print(frame.out());
            out.flush();
            err.print(frame.err());
        }
        shown = frame;
        begun = true;
    }
}
