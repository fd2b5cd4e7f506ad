package safekit.node.admin.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.linux.process.Program;
import safekit.node.local.Reporter;

/** Runs programs for a call, and ends them if its job is cancelled. */
public record Programs(Path directory, Map<String, String> environment, Reporter reporter) {
    public static final Duration UNLIMITED = Duration.ofDays(365);

    private static final Duration GRACE = Duration.ofSeconds(5);
    private static final int MAX_OUTPUT_BYTES = 4 << 20;
    private static final int MAX_QUOTED_CHARS = 1000;

    /** What a successful program has written to its standard output and its error output. */
    public record Output(String text, String warnings) {}

    /** Fails with the end of the error output. */
    public Output run(String name, Duration timeout, List<String> command)
            throws IOException, CommandFailed {
        return run(name, timeout, command, () -> true);
    }

    /**
     * @param watch ends the program by failing
     */
    public Output run(
            String name, Duration timeout, List<String> command, Program.Watch<CommandFailed> watch)
            throws IOException, CommandFailed {
        Program.Result result =
                Program.of(command)
                        .withoutOomProtection()
                        .directory(directory)
                        .withoutVariables(key -> key.matches("(?i)RESTIC_.*|AWS_.*|.*_PROXY"))
                        .environment(environment)
                        .maxOutputBytes(MAX_OUTPUT_BYTES)
                        .grace(GRACE)
                        .run(timeout, () -> !reporter.isCancelled() && watch.keepRunning());
        String errors = result.stderr().tail();
        if (result.killed()) {
            String late = "%s did not finish within %d s".formatted(name, timeout.toSeconds());
            throw reporter.isCancelled()
                    ? new CommandFailed(Code.CANCELLED, "the job was cancelled")
                    : new CommandFailed(Code.TIMEOUT, late).because(oneLine(errors));
        }
        if (!result.succeeded()) {
            watch.keepRunning(); // It may know the cause.
            throw new CommandFailed(Code.FAILED, name + " failed with exit code " + result.code())
                    .because(oneLine(errors));
        }
        return new Output(result.stdout().tail(), errors);
    }

    /** The end of a program's messages, for an error message. */
    public static String oneLine(String messages) {
        String line = messages.strip().replaceAll("\\s*\\R\\s*", "; ");
        return line.substring(Math.max(0, line.length() - MAX_QUOTED_CHARS));
    }
}
