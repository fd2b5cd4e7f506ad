package safekit.node.admin.config;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.Result;
import safekit.api.catalog.DraftOperations;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.module.EditableFiles;
import safekit.node.admin.platform.operation.Call;

/** Reads the text that a request is about, and asks other nodes about it. */
public final class Drafts {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** Makes the result for a node that gave none. */
    public interface Unknown<R> {
        R of(String node, boolean reachable, String why);

        default R ofFailure(String node, Exception e) {
            return e instanceof CommandFailed failed
                    ? of(node, failed.problem().code() == Code.FAILED, failed.sentence())
                    : of(node, false, "%s has not answered: %s".formatted(node, e.getMessage()));
        }
    }

    private Drafts() {}

    /** The text in the request, or the file that it names, or else the edited file. */
    public static byte[] content(Call call, Path edited) throws IOException, CommandFailed {
        if (!call.has(DraftOperations.CONTENT)) {
            return EditableFiles.readLimited(
                    call.has(DraftOperations.SOURCE) ? call.path(DraftOperations.SOURCE) : edited);
        }
        if (call.has(DraftOperations.SOURCE)) {
            throw CommandFailed.invalid("give either a file or its content");
        }
        byte[] content = call.get(DraftOperations.CONTENT);
        EditableFiles.requireWithinLimit("the text", content);
        return content;
    }

    /** See {@link NodeClient#askAll}. */
    public static <R extends Record & Result> Supplier<List<R>> askAll(
            NodeClient client,
            List<String> nodes,
            Arguments<R> question,
            Call call,
            Unknown<R> unknown) {
        return client.within(call).askAll(nodes, question, TIMEOUT, unknown::ofFailure);
    }
}
