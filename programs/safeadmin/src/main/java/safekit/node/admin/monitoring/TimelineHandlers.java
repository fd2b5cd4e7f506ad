package safekit.node.admin.monitoring;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.catalog.EventOperations;
import safekit.api.event.Timeline;
import safekit.api.event.Timeline.Change;
import safekit.api.event.Timeline.MissingNode;
import safekit.core.base.DisplayState;
import safekit.core.diagnostics.message.Level;
import safekit.core.diagnostics.message.Message;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.operation.Json;
import safekit.node.cluster.Cluster;
import safekit.node.event.StoreEvents;
import safekit.node.home.ModuleHome;
import safekit.node.store.Dates;
import safekit.node.store.LogEntry;
import safekit.node.store.ModuleLog;
import safekit.node.store.ResourceStore;

/** Merges the past states of a module from all its nodes. A node that fails is only reported. */
record TimelineHandlers(DaemonContext context) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    void register(Handlers handlers) {
        handlers.add(EventOperations.TIMELINE, this::allNodes);
        handlers.add(EventOperations.NODE_TIMELINE, this::thisNode);
    }

    private Timeline allNodes(Call call) throws IOException, CommandFailed {
        int limit = HistoryHandlers.limit(call);
        Timeline own = thisNode(call);
        Cluster applied = context.cluster().current();
        if (applied == null) {
            return own;
        }
        var answers = new LinkedHashMap<String, Future<Reply>>();
        for (String node : context.nodes().of(context.installed(call))) {
            if (!node.equals(applied.ownNode())) {
                answers.put(node, ask(node, call, limit));
            }
        }
        return merge(own, answers, limit);
    }

    private static Timeline merge(Timeline own, Map<String, Future<Reply>> answers, int limit)
            throws IOException {
        var changes = new ArrayList<>(own.changes());
        var missing = new ArrayList<MissingNode>();
        var clocks = new ArrayList<Timeline.Clock>();
        boolean more = own.more();
        Deadline deadline = Deadline.after(TIMEOUT);
        for (var answer : answers.entrySet()) {
            try {
                Reply reply = deadline.await(answer.getValue());
                Timeline other = reply.timeline();
                clocks.add(reply.clock(answer.getKey()));
                changes.addAll(other.changes());
                more |= other.more();
            } catch (TimeoutException e) {
                String reason = "it did not answer within %d s".formatted(TIMEOUT.toSeconds());
                missing.add(new MissingNode(answer.getKey(), reason));
            } catch (ExecutionException e) {
                Throwable cause = e.getCause() == null ? e : e.getCause();
                missing.add(new MissingNode(answer.getKey(), String.valueOf(cause.getMessage())));
            }
        }
        return newest(changes, limit, more, missing, clocks);
    }

    /**
     * The timeline of another node, and when it was requested and received by this node's clock.
     */
    record Reply(long askedMillis, Timeline timeline, long answeredMillis) {
        Timeline.Clock clock(String node) {
            long half = Math.abs(answeredMillis - askedMillis) / 2;
            long offset = Instant.parse(timeline.time()).toEpochMilli() - askedMillis - half;
            return new Timeline.Clock(node, offset, half + 1);
        }
    }

    private Future<Reply> ask(String node, Call call, int limit) {
        Request request =
                call.request(
                        EventOperations.NODE_TIMELINE
                                .forModule(call.module())
                                .with(EventOperations.LIMIT, limit)
                                .with(Common.OUTPUT, "json"));
        return Threads.call(
                "timeline of " + node,
                () -> {
                    long asked = System.currentTimeMillis();
                    String json = context.client().askText(node, request, TIMEOUT);
                    long answered = System.currentTimeMillis();
                    return new Reply(asked, Json.read(Timeline.class, json), answered);
                });
    }

    /**
     * The states are read from the log, because frequent resources push them out of the resource
     * history sooner. Only the stop that safeadmin records after a process died is not in the log.
     */
    private Timeline thisNode(Call call) throws IOException, CommandFailed {
        int limit = HistoryHandlers.limit(call);
        ModuleHome module = context.installed(call);
        Cluster applied = context.cluster().current();
        String node = applied == null ? "" : applied.ownNode();

        var changes = new ArrayList<Change>();
        for (LogEntry entry : logged(module, Message.LOCAL_STATE, limit + 1)) {
            Long cause = entry.cause() == 0 ? null : entry.cause();
            String time = time(entry.dateMicros());
            changes.add(new Change(time, node, entry.state(), entry.id(), cause, null));
        }
        OptionalFiles.Query<ResourceStore.HistoryEntry> deaths =
                file ->
                        ResourceStore.history(
                                file, StoreEvents.STATE, "safeadmin", Long.MAX_VALUE, limit + 1);
        for (var entry : OptionalFiles.rows(module.resources(), deaths)) {
            ResourceStore.Assignment stop = entry.assignment();
            changes.add(new Change(time(stop.dateMicros()), node, stop.value(), null, null, null));
        }
        if (applied != null) {
            List<String> peers =
                    context.nodes().of(module).stream().filter(each -> !each.equals(node)).toList();
            if (peers.size() == 1) {
                changes.addAll(losses(module, node, peers.getFirst(), limit + 1));
            }
        }
        return newest(changes, limit, false, List.of(), List.of());
    }

    /** A primary that loses power logs nothing, so the end of its role is in its peer's log. */
    static List<Change> losses(ModuleHome module, String node, String peer, int limit)
            throws IOException {
        String unknown = DisplayState.PEER_UNKNOWN.toString();
        return logged(module, Message.ALONE_NO_HEARTBEAT, limit).stream()
                .map(entry -> new Change(time(entry.dateMicros()), peer, unknown, null, null, node))
                .toList();
    }

    private static List<LogEntry> logged(ModuleHome module, Message message, int limit)
            throws IOException {
        var selection =
                new ModuleLog.Selection(
                        null, null, limit, EnumSet.allOf(Level.class), "", message.key());
        return OptionalFiles.rows(module.log(), file -> ModuleLog.select(file, selection));
    }

    private static String time(long micros) {
        return Dates.instant(micros).toString();
    }

    private static Timeline newest(
            List<Change> changes,
            int limit,
            boolean more,
            List<MissingNode> missing,
            List<Timeline.Clock> clocks) {
        Comparator<Change> byTime = Comparator.comparing(change -> Instant.parse(change.time()));
        return new Timeline(
                changes.stream().sorted(byTime.reversed()).limit(limit).toList(),
                more || changes.size() > limit,
                missing,
                Dates.now().toString(),
                clocks);
    }
}
