package safekit.node.admin.release;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.Result;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.ReleaseOperations;
import safekit.api.release.ReleaseFacts;
import safekit.core.protocol.local.Refusal;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.release.ReleaseFeature.Task;

/** Sends the requests of a release to the {@link ReleaseFeature} of each node. */
public record ReleaseNodes(DaemonContext context, String module, Call call) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(50);

    /**
     * Gives the record of init to the nodes that lack it, because any of them may be the last one.
     */
    public void shareRecord(List<String> nodes) throws CommandFailed {
        String record = "";
        var lacking = new ArrayList<String>();
        for (String node : nodes) {
            String found = run(node, Task.READ_RECORD, "");
            if (found.isEmpty()) {
                lacking.add(node);
            } else {
                record = found;
            }
        }
        if (!record.isEmpty()) {
            for (String node : lacking) {
                run(node, Task.WRITE_RECORD, record);
            }
        }
    }

    ReleaseFacts facts(String node) throws CommandFailed {
        return ask(node, ReleaseOperations.FACTS.arguments(), NodeClient.after(TIMEOUT));
    }

    void switchOver(String node) throws CommandFailed {
        ask(node, ControlOperations.SWAP.arguments(), NodeClient.after(TIMEOUT));
    }

    /**
     * Waits for as long as the node is online and the job is not cancelled. Returns the task's
     * output.
     */
    String run(String node, Task task, String value) throws CommandFailed {
        var step =
                ReleaseOperations.STEP
                        .arguments()
                        .with(ReleaseOperations.TASK, task.name())
                        .with(ReleaseOperations.VALUE, value)
                        .with(
                                ReleaseOperations.KEEP_SETTINGS,
                                call.operation().equals(ReleaseOperations.RELEASE)
                                        && call.has(ReleaseOperations.KEEP_SETTINGS));
        boolean isRemote = !node.equals(context.cluster().required().ownNode());
        Deadline grace = Deadline.after(TIMEOUT);
        var end = new CompletableFuture<Boolean>();
        Threads.start(
                "release on " + node,
                () -> {
                    Poll.until(
                            Deadline.UNLIMITED,
                            POLL,
                            () ->
                                    end.isDone()
                                            || call.isCancelled()
                                            || (isRemote
                                                    && grace.hasPassed()
                                                    && context.members().isDown(node)));
                    end.complete(true);
                });
        try {
            return ask(node, step, end).text();
        } finally {
            end.complete(true);
        }
    }

    private <R extends Record & Result> R ask(
            String node, Arguments<R> request, CompletableFuture<?> end) throws CommandFailed {
        if (call.isCancelled()) {
            throw new CommandFailed(Code.CANCELLED, "the job was cancelled");
        }
        try {
            return context.client()
                    .ask(node, request.with(Common.MODULE, module), call::request, end);
        } catch (IOException | CommandFailed failed) {
            String reason = String.valueOf(failed.getMessage());
            throw Refusal.UNKNOWN_OPERATION.isIn(reason)
                    ? new CommandFailed(
                                    Code.UNSUPPORTED, node + " runs an earlier version of SafeKit")
                            .advise("upgrade it, as %s shows", "safekit upgrade plan")
                    : new CommandFailed(Code.FAILED, "on " + node).because(reason);
        }
    }
}
