package safekit.node.admin.platform.operation;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Printer;
import safekit.api.Progress;
import safekit.api.Result;
import safekit.api.catalog.MonitoringOperations;
import safekit.node.local.Answer;
import safekit.node.local.Reporter;

/**
 * Writes what an operation reports and returns to its caller's connection. With {@code -o json},
 * standard output carries only JSON, and steps and script output go to standard error. Thread-safe.
 */
final class Response implements Reporter, Printer {
    private static final int BAR_WIDTH = 30;

    private static final int STDOUT = 1;
    private static final int STDERR = 2;
    private static final int MAX_BATCH_BYTES = 16 << 10;
    private static final String ERASE_LINE = "\r\033[K";

    private final Answer answer;
    private final boolean json;
    private final boolean terminal;
    private final boolean color;
    private final boolean verbose;
    private String shownBar = "";
    private @Nullable ByteArrayOutputStream batch;

    Response(Answer answer, Arguments<?> arguments) {
        this.answer = answer;
        json = arguments.get(Common.OUTPUT).equals("json");
        terminal = arguments.has(Common.TERMINAL);
        color = arguments.has(Common.COLOR);
        verbose =
                arguments.operation().parameters().contains(MonitoringOperations.DETAILS)
                        && arguments.has(MonitoringOperations.DETAILS);
    }

    /** Writes a result, or an item of a stream, and returns its exit code. */
    int result(Result result) {
        showBar("");
        if (json) {
            line(Json.write(result));
        } else {
            // Line by line, a `grep -q` would close the pipe early and fail the command.
            batch(() -> result.print(this));
        }
        return result.exitCode();
    }

    /** Writes a failure and returns its exit code. */
    int failure(CommandFailed failed) {
        errorLine("Error: " + failed.sentence());
        if (json) {
            line(Json.write(Map.of("problem", failed.problem())));
        }
        return failed.exitCode();
    }

    @Override
    public void step(String text) {
        write(json ? STDERR : STDOUT, utf8(text + "\n"));
    }

    @Override
    public void warn(String text) {
        errorLine(text);
    }

    @Override
    public void scriptOutput(byte[] bytes) {
        write(json ? STDERR : STDOUT, bytes);
    }

    @Override
    public void progress(Progress progress) {
        if (terminal) {
            showBar(bar(progress));
        }
    }

    @Override
    public boolean isCancelled() {
        return answer.isAbandoned();
    }

    @Override
    public boolean isAbandoned() {
        return answer.isAbandoned();
    }

    @Override
    public synchronized void batch(Runnable work) {
        if (batch != null) {
            work.run();
            return;
        }
        batch = new ByteArrayOutputStream();
        try {
            work.run();
        } finally {
            flush();
            batch = null;
        }
    }

    @Override
    public void line(String text) {
        write(STDOUT, utf8(text + "\n"));
    }

    @Override
    public void errorLine(String text) {
        write(STDERR, utf8(text + "\n"));
    }

    @Override
    public void bytes(byte[] bytes) {
        write(STDOUT, bytes);
    }

    @Override
    public boolean isVerbose() {
        return verbose;
    }

    @Override
    public String paint(Highlight highlight, String text) {
        int code =
                switch (highlight) {
                    case GOOD -> 32;
                    case WARNING -> 33;
                    case BAD -> 31;
                };
        return color ? "\033[" + code + "m" + text + "\033[0m" : text;
    }

    private synchronized void write(int stream, byte[] bytes) {
        if (bytes.length == 0) {
            return;
        }
        showBar("");
        if (batch == null || stream != STDOUT) {
            flush();
            answer.bytes(stream, bytes);
            return;
        }
        batch.writeBytes(bytes);
        if (batch.size() >= MAX_BATCH_BYTES) {
            flush();
        }
    }

    private void flush() {
        if (batch != null) {
            answer.bytes(STDOUT, batch.toByteArray());
            batch.reset();
        }
    }

    private synchronized void showBar(String bar) {
        if (!bar.equals(shownBar)) {
            shownBar = bar;
            answer.bytes(STDERR, utf8(ERASE_LINE + bar));
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Formats progress as one line that fits a terminal of 80 columns. */
    private static String bar(Progress progress) {
        if (progress.total() <= 0) {
            return progress.task() + " ...";
        }
        double share = Math.clamp((double) progress.done() / progress.total(), 0, 1);
        int filled = (int) (share * BAR_WIDTH);
        return "%s [%s%s] %3d%%%s"
                .formatted(
                        progress.task(),
                        "#".repeat(filled),
                        "-".repeat(BAR_WIDTH - filled),
                        (int) (share * 100),
                        timeLeft(progress.secondsLeft()));
    }

    private static String timeLeft(long seconds) {
        if (seconds < 0) {
            return "";
        }
        if (seconds < 120) {
            return ", %d s left".formatted(seconds);
        }
        long minutes = (seconds + 30) / 60;
        return minutes < 120
                ? ", %d min left".formatted(minutes)
                : ", %d h %d min left".formatted(minutes / 60, minutes % 60);
    }
}
