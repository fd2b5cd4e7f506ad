package safekit.node.admin.drill;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.catalog.DrillOperations;
import safekit.api.drill.DrillReply;
import safekit.core.ha.drill.DrillView;
import safekit.node.admin.drill.DrillAgent.Task;
import safekit.node.admin.platform.link.NodeClient;

/** Sends the requests of one drill to its nodes. Thread-safe. */
record DrillNodes(NodeClient client, String module, long id) {
    /** The author of a drill's commands in the logs. No account can have this name. */
    static final String AUTHOR = "safekit:drill";

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    DrillView view(String node) throws DrillStopped {
        return view(node, "");
    }

    DrillView view(String node, String afterLine) throws DrillStopped {
        return Objects.requireNonNull(ask(node, Task.VIEW, afterLine).view());
    }

    void run(String node, Task task, String value) throws DrillStopped {
        var _ = find(node, task, value);
    }

    @Nullable String find(String node, Task task, String value) throws DrillStopped {
        return ask(node, task, value).finding();
    }

    /** Returns the differences between the copies. That can take hours; the watch sets the pace. */
    @Nullable String verify(String node, NodeClient.Watch<DrillStopped> watch) throws DrillStopped {
        try {
            return client.askWhile(node, request(Task.VERIFY, ""), Duration.ZERO, watch).finding();
        } catch (IOException | CommandFailed e) {
            throw failure(node, e);
        }
    }

    private DrillReply ask(String node, Task task, String value) throws DrillStopped {
        try {
            return client.ask(node, request(task, value), TIMEOUT);
        } catch (IOException | CommandFailed e) {
            throw failure(node, e);
        }
    }

    /** Runs a command such as swap, unless the module has left the expected state. */
    void command(String node, Operation<Done> operation, @Nullable String expectedState)
            throws DrillStopped {
        String line = "%s -m %s, for drill %d".formatted(operation.name(), module, id);
        var command =
                operation
                        .forModule(module)
                        .with(Common.USER, AUTHOR)
                        .with(Common.EXPECTED_STATE, expectedState);
        try {
            client.run(node, command.with(Common.COMMAND_LINE, line), TIMEOUT);
        } catch (IOException | CommandFailed e) {
            throw failure(node, e);
        }
    }

    private Arguments<DrillReply> request(Task task, String value) {
        return DrillOperations.NODE
                .forModule(module)
                .with(Common.USER, AUTHOR)
                .with(DrillOperations.TASK, task.name())
                .with(DrillOperations.ID, id)
                .with(DrillOperations.VALUE, value);
    }

    private DrillStopped failure(String node, Exception cause) {
        String reason = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        return DrillStopped.interrupted(phrase("drill.request", node, reason));
    }
}
