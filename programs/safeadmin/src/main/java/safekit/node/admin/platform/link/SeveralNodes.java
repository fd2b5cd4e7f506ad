package safekit.node.admin.platform.link;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.api.Problem.Code;
import safekit.api.cluster.NodeResults;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.protocol.local.LocalMessage;
import safekit.core.protocol.local.LocalMessage.Exit;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.platform.operation.Json;
import safekit.node.local.Answer;
import safekit.node.local.CommandGuard;
import safekit.node.local.LinkConnection;

/**
 * Runs one command on several nodes of the cluster at the same time, and shows their answers one
 * after the other, in the order in which the nodes were given.
 */
record SeveralNodes(NodeSession.Opener sessions) {
    /** The exit code for a node that does not answer, as when safeadmin does not run here. */
    static final int NOT_REACHED = 3;

    /** The output that all nodes together may have queued. Beyond it, they wait for the caller. */
    private static final int MAX_QUEUED_BYTES = 4 << 20;

    /** The heap that a queued message takes apart from its content. */
    private static final int MESSAGE_OVERHEAD = 64;

    /** How the answers of the nodes are combined. */
    enum Format {
        /** A line with the node's name before its output. */
        BANNERS,
        /** One {@link NodeResults} document; each node must answer in JSON. */
        JSON,
        /** Only the output, for a single node. */
        UNCHANGED
    }

    /** Returns the highest exit code of these nodes. */
    int run(List<String> nodes, Request request, Format format, Answer answer) throws IOException {
        int capacity = MAX_QUEUED_BYTES / nodes.size();
        List<Part> parts = nodes.stream().map(node -> new Part(node, request, capacity)).toList();
        parts.forEach(Part::begin);
        try {
            return Interrupts.orFail("the nodes", () -> write(parts, format, answer));
        } finally {
            parts.forEach(Part::abandon);
        }
    }

    private static int write(List<Part> parts, Format format, Answer answer)
            throws InterruptedException {
        if (format == Format.JSON) {
            return writeJson(parts, answer);
        }
        int worst = 0;
        for (Part part : parts) {
            if (format == Format.BANNERS) {
                answer.line(CommandText.server(part.node));
            }
            worst = Math.max(worst, part.await(answer::pass, answer));
        }
        return worst;
    }

    private static int writeJson(List<Part> parts, Answer answer) throws InterruptedException {
        var entries = new ArrayList<NodeResults.Entry>();
        int worst = 0;
        for (Part part : parts) {
            var out = new ByteArrayOutputStream();
            Consumer<Output> errors = NodeSession.named(part.node, answer::pass);
            Consumer<Output> sink =
                    output -> {
                        if (output.stream() == 1) {
                            out.writeBytes(output.bytes());
                        } else {
                            errors.accept(output);
                        }
                    };
            int code = part.await(sink, answer);
            entries.add(part.entry(code, out.toString(StandardCharsets.UTF_8)));
            worst = Math.max(worst, code);
        }
        answer.line(Json.write(new NodeResults(entries)));
        return worst;
    }

    /** The command on one node. Its output is queued until it is shown. */
    private final class Part {
        private final String node;
        private final Request request;
        private final BlockingQueue<LocalMessage> queue = new LinkedBlockingQueue<>();
        private final int capacity;
        private final Semaphore room;
        private volatile boolean abandoned;
        private volatile @Nullable NodeSession open;

        /** Why the node has not answered. */
        private volatile @Nullable Problem problem;

        Part(String node, Request request, int capacity) {
            this.capacity = capacity;
            this.room = new Semaphore(capacity);
            this.node = node;
            this.request = request;
        }

        void begin() {
            Threads.start("command on " + node, () -> queue.add(new Exit(code())));
        }

        private int code() {
            try (NodeSession session = sessions.open(node)) {
                open = session;
                session.requireLevel(request);
                return session.ask(
                        sessions.isHere(node)
                                ? request
                                : LinkServer.within(LinkConnection.PATIENCE, request),
                        this::enqueue);
            } catch (CommandFailed e) {
                fail(e);
                if (e.problem().code() == Code.UNSUPPORTED) {
                    return e.exitCode();
                }
            } catch (IOException e) {
                fail(
                        new CommandFailed(
                                        Code.UNREACHABLE,
                                        "the connection to %s ended before its answer (%s)"
                                                .formatted(node, e.getMessage()))
                                .advise(
                                        "To see the command's outcome: %s",
                                        "safekit -H %s cmdlog".formatted(node)));
            } catch (RuntimeException bug) { // This thread is outside the guard of the request.
                fail(CommandGuard.failure(request.arguments().getFirst(), bug));
            }
            return asksForState() ? ModuleState.NO_STATE : NOT_REACHED;
        }

        private void fail(CommandFailed failed) {
            problem = failed.problem();
            enqueue(Output.of(2, "Error: " + failed.sentence() + "\n"));
        }

        private void enqueue(Output output) {
            Interrupts.run(() -> {
                while (!abandoned) {
                    if (room.tryAcquire(cost(output), 1, TimeUnit.SECONDS)) {
                        queue.add(output);
                        return;
                    }
                }
            });
        }

        private int cost(Output output) {
            return Math.min(capacity, output.bytes().length + MESSAGE_OVERHEAD);
        }

        NodeResults.Entry entry(int code, String output) {
            if (problem != null) {
                return new NodeResults.Entry(node, code, null, problem, null);
            }
            try {
                Map<String, Object> json = Json.readObject(output);
                return json.keySet().equals(Set.of("problem"))
                        ? new NodeResults.Entry(node, code, null, json.get("problem"), null)
                        : new NodeResults.Entry(node, code, json, null, null);
            } catch (IOException notJson) {
                return new NodeResults.Entry(node, code, null, null, output);
            }
        }

        /** Whether the exit code is a state, as with {@code state -lq}. */
        private boolean asksForState() {
            return request.arguments().contains("quiet=on")
                    && request.arguments().getFirst().equals("state");
        }

        /** Passes the output on as it comes, and returns the exit code. */
        int await(Consumer<Output> sink, Answer answer) throws InterruptedException {
            while (true) {
                switch (queue.poll(1, TimeUnit.SECONDS)) {
                    case null -> {}
                    case Output output -> {
                        sink.accept(output);
                        room.release(cost(output));
                    }
                    case Exit exit -> {
                        return exit.code();
                    }
                    case Request ignored -> {}
                }
                if (answer.isAbandoned()) {
                    return NOT_REACHED;
                }
            }
        }

        /** Tells the node that nobody waits any more. */
        void abandon() {
            abandoned = true;
            NodeSession session = open;
            if (session != null) {
                session.abort();
            }
        }
    }
}
