package safekit.node.admin.history;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.HistoryOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.history.HistoryStore;
import safekit.core.diagnostics.notification.SharedTargets;
import safekit.core.diagnostics.status.InterruptedRestore;
import safekit.core.replication.replica.HistoryPlan;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.admin.replica.Nodes;
import safekit.node.admin.replica.PointChoice;
import safekit.node.admin.replica.store.StoreVolume;

/** The settings of the histories, among the entries that all nodes share, and their stores. */
record Histories(Nodes nodes, SharedEntries entries) {
    /** None while the entries are unreadable, which status reports. */
    List<HistoryPlan> all() throws IOException {
        var plans = new ArrayList<HistoryPlan>();
        for (var each :
                (entries.isReadable() ? entries.all() : Map.<String, String>of()).entrySet()) {
            if (each.getKey().startsWith(SharedTargets.HISTORY)) {
                plans.add(Json.read(HistoryPlan.class, each.getValue()));
            }
        }
        return plans;
    }

    @Nullable HistoryPlan find(String module) throws IOException {
        String json = entries.get(SharedTargets.HISTORY + module);
        return json == null ? null : Json.read(HistoryPlan.class, json);
    }

    HistoryPlan required(String module) throws IOException, CommandFailed {
        HistoryPlan plan = find(module);
        if (plan == null) {
            throw new CommandFailed(Code.NOT_FOUND, module + " has no history")
                    .advise("turn it on with %s", "safekit point enable -m " + module);
        }
        return plan;
    }

    void set(String module, @Nullable HistoryPlan plan) throws IOException {
        entries.put(SharedTargets.HISTORY + module, plan == null ? null : Json.write(plan));
    }

    DaemonContext context() {
        return nodes.context();
    }

    /** The store of a module whose history this node keeps. */
    NamedStore storeHere(String module) throws IOException, CommandFailed {
        HistoryPlan plan = required(module);
        if (!plan.node().equals(nodes.own())) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "the history of %s is on %s".formatted(module, plan.node()))
                    .advise("log in to that node, and run the command there");
        }
        return new NamedStore(StoreVolume.of(plan.store()).open());
    }

    HistoryStore ask(HistoryPlan plan, Duration timeout) throws IOException, CommandFailed {
        return nodes.ask(plan.node(), HistoryOperations.POINTS.forModule(plan.module()), timeout);
    }

    /** The time of the recovery point that the call names, which may be on the other node. */
    String chosen(Call call) throws IOException, CommandFailed {
        return chosen(ask(required(call.module()), Nodes.QUERY_TIMEOUT), call);
    }

    static String chosen(HistoryStore store, Call call) throws CommandFailed {
        if (call.has(ReplicaOperations.POINT)) {
            return exact(store, call.get(ReplicaOperations.POINT), call);
        }
        if (!call.has(HistoryOperations.NAME)) {
            return PointChoice.time(store.points(), call, "history", "point list");
        }
        CommandFailed.require(!call.has(ReplicaOperations.AT), "give either a name or --at");
        String name = call.get(HistoryOperations.NAME).strip();
        return store.names().stream()
                .filter(each -> each.name().equals(name))
                .map(HistoryStore.NamedPoint::point)
                .findFirst()
                .orElseThrow(() -> missing("named '%s'".formatted(name), call));
    }

    private static String exact(HistoryStore store, String id, Call call) throws CommandFailed {
        String time = id.replace(InterruptedRestore.IN_HISTORY, "");
        if (!store.points().contains(time)) {
            throw missing("of %s any more".formatted(time), call);
        }
        return time;
    }

    static CommandFailed missing(String description, Call call) {
        return new CommandFailed(
                        Code.NOT_FOUND,
                        "the history of %s has no recovery point %s"
                                .formatted(call.module(), description))
                .advise(
                        "%s shows what it has. A time needs --at",
                        "safekit point list -m " + call.module());
    }
}
