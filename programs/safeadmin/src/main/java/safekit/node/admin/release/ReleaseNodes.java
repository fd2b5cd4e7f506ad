package safekit.node.admin.release;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.ReleaseOperations;
import safekit.api.release.ReleaseFacts;
import safekit.linux.concurrent.Deadline;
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
        return ask(
                node, () -> client().ask(node, ReleaseOperations.FACTS.forModule(module), TIMEOUT));
    }

    void switchOver(String node) throws CommandFailed {
        ask(node, () -> client().ask(node, ControlOperations.SWAP.forModule(module), TIMEOUT));
    }

    private NodeClient client() {
        return context.client().within(call);
    }

    /**
     * Waits for as long as the node is online and the job is not cancelled. Returns the task's
     * output.
     */
    String run(String node, Task task, String value) throws CommandFailed {
        var step =
                ReleaseOperations.STEP
                        .forModule(module)
                        .with(ReleaseOperations.TASK, task.name())
                        .with(ReleaseOperations.VALUE, value)
                        .with(
                                ReleaseOperations.KEEP_SETTINGS,
                                call.operation().equals(ReleaseOperations.RELEASE)
                                        && call.has(ReleaseOperations.KEEP_SETTINGS));
        boolean isRemote = !node.equals(context.cluster().required().ownNode());
        Deadline grace = Deadline.after(TIMEOUT);
        NodeClient.Watch<CommandFailed> watch =
                () ->
                        !call.isCancelled()
                                && !(isRemote
                                        && grace.hasPassed()
                                        && context.members().isDown(node));
        return ask(node, () -> client().askWhile(node, step, POLL, watch)).text();
    }

    private interface Question<R> {
        R ask() throws IOException, CommandFailed;
    }

    private <R> R ask(String node, Question<R> question) throws CommandFailed {
        if (call.isCancelled()) {
            throw new CommandFailed(Code.CANCELLED, "the job was cancelled");
        }
        try {
            return question.ask();
        } catch (IOException | CommandFailed failed) {
            throw new CommandFailed(Code.FAILED, "on " + node)
                    .because(String.valueOf(failed.getMessage()));
        }
    }
}
