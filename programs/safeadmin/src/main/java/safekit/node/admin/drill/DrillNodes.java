package safekit.node.admin.drill;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.catalog.DrillOperations;
import safekit.api.drill.DrillReply;
import safekit.core.ha.drill.DrillRefusals;
import safekit.core.ha.drill.DrillView;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.core.protocol.local.Refusal;
import safekit.node.admin.drill.DrillAgent.Task;
import safekit.node.admin.link.NodeClient;
import safekit.node.admin.operation.Json;

/** Sends the requests of one drill to its nodes. Thread-safe. */
record DrillNodes(NodeClient query, String module, long id) {
    /** The author of a drill's commands in the logs. No account can have this name. */
    static final String AUTHOR = "safekit:drill";

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    DrillView view(String node) throws DrillStopped {
        return view(node, "");
    }

    DrillView view(String node, String afterLine) throws DrillStopped {
        return Objects.requireNonNull(ask(node, Task.VIEW, afterLine, timeout()).view());
    }

    void run(String node, Task task, String value) throws DrillStopped {
        var _ = find(node, task, value);
    }

    @Nullable String find(String node, Task task, String value) throws DrillStopped {
        return ask(node, task, value, timeout()).finding();
    }

    /** Gives up when {@code end} completes. */
    DrillReply ask(String node, Task task, String value, CompletableFuture<?> end)
            throws DrillStopped {
        Arguments<?> arguments =
                DrillOperations.NODE
                        .arguments()
                        .with(DrillOperations.TASK, task.name())
                        .with(DrillOperations.ID, id)
                        .with(DrillOperations.VALUE, value)
                        .with(Common.OUTPUT, "json");
        try {
            return Json.read(DrillReply.class, send(node, arguments, end));
        } catch (IOException e) {
            throw failure(node, e);
        }
    }

    /** Runs a command such as swap, unless the module has left the expected state. */
    void command(String node, Operation<Done> operation, @Nullable String expectedState)
            throws DrillStopped {
        var _ =
                send(
                        node,
                        operation
                                .arguments()
                                .with(Common.EXPECTED_STATE, expectedState)
                                .with(
                                        Common.COMMAND_LINE,
                                        "%s -m %s, for drill %d"
                                                .formatted(operation.name(), module, id)),
                        timeout());
    }

    private String send(String node, Arguments<?> arguments, CompletableFuture<?> end)
            throws DrillStopped {
        List<String> words =
                arguments.with(Common.MODULE, module).with(Common.USER, AUTHOR).words();
        try {
            return query.askUntil(node, Request.of("root", words.toArray(String[]::new)), end);
        } catch (IOException | CommandFailed e) {
            throw failure(node, e);
        }
    }

    private DrillStopped failure(String node, Exception cause) {
        String reason = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        return Refusal.UNKNOWN_OPERATION.isIn(reason)
                ? new DrillStopped(
                        DrillRefusals.because(
                                module,
                                phrase("drill.refused.older", node),
                                "safekit upgrade plan"))
                : DrillStopped.interrupted(phrase("drill.request", node, reason));
    }

    private static CompletableFuture<Boolean> timeout() {
        return new CompletableFuture<Boolean>()
                .completeOnTimeout(true, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
