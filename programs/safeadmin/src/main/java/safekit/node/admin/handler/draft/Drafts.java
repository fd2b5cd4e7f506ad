package safekit.node.admin.handler.draft;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.Result;
import safekit.api.catalog.DraftOperations;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.admin.install.EditableFiles;
import safekit.node.admin.link.NodeClient;
import safekit.node.admin.operation.Call;
import safekit.node.admin.operation.Json;

/** Reads the text that a request is about, and asks other nodes about it. */
final class Drafts {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** Makes the result for a node that gave none. */
    interface Unknown<R> {
        R of(String node, boolean reachable, String why);
    }

    private Drafts() {}

    /** The text in the request, or the file that it names, or else the edited file. */
    static byte[] content(Call call, Path edited) throws IOException, CommandFailed {
        if (!call.has(DraftOperations.CONTENT)) {
            return EditableFiles.readLimited(
                    call.has(DraftOperations.SOURCE) ? call.path(DraftOperations.SOURCE) : edited);
        }
        if (call.has(DraftOperations.SOURCE)) {
            throw new CommandFailed(Code.INVALID_ARGUMENT, "give either a file or its content");
        }
        byte[] content = call.get(DraftOperations.CONTENT);
        EditableFiles.requireWithinLimit("the text", content);
        return content;
    }

    /** Starts to ask a node, so that several can be asked at once. */
    static <R extends Record & Result> CompletableFuture<R> ask(
            NodeClient query, String node, Arguments<R> question, Call call, Unknown<R> unknown) {
        Request request = call.request(question.with(Common.OUTPUT, "json"));
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return Json.read(
                                question.operation().resultType(),
                                query.ask(node, request, TIMEOUT));
                    } catch (IOException lost) {
                        return unknown.of(
                                node,
                                false,
                                "%s has not answered: %s".formatted(node, lost.getMessage()));
                    } catch (CommandFailed failed) {
                        return unknown.of(
                                node, failed.problem().code() == Code.FAILED, failed.sentence());
                    }
                },
                Thread.ofPlatform().name("impact on " + node).daemon()::start);
    }
}
