package safekit.node.admin.platform.supervision;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.node.home.Home;
import safekit.node.local.LocalConnection;

/**
 * Sends requests to the module processes. Thread-safe.
 *
 * @param runs whether a process of the module runs
 */
public record ModuleCalls(Home home, Predicate<String> runs) {
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(50);

    /** Asks the process of a module. Fails when none answers. */
    public int ask(String name, Request request, Consumer<Output> sink) throws IOException {
        try (LocalConnection connection = LocalConnection.to(home.module(name).socket())) {
            return connection.ask(request, sink);
        }
    }

    /** Like {@link #ask}, but waits for a process that was just started. */
    public int askWhenListening(String name, Request request, Consumer<Output> sink)
            throws IOException, CommandFailed {
        try (LocalConnection connection = connect(name)) {
            if (connection == null) {
                throw new CommandFailed(
                                Problem.Code.CONFLICT,
                                "the module %s is not running".formatted(name))
                        .advise("start it with %s", "safekit start -m " + name);
            }
            return connection.ask(request, sink);
        }
    }

    /** Like {@link #ask}, but returns all output and ignores the exit code. */
    public String text(String name, String... words) throws IOException {
        var text = new StringBuilder();
        ask(name, Request.of("safeadmin", words), output -> text.append(output.text()));
        return text.toString();
    }

    /** Like {@link #askWhenListening}, but returns the whole reply. */
    public ModuleReply call(String name, Request request) throws IOException, CommandFailed {
        var output = new ByteArrayOutputStream();
        var errors = new ByteArrayOutputStream();
        int code =
                askWhenListening(
                        name,
                        request,
                        each -> (each.stream() == 1 ? output : errors).writeBytes(each.bytes()));
        return new ModuleReply(
                code,
                output.toString(StandardCharsets.UTF_8),
                errors.toString(StandardCharsets.UTF_8));
    }

    public ModuleReply call(String name, String... words) throws IOException, CommandFailed {
        return call(name, Request.of("safeadmin", words));
    }

    /** Waits until the process of a module that was just started listens, or none runs. */
    public void awaitProcess(String name) throws IOException {
        LocalConnection connection = connect(name);
        if (connection != null) {
            connection.close();
        }
    }

    /** Waits until the module's process accepts the connection; null if no process runs. */
    private @Nullable LocalConnection connect(String name) throws IOException {
        Deadline deadline = Deadline.after(STARTUP_TIMEOUT);
        while (runs.test(name)) {
            try {
                return LocalConnection.to(home.module(name).socket());
            } catch (SocketException notYet) {
                if (!Poll.again(deadline, POLL)) {
                    throw new IOException(
                            "the process of the module " + name + " does not answer", notYet);
                }
            }
        }
        return null;
    }
}
