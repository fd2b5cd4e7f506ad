package safekit.node.admin.link;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.base.ModuleState;
import safekit.core.local.LocalMessage;
import safekit.core.local.LocalMessage.Exit;
import safekit.core.local.LocalMessage.Output;
import safekit.core.local.LocalMessage.Request;
import safekit.node.local.Answer;
import safekit.node.local.CommandGuard;

/**
 * Runs one command on several nodes of the cluster at the same time, and shows their answers one
 * after the other, in the order in which the nodes were given.
 */
final class SeveralNodes {
    private static final System.Logger LOG = System.getLogger(SeveralNodes.class.getName());

    /** The exit code for a node that does not answer, as when safeadmin does not run here. */
    static final int NOT_REACHED = 3;

    private final NodeSession.Opener sessions;

    SeveralNodes(NodeSession.Opener sessions) {
        this.sessions = sessions;
    }

    /**
     * Runs the request on these nodes.
     *
     * @return the highest of their exit codes
     */
    int run(List<String> nodes, Request request, Answer answer) throws IOException, CommandFailed {
        if (nodes.size() > 1 && request.arguments().getFirst().equals("logview")) {
            throw new CommandFailed(
                    "logview does not end, so it follows one node only: safekit -H %s logview"
                            .formatted(nodes.getFirst()));
        }
        var parts = new ArrayList<Part>();
        for (String node : nodes) {
            parts.add(new Part(node, request));
        }
        parts.forEach(Part::begin);
        try {
            int worst = 0;
            for (Part part : parts) {
                answer.line("---------------- Server=%s ----------------".formatted(part.node));
                worst = Math.max(worst, part.show(answer));
            }
            return worst;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            parts.forEach(Part::abandon);
        }
    }

    /** The command on one node. What it says waits here until it is shown. */
    private final class Part {
        private final String node;
        private final Request request;
        private final BlockingQueue<LocalMessage> said = new LinkedBlockingQueue<>();
        private final AtomicReference<@Nullable NodeSession> open = new AtomicReference<>();

        Part(String node, Request request) {
            this.node = node;
            this.request = request;
        }

        void begin() {
            Thread.ofPlatform()
                    .name("command on " + node)
                    .daemon()
                    .start(() -> said.add(new Exit(code())));
        }

        private int code() {
            try (NodeSession session = sessions.open(node)) {
                open.set(session);
                return session.ask(
                        sessions.isHere(node)
                                ? request
                                : LinkServer.within(LinkConnection.PATIENCE, request),
                        said::add);
            } catch (CommandFailed e) {
                said.add(Output.of(2, "Error: " + e.sentence() + "\n"));
            } catch (IOException e) {
                said.add(
                        Output.of(
                                2,
                                "Error: the connection to %1$s ended before its answer (%2$s). What became of the command: safekit -H %1$s cmdlog%n"
                                        .formatted(node, e.getMessage())));
            } catch (RuntimeException bug) { // This thread is outside the guard of the request.
                said.add(Output.of(2, CommandGuard.report(request, bug) + "\n"));
            }
            return asksForState() ? ModuleState.NO_STATE : NOT_REACHED;
        }

        /** Whether the exit code is a state, as with {@code state -lq}. */
        private boolean asksForState() {
            return request.arguments().contains("quiet=on")
                    && request.arguments().getFirst().equals("state");
        }

        int show(Answer answer) throws InterruptedException {
            while (true) {
                switch (said.poll(1, TimeUnit.SECONDS)) {
                    case null -> {}
                    case Output output -> answer.pass(output);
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
            NodeSession session = open.get();
            if (session != null) {
                try {
                    session.close();
                } catch (IOException e) {
                    LOG.log(System.Logger.Level.DEBUG, "closing: {0}", e.getMessage());
                }
            }
        }
    }
}
