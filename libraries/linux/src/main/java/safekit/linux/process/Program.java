package safekit.linux.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Threads;

/**
 * Runs a program and collects its output. The program may hang, ignore its input, flood its output
 * or leave a background process that keeps the output open. A module's scripts, whose children must
 * outlive this process, use {@link ScriptRunner} instead.
 */
public final class Program {
    private static final Duration WATCH_INTERVAL = Duration.ofMillis(50);

    /** How long the output may stay open after the program has ended. */
    private static final Duration OUTPUT_TIMEOUT = Duration.ofSeconds(5);

    private final ProcessBuilder builder;
    private final String name;
    private byte[] input = new byte[0];
    private int maxOutputBytes = 16 << 20;
    private boolean killAtLimit;
    private Duration grace = Duration.ZERO;

    /** Is asked regularly while the program runs. False or an exception ends the program. */
    @FunctionalInterface
    public interface Watch<E extends Exception> {
        boolean keepRunning() throws E;
    }

    /**
     * How a program has ended.
     *
     * @param killed whether a limit or its watch ended it; the exit code is -1 then
     */
    public record Result(int code, boolean killed, ProgramOutput stdout, ProgramOutput stderr) {
        public boolean succeeded() {
            return code == 0;
        }

        /** Fails if a successful program's output is incomplete, which would be misread. */
        public String output() throws IOException {
            if (succeeded() && !stdout.isComplete()) {
                throw new IOException("a program's output is too long, or has not ended");
            }
            return stdout.text();
        }

        public String errors() {
            return stderr.text();
        }
    }

    private Program(List<String> command) {
        builder = new ProcessBuilder(new ArrayList<>(command));
        name = command.getFirst();
    }

    public static Program of(String... command) {
        return new Program(List.of(command));
    }

    public static Program of(List<String> command) {
        return new Program(command);
    }

    /** Appends arguments to the command. */
    public Program arguments(List<String> arguments) {
        builder.command().addAll(arguments);
        return this;
    }

    public Program directory(Path directory) {
        builder.directory(directory.toFile());
        return this;
    }

    /** Adds variables to the inherited environment. */
    public Program environment(Map<String, String> variables) {
        builder.environment().putAll(variables);
        return this;
    }

    public Program withoutVariables(Predicate<String> names) {
        builder.environment().keySet().removeIf(names);
        return this;
    }

    /** For a Java program, which would apply these options and announce them on stderr. */
    public Program withoutJavaOptions() {
        return withoutVariables(
                List.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS")::contains);
    }

    /** For a program that runs long or needs much memory: see {@link OomProtection}. */
    public Program withoutOomProtection() {
        builder.command(OomProtection.unprotected(builder.command()));
        return this;
    }

    /** The standard input, which is empty by default. */
    public Program input(byte[] bytes) {
        input = bytes.clone();
        return this;
    }

    public Program input(String text) {
        return input(text.getBytes(UTF_8));
    }

    /** Sends the error output to the standard output. */
    public Program mergeErrors() {
        builder.redirectErrorStream(true);
        return this;
    }

    /** How much is kept of each output; see {@link ProgramOutput}. */
    public Program maxOutputBytes(int bytes) {
        maxOutputBytes = bytes;
        return this;
    }

    /** Ends the program as soon as its standard output exceeds this size. */
    public Program killAfterBytes(int bytes) {
        killAtLimit = true;
        return maxOutputBytes(bytes);
    }

    /** The time from SIGTERM to SIGKILL if the program must be ended; none by default. */
    public Program grace(Duration time) {
        grace = time;
        return this;
    }

    /**
     * Waits for the program. A timeout or an interrupt ends it with all its descendants.
     *
     * @throws IOException if it cannot be started, or this thread is interrupted
     */
    public Result run(Duration timeout) throws IOException {
        return run(timeout, () -> true);
    }

    public <E extends Exception> Result run(Duration timeout, Watch<E> watch)
            throws IOException, E {
        Deadline deadline = Deadline.after(timeout);
        Process process = builder.start();
        var output = new ProgramOutput(maxOutputBytes);
        var errors = new ProgramOutput(maxOutputBytes);
        boolean exited = false;
        try {
            output.read(process.getInputStream());
            errors.read(process.getErrorStream());
            Threads.start("program input", () -> feed(process));
            do {
                exited = Interrupts.orFail(name, () -> process.waitFor(WATCH_INTERVAL));
            } while (!exited
                    && !deadline.hasPassed()
                    && !(killAtLimit && output.isTruncated())
                    && watch.keepRunning());
        } catch (OutOfMemoryError noThread) {
            throw new IOException(name + " cannot be run: " + noThread.getMessage(), noThread);
        } finally {
            if (!exited) {
                Termination.withDescendants(process.pid(), grace);
            }
        }
        // A killed program may hang in the kernel, and its caller has waited long enough.
        Deadline outputDeadline = Deadline.after(exited ? OUTPUT_TIMEOUT : WATCH_INTERVAL);
        output.awaitEnd(outputDeadline);
        errors.awaitEnd(outputDeadline);
        return new Result(exited ? process.exitValue() : -1, !exited, output, errors);
    }

    private void feed(Process process) {
        try (OutputStream stdin = process.getOutputStream()) {
            stdin.write(input);
        } catch (IOException notRead) {
            // A program need not read its input; its exit code decides.
        }
    }
}
