package safekit.node.admin.platform.link;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Result;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Json;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.home.Home;
import safekit.node.local.Answer;

/**
 * Runs operations on the nodes of the cluster, including this one. Use {@link #ask} and {@link
 * #askAll} for single requests, and {@link #sessions} for several requests over one connection.
 * Thread-safe.
 *
 * @param here runs a request on this node
 */
public record NodeClient(Home home, ClusterCommands clusters, Answer.Handler here) {
    /** The user of the requests that safeadmin makes on its own behalf. */
    public static final String ROOT = "root";

    /** A request on safeadmin's own behalf. {@link Call#request} makes one for a caller. */
    public static Request request(Arguments<?> arguments) {
        return new Request(ROOT, "/", Map.of(), arguments.words());
    }

    /** Completes after this time, to end a request. */
    public static CompletableFuture<?> after(Duration timeout) {
        return new CompletableFuture<Boolean>()
                .completeOnTimeout(true, timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Returns the standard output; fails with the error output when the exit code is not 0. */
    public String askText(String node, Request request, Duration timeout)
            throws IOException, CommandFailed {
        return askText(node, request, after(timeout));
    }

    /** The same, but the connection to another node is closed when {@code end} completes. */
    public String askText(String node, Request request, CompletableFuture<?> end)
            throws IOException, CommandFailed {
        Cluster cluster = clusters.required();
        // This node can be asked even if the cluster has no key.
        try (NodeSession session =
                node.equals(cluster.ownNode()) ? local(ROOT) : sessions(cluster, ROOT).open(node)) {
            return session.abortOn(end).call(request);
        }
    }

    /**
     * Returns the operation's result.
     *
     * @param sender adds the user and the environment, as {@link #request} does
     */
    public <R extends Record & Result> R ask(
            String node,
            Arguments<R> question,
            Function<Arguments<?>, Request> sender,
            CompletableFuture<?> end)
            throws IOException, CommandFailed {
        Request request = sender.apply(question.with(Common.OUTPUT, "json"));
        return Json.read(question.operation().resultType(), askText(node, request, end));
    }

    /**
     * Starts to {@link #ask} these nodes in parallel. The supplier waits for their results, and
     * returns them in the same order.
     *
     * @param fallback makes the result for a node that gave none
     */
    public <R extends Record & Result> Supplier<List<R>> askAll(
            List<String> nodes,
            Arguments<R> question,
            Function<Arguments<?>, Request> sender,
            Duration timeout,
            BiFunction<String, Exception, R> fallback) {
        var answers = new ArrayList<CompletableFuture<R>>();
        for (String node : nodes) {
            Supplier<R> answer =
                    () -> {
                        try {
                            return ask(node, question, sender, after(timeout));
                        } catch (IOException | CommandFailed e) {
                            return fallback.apply(node, e);
                        }
                    };
            answers.add(Threads.supply("ask " + node, answer));
        }
        return () -> answers.stream().map(CompletableFuture::join).toList();
    }

    /** Opens sessions on behalf of a caller. Fails without a cluster that has a key. */
    public NodeSession.Opener sessions(Call call) throws CommandFailed {
        return sessions(clusters.required(), call.caller().user());
    }

    public NodeSession.Opener sessions(Cluster cluster, String user) throws CommandFailed {
        return new NodeSession.Opener(home, cluster, here, user);
    }

    /** A session with this node. It needs no cluster, and holds nothing that must be closed. */
    public NodeSession local(String user) {
        return NodeSession.here(here, user);
    }
}
