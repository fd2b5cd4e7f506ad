package safekit.node.admin.notification;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Result;
import safekit.api.catalog.NotificationOperations;
import safekit.api.notification.NotificationStatus;
import safekit.api.notification.NotificationStatus.Sender;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.core.protocol.local.Refusal;
import safekit.node.admin.link.NodeClient;
import safekit.node.admin.operation.Json;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;

/** Asks all nodes at once. Without a cluster there is only this one. */
record AllNodes(ClusterCommands cluster, NodeClient query, SenderService service) {
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(20);

    @FunctionalInterface
    interface Here<R> {
        R run() throws IOException;
    }

    /** Has each node apply the shared settings, and returns what each then reports of itself. */
    List<NotificationStatus> statuses() throws IOException {
        return ask(
                NotificationOperations.NODE_STATUS.arguments(),
                STATUS_TIMEOUT,
                service::status,
                (node, reason) ->
                        new NotificationStatus(
                                false,
                                List.of(new Sender(node, NotificationStatus.State.UNKNOWN, reason)),
                                List.of()));
    }

    /**
     * Returns the results with this node's first.
     *
     * @param failed makes the result of another node from its name and the reason
     */
    <R extends Record & Result> List<R> ask(
            Arguments<R> arguments,
            Duration timeout,
            Here<R> here,
            BiFunction<String, String, R> failed)
            throws IOException {
        var asked = new ArrayList<CompletableFuture<R>>();
        Cluster applied = cluster.current();
        for (String node : applied == null ? List.<String>of() : applied.config().nodes()) {
            if (!node.equals(service.nodeName())) {
                asked.add(
                        CompletableFuture.supplyAsync(
                                () -> askOne(node, arguments, timeout, failed),
                                Thread.ofPlatform().name("ask " + node).daemon()::start));
            }
        }
        var results = new ArrayList<>(List.of(here.run()));
        asked.forEach(each -> results.add(each.join()));
        return results;
    }

    private <R extends Record & Result> R askOne(
            String node,
            Arguments<R> arguments,
            Duration timeout,
            BiFunction<String, String, R> failed) {
        List<String> words = arguments.with(Common.OUTPUT, "json").words();
        try {
            String json = query.ask(node, new Request("root", "/", Map.of(), words), timeout);
            return Json.read(arguments.operation().resultType(), json);
        } catch (IOException | CommandFailed e) {
            String reason = String.valueOf(e.getMessage());
            return failed.apply(
                    node,
                    Refusal.UNKNOWN_OPERATION.isIn(reason)
                            ? "its version of SafeKit has no notifications"
                            : reason);
        }
    }
}
