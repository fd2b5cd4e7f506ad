package safekit.node.fencing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import safekit.core.config.module.network.FenceMetadata;
import safekit.core.config.module.network.Fencing;
import safekit.core.diagnostics.support.AgentOutput;
import safekit.linux.concurrent.Threads;

/**
 * An installed fence agent. It gets its parameters as {@code name=value} lines on standard input,
 * never as arguments, and reports its result as an exit code. Interrupting the calling thread kills
 * the agent.
 */
public record FenceAgent(Path program) {
    private static final List<String> DIRECTORIES = List.of("/usr/local/sbin", "/usr/sbin");

    /** How long a process that the agent has left behind may keep its output open. */
    private static final Duration OUTPUT_TIMEOUT = Duration.ofSeconds(1);

    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(20);

    /** The exit code of the action {@code status} for a machine that is powered off. */
    private static final int STATUS_OFF = 2;

    private record Result(int code, String output) {}

    /** The sorted names of the installed agents. */
    public static List<String> installed() throws IOException {
        var names = new TreeSet<String>();
        for (Path directory :
                DIRECTORIES.stream().map(Path::of).filter(Files::isDirectory).toList()) {
            try (var programs = Files.newDirectoryStream(directory, "fence_*")) {
                for (Path program : programs) {
                    if (Files.isExecutable(program)) {
                        names.add(program.getFileName().toString());
                    }
                }
            }
        }
        return List.copyOf(names);
    }

    /** Fails if the agent is not installed. */
    public static FenceAgent find(String name) throws IOException {
        for (String directory : DIRECTORIES) {
            Path program = Path.of(directory, name);
            if (Files.isRegularFile(program) && Files.isExecutable(program)) {
                return new FenceAgent(program);
            }
        }
        throw new IOException(
                "the fence agent %s is not installed in %s"
                        .formatted(name, String.join(" or ", DIRECTORIES)));
    }

    /** Reads the agent's parameters and actions. This does not contact any device. */
    public FenceMetadata metadata() throws IOException, InterruptedException {
        FenceMetadata metadata = FenceMetadata.parse(run("metadata", List.of(), METADATA_TIMEOUT));
        if (metadata == null) {
            throw new IOException(program.getFileName() + " prints no valid metadata");
        }
        return metadata;
    }

    /** Runs the action {@code status}, which not every agent has. Fails like {@link #run}. */
    boolean isPoweredOn(List<Fencing.Parameter> parameters, Duration timeout)
            throws IOException, InterruptedException {
        return run("status", parameters, timeout, Set.of(0, STATUS_OFF)).code() == 0;
    }

    /**
     * Runs an action and returns the agent's standard output, which is not masked.
     *
     * @throws IOException unless the exit code is 0. The message contains no secret
     */
    String run(String action, List<Fencing.Parameter> parameters, Duration timeout)
            throws IOException, InterruptedException {
        return run(action, parameters, timeout, Set.of(0)).output();
    }

    private Result run(
            String action,
            List<Fencing.Parameter> parameters,
            Duration timeout,
            Set<Integer> successes)
            throws IOException, InterruptedException {
        var input = new StringBuilder();
        var secrets = new ArrayList<String>();
        for (Fencing.Parameter parameter : parameters) {
            String value = parameter.value();
            if (!parameter.file().isEmpty()) {
                value = SecretFile.read(Path.of(parameter.file()));
                secrets.add(value);
            }
            input.append(parameter.name()).append('=').append(value).append('\n');
        }
        input.append("action=").append(action).append('\n');
        return execute(input.toString(), secrets, timeout, successes);
    }

    private Result execute(
            String input, List<String> secrets, Duration timeout, Set<Integer> successes)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        // timeout(1) kills the agent's whole process group, even if this process has died.
        String seconds = String.valueOf(Math.ceilDiv(timeout.toMillis(), 1000));
        var builder = new ProcessBuilder("timeout", "-s", "KILL", seconds, program.toString());
        builder.environment().put("PYTHONWARNINGS", "ignore");
        Process process = builder.start();
        var output = new Capture(process.getInputStream());
        var errors = new Capture(process.getErrorStream());
        int code;
        try {
            send(process, input);
            code = process.waitFor();
        } catch (InterruptedException cancelled) {
            List<ProcessHandle> descendants = process.descendants().toList();
            descendants.forEach(ProcessHandle::destroyForcibly);
            // timeout(1) passes SIGTERM on, which also ends an agent that it is just starting.
            process.toHandle().destroy();
            throw cancelled;
        }
        if (successes.contains(code)) {
            return new Result(code, output.text());
        }
        Path name = program.getFileName();
        if (System.nanoTime() - start >= timeout.toNanos()) {
            throw new IOException("%s timed out after %s s".formatted(name, seconds));
        }
        String errorText = errors.text();
        String reason =
                AgentOutput.summary(errorText.isBlank() ? output.text() : errorText, secrets);
        throw new IOException("%s exited with code %d (%s)".formatted(name, code, reason));
    }

    private static void send(Process process, String input) {
        try (OutputStream stdin = process.getOutputStream()) {
            stdin.write(input.getBytes(UTF_8));
        } catch (IOException brokenPipe) {
            // The agent has exited without reading. Its exit code and its output say why.
        }
    }

    /** Reads one of the agent's pipes on its own thread, so that the agent never blocks. */
    private static final class Capture {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final Thread reader;

        Capture(InputStream pipe) {
            reader = Threads.start("fence output", () -> read(pipe));
        }

        private void read(InputStream pipe) {
            var buffer = new byte[8192];
            try (pipe) {
                for (int count = pipe.read(buffer); count >= 0; count = pipe.read(buffer)) {
                    bytes.write(buffer, 0, Math.min(count, MAX_OUTPUT_BYTES - bytes.size()));
                }
            } catch (IOException e) {
                bytes.writeBytes(("\nthe output cannot be read: " + e).getBytes(UTF_8));
            }
        }

        String text() throws InterruptedException {
            reader.join(OUTPUT_TIMEOUT);
            String text = bytes.toString(UTF_8);
            // A line that was cut off could end with the beginning of a secret.
            boolean cut = bytes.size() >= MAX_OUTPUT_BYTES;
            return cut ? text.substring(0, text.lastIndexOf('\n') + 1) : text;
        }
    }
}
