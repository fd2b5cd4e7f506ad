package safekit.node.admin.platform.link;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Operation;
import safekit.api.Problem.Code;
import safekit.api.level.ProtocolLevels;
import safekit.core.protocol.link.LinkHandshake;
import safekit.core.protocol.local.LocalMessage;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.cluster.Cluster;
import safekit.node.home.Home;
import safekit.node.local.Answer;
import safekit.node.local.LinkConnection;
import safekit.node.local.MessageChannel;
import safekit.node.local.Reporter;

/**
 * Runs commands on one node of the cluster, this one or another, so that callers treat both alike.
 */
public interface NodeSession extends AutoCloseable {
    /**
     * Runs the request on the node, passes its output to {@code sink} as it comes, and returns the
     * exit code.
     */
    int ask(Request request, Consumer<Output> sink) throws IOException;

    /** Names the node in messages. */
    String node();

    /** The protocol level that the node has announced. */
    int level();

    default boolean supports(Operation<?> operation) {
        return level() >= ProtocolLevels.neededFor(List.of(operation.name()));
    }

    /** Fails with {@link Code#UNSUPPORTED} if the node's level is too low for the request. */
    default void requireLevel(Request request) throws CommandFailed {
        if (level() < ProtocolLevels.neededFor(request.arguments())) {
            throw previousRelease(
                    node(), "this request (%s)".formatted(request.arguments().getFirst()));
        }
    }

    /** The refusal of something that a node's protocol level lacks. */
    static CommandFailed previousRelease(String node, String what) {
        return new CommandFailed(
                        Code.UNSUPPORTED,
                        "%s still runs the previous release of SafeKit, which does not support %s"
                                .formatted(node, what))
                .advise("finish the upgrade with %s", "safekit upgrade run");
    }

    /** Ends the session. The node learns that nobody waits for an answer any more. */
    @Override
    void close() throws IOException;

    /** Closes the session from another thread, which ends a request in progress. */
    default void abort() {
        try {
            close();
        } catch (IOException e) {
            System.Logger log = System.getLogger(NodeSession.class.getName());
            log.log(System.Logger.Level.DEBUG, "closing a connection failed: {0}", e.getMessage());
        }
    }

    /** Returns this session, which is aborted when {@code end} completes. */
    default NodeSession abortOn(CompletableFuture<?> end) {
        var _ = end.thenRun(this::abort);
        return this;
    }

    /** Opens a session that passes its requests to a handler in this process. */
    static NodeSession here(Answer.Handler handler, String user) {
        return new Here(handler, user);
    }

    /** Shows what a node says, with its name in front of each line. */
    static Consumer<Output> named(String node, Consumer<Output> shown) {
        String name = node + ": ";
        return output -> {
            if (output.bytes().length > 0) {
                String text = output.text().stripTrailing().replace("\n", "\n" + name);
                shown.accept(Output.of(output.stream(), name + text + "\n"));
            }
        };
    }

    /** Reports a node's standard output as steps, and its standard error as warnings. */
    static Consumer<Output> relay(Reporter reporter) {
        return output -> {
            String text = output.text();
            String lines = text.endsWith("\n") ? text.substring(0, text.length() - 1) : text;
            if (!text.isEmpty() && output.stream() == 1) {
                reporter.step(lines);
            } else if (!text.isEmpty()) {
                reporter.warn(lines);
            }
        };
    }

    /**
     * Runs the request on the node and returns its standard output. If it does not succeed, this
     * fails with what the node has written to standard error.
     */
    default String call(Request request) throws IOException, CommandFailed {
        var out = new ByteArrayOutputStream();
        call(request, output -> out.writeBytes(output.bytes()));
        return out.toString(StandardCharsets.UTF_8);
    }

    /** The same, but passes the standard output on as it comes. */
    default void call(Request request, Consumer<Output> out) throws IOException, CommandFailed {
        requireLevel(request);
        var errors = new ByteArrayOutputStream();
        int code =
                ask(
                        request,
                        output -> {
                            if (output.stream() == 1) {
                                out.accept(output);
                            } else {
                                errors.writeBytes(output.bytes());
                            }
                        });
        if (code != 0) {
            String reason = errors.toString(StandardCharsets.UTF_8).strip();
            throw new CommandFailed(Code.FAILED, reason.replaceFirst("^Error: ", ""));
        }
    }

    /** Opens sessions for a user of this node. */
    final class Opener {
        private final Cluster cluster;
        private final NodeConnector others;
        private final Answer.Handler here;
        private final String user;

        /**
         * @param here runs a command on this node
         */
        public Opener(Home home, Cluster cluster, Answer.Handler here, String user)
                throws CommandFailed {
            this.cluster = cluster;
            this.others = new NodeConnector(home, cluster);
            this.here = here;
            this.user = user;
        }

        /** The name of this node. */
        public String ownNode() {
            return cluster.ownNode();
        }

        public boolean isHere(String node) {
            return node.equals(ownNode());
        }

        /** Whether a node has the same addresses and key as one that another opener reaches. */
        public boolean meets(String node, Opener other, String itsNode) {
            return others.addresses(node).equals(other.others.addresses(itsNode))
                    && others.key(node).id() == other.others.key(itsNode).id();
        }

        /** If the node does not answer, the failure names it. */
        public NodeSession open(String node) throws CommandFailed {
            return isHere(node) ? here(here, user) : new There(node, others.connect(node), this);
        }

        /** Runs a single request on the node, as {@link NodeSession#call} does. */
        public String call(String node, Request request) throws IOException, CommandFailed {
            try (NodeSession session = open(node)) {
                return session.call(request);
            }
        }

        /** Like {@link #open}, with a limit for connecting. */
        public NodeSession openWithin(String node, Duration limit) throws CommandFailed {
            return isHere(node)
                    ? open(node)
                    : new There(node, others.connectWithin(node, limit), this);
        }
    }

    /** Runs commands on this node, by calling its handler. */
    final class Here implements NodeSession {
        private final Answer.Handler handler;
        private final String user;
        private volatile boolean closed;
        private volatile @Nullable Answer current;

        private Here(Answer.Handler handler, String user) {
            this.handler = handler;
            this.user = user;
        }

        @Override
        public String node() {
            return "this node";
        }

        @Override
        public int level() {
            return LinkHandshake.LEVEL;
        }

        @Override
        public int ask(Request request, Consumer<Output> sink) throws IOException {
            var answer = new Answer(new Collected(sink), () -> user);
            current = answer;
            return handler.answer(request, answer);
        }

        @Override
        public void close() {
            closed = true;
            Answer answer = current;
            if (answer != null) {
                answer.abandon();
            }
        }

        private final class Collected implements MessageChannel {
            private final Consumer<Output> sink;

            Collected(Consumer<Output> sink) {
                this.sink = sink;
            }

            @Override
            public void send(LocalMessage message) throws IOException {
                if (closed) {
                    throw new IOException("the caller has disconnected");
                }
                if (message instanceof Output output) {
                    sink.accept(output);
                }
            }

            @Override
            public @Nullable LocalMessage receive() {
                return null;
            }

            @Override
            public void close() {}
        }
    }

    /** Runs commands on another node, over a connection to its safeadmin. */
    record There(String node, LinkConnection connection, Opener opener) implements NodeSession {
        @Override
        public int level() {
            return connection.peerLevel();
        }

        @Override
        public int ask(Request request, Consumer<Output> sink) throws IOException {
            var arguments = new ArrayList<>(request.arguments());
            if (arguments.stream().noneMatch(each -> each.startsWith("user="))) {
                arguments.add("user=" + opener.user + "@" + opener.ownNode());
            }
            return connection.ask(
                    new Request(opener.user, request.directory(), request.environment(), arguments),
                    sink);
        }

        @Override
        public void close() throws IOException {
            connection.close();
        }
    }
}
