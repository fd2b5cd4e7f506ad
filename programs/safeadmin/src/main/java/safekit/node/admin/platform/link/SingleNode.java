package safekit.node.admin.platform.link;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Problem.Code;
import safekit.api.catalog.ControlOperations;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.platform.operation.Workload;
import safekit.node.local.Answer;
import safekit.node.local.LinkConnection;

/** Runs one web request on one node, with a timeout, and passes on that node's JSON unchanged. */
final class SingleNode {
    private static final Duration QUICK = Duration.ofSeconds(2);
    private static final Duration SLOW = Duration.ofSeconds(60);
    private static final long POLL_MILLIS = 100;

    private final NodeSession.Opener sessions;
    private final String node;
    private final Answer answer;
    private volatile boolean timedOut;
    private boolean hasJson;
    private boolean insideLine;

    SingleNode(NodeSession.Opener sessions, String node, Answer answer) {
        this.sessions = sessions;
        this.node = node;
        this.answer = answer;
    }

    /** Returns the node's exit code. */
    int run(Arguments<?> arguments, Request request) throws CommandFailed {
        boolean isAction = arguments.operation().kind() == Operation.Kind.ACTION;
        boolean mayHaveRun = false;
        try (NodeSession session = sessions.openWithin(node, QUICK)) {
            session.requireLevel(request);
            mayHaveRun = isAction;
            Request timely = LinkServer.within(LinkConnection.PATIENCE, request);
            int code = ask(session, timely, timeout(arguments), this::relay);
            boolean emptyStream =
                    arguments.operation().kind() == Operation.Kind.STREAM && code == 0;
            if (!hasJson && !emptyStream) {
                throw new CommandFailed(Code.FAILED, node + " has answered without a result")
                        .advise("see %s", "safekit -H %s cmdlog".formatted(node));
            }
            return code;
        } catch (IOException e) {
            if (insideLine) {
                answer.line("");
            }
            throw lost(e, mayHaveRun);
        }
    }

    /** Unlimited if only a dead connection ends the wait. */
    private static Duration timeout(Arguments<?> arguments) {
        Operation<?> operation = arguments.operation();
        return switch (Workload.of(operation)) {
            case QUICK -> QUICK;
            case SLOW -> SLOW;
            case STREAM -> Deadline.UNLIMITED;
            case ACTION ->
                    operation.isJob() && arguments.has(Common.DETACH)
                            ? LinkConnection.PATIENCE
                            : Deadline.UNLIMITED;
            case WAITING -> {
                String key = ControlOperations.TIMEOUT.key();
                boolean limited =
                        operation.parameters().stream().anyMatch(p -> p.key().equals(key));
                int seconds = limited ? arguments.get(ControlOperations.TIMEOUT) : 0;
                yield seconds == 0 ? Deadline.UNLIMITED : QUICK.plusSeconds(seconds + 1L);
            }
        };
    }

    private int ask(NodeSession session, Request request, Duration timeout, Consumer<Output> sink)
            throws IOException {
        var done = new CountDownLatch(1);
        Threads.start("timeout of " + node, () -> watch(session, Deadline.after(timeout), done));
        try {
            return session.ask(request, sink);
        } finally {
            done.countDown();
        }
    }

    /** Closes the session when the time is up or the caller has gone. */
    private void watch(NodeSession session, Deadline deadline, CountDownLatch done)
            throws InterruptedException {
        while (!done.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
            timedOut = deadline.hasPassed();
            if (timedOut || answer.isAbandoned()) {
                session.abort();
                return;
            }
        }
    }

    private void relay(Output output) {
        byte[] bytes = output.bytes();
        if (bytes.length == 0) {
            return;
        }
        if (output.stream() == 1) {
            hasJson = true;
            insideLine = bytes[bytes.length - 1] != '\n';
        }
        answer.pass(output);
    }

    private CommandFailed lost(IOException cause, boolean mayHaveRun) {
        CommandFailed failed =
                timedOut
                        ? new CommandFailed(Code.TIMEOUT, node + " has not answered in time")
                        : new CommandFailed(
                                        Code.UNREACHABLE,
                                        "the connection to %s ended before its answer"
                                                .formatted(node))
                                .because(String.valueOf(cause.getMessage()));
        return mayHaveRun
                ? failed.advise(
                        "the action may have run, see %s", "safekit -H %s cmdlog".formatted(node))
                : failed.advise("%s shows the state of all nodes", "safekit status");
    }
}
