package safekit.node.admin.platform.link;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Result;
import safekit.api.catalog.MonitoringOperations;
import safekit.core.diagnostics.status.Member;
import safekit.core.diagnostics.status.MemberText;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Json;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.home.Home;
import safekit.node.local.Answer;

/**
 * Runs operations on the nodes of the cluster, including this one. {@link #ask} returns an
 * operation's result and {@link #run} its output; {@link #sessions} sends several requests over one
 * connection. A request that ends early closes its connection. Thread-safe.
 *
 * @param here runs a request on this node
 * @param sender adds the author and the environment to a request
 */
public record NodeClient(
        Home home,
        ClusterCommands clusters,
        Answer.Handler here,
        Function<Arguments<?>, Request> sender) {
    /** The user of the requests that safeadmin makes on its own behalf. */
    public static final String ROOT = "root";

    private static final Duration POLL = Duration.ofMillis(20);

    /** Runs repeatedly on the caller's thread during a long request. A failure ends the request. */
    public interface Watch<E extends Exception> {
        boolean keepsWaiting() throws IOException, CommandFailed, E;
    }

    /** A client whose requests are on safeadmin's own behalf. */
    public NodeClient(Home home, ClusterCommands clusters, Answer.Handler here) {
        this(home, clusters, here, NodeClient::request);
    }

    /** A client whose requests are steps of this call, with its command line and environment. */
    public NodeClient within(Call call) {
        return new NodeClient(home, clusters, here, call::request);
    }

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
    public String run(String node, Arguments<?> step, Duration timeout)
            throws IOException, CommandFailed {
        return askText(node, sender.apply(step), timeout);
    }

    /** The same without a time limit. TCP keepalive ends the request if the node is lost. */
    public String run(String node, Arguments<?> step) throws IOException, CommandFailed {
        return askText(node, sender.apply(step), new CompletableFuture<>());
    }

    /** Whether the node's protocol level has the operation. Fails if the node is unreachable. */
    public boolean supports(String node, Operation<?> operation) throws IOException, CommandFailed {
        try (NodeSession session = open(node)) {
            return session.supports(operation);
        }
    }

    /**
     * Runs a step with the permissions of the call's user instead of root's, and without a time
     * limit.
     */
    public String runAsCaller(String node, Arguments<?> step, Call call)
            throws IOException, CommandFailed {
        return sessions(call).call(node, call.request(step));
    }

    /** Passes the standard output on as it comes, until the step ends or the watch gives up. */
    public <E extends Exception> void runWhile(
            String node,
            Arguments<?> step,
            Consumer<Output> shown,
            Duration interval,
            Watch<E> watch)
            throws IOException, CommandFailed, E {
        var end = new CompletableFuture<Boolean>();
        Callable<Done> request =
                () -> {
                    try (NodeSession session = open(node)) {
                        session.abortOn(end).call(sender.apply(step), shown);
                    }
                    return new Done();
                };
        Done _ = await(Threads.call("ask " + node, request), end, interval, watch);
    }

    /** Like {@link #run}, for a request that is already complete. */
    public String askText(String node, Request request, Duration timeout)
            throws IOException, CommandFailed {
        return askText(node, request, after(timeout));
    }

    private String askText(String node, Request request, CompletableFuture<?> end)
            throws IOException, CommandFailed {
        try (NodeSession session = open(node)) {
            return session.abortOn(end).call(request);
        }
    }

    /** This node can be asked even if the cluster has no key. */
    private NodeSession open(String node) throws CommandFailed {
        Cluster cluster = clusters.required();
        return node.equals(cluster.ownNode()) ? local(ROOT) : sessions(cluster, ROOT).open(node);
    }

    public <R extends Record & Result> R ask(String node, Arguments<R> question, Duration timeout)
            throws IOException, CommandFailed {
        return ask(node, question, after(timeout));
    }

    /** Gives up when {@code end} completes. */
    public <R extends Record & Result> R ask(
            String node, Arguments<R> question, CompletableFuture<?> end)
            throws IOException, CommandFailed {
        Request request = sender.apply(question.with(Common.OUTPUT, "json"));
        return Json.read(question.operation().resultType(), askText(node, request, end));
    }

    /** Waits until the node answers or the watch gives up. */
    public <R extends Record & Result, E extends Exception> R askWhile(
            String node, Arguments<R> question, Duration interval, Watch<E> watch)
            throws IOException, CommandFailed, E {
        var end = new CompletableFuture<Boolean>();
        return await(
                Threads.call("ask " + node, () -> ask(node, question, end)), end, interval, watch);
    }

    private static <T, E extends Exception> T await(
            Future<T> answer, CompletableFuture<Boolean> end, Duration interval, Watch<E> watch)
            throws IOException, CommandFailed, E {
        try {
            while (!Poll.until(interval, POLL, answer::isDone)) {
                if (!watch.keepsWaiting()) {
                    break;
                }
            }
        } finally {
            end.complete(true);
        }
        // A step on this node may continue after the session has closed.
        boolean _ = Poll.until(Deadline.UNLIMITED, POLL, answer::isDone);
        if (answer.state() == Future.State.SUCCESS) {
            return answer.resultNow();
        }
        switch (answer.exceptionNow()) {
            case CommandFailed refused -> throw refused;
            case IOException lost -> throw lost;
            case Throwable other -> throw new IOException(other);
        }
    }

    /** The node's modules and problems now. What it has last published can be seconds old. */
    public Member member(String node, Duration timeout) throws IOException, CommandFailed {
        String text = run(node, MonitoringOperations.STATUS_NODE.arguments(), timeout);
        return MemberText.parse(node, text.lines().toList());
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
            Duration timeout,
            BiFunction<String, Exception, R> fallback) {
        var answers = new ArrayList<CompletableFuture<R>>();
        for (String node : nodes) {
            Supplier<R> answer =
                    () -> {
                        try {
                            return ask(node, question, timeout);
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
