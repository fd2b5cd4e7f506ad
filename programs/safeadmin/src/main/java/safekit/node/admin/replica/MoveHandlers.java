package safekit.node.admin.replica;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ReplicaOperations;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.status.ReplicaVerdict;
import safekit.core.ha.site.StartOrder;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.replica.store.StoreVolume;

/** The commands that move applications between the sites. Any node passes them to the replica. */
record MoveHandlers(Site site, Moves moves) {
    void register(Handlers handlers) {
        handlers.addAction(
                ReplicaOperations.PROMOTE,
                call -> one(call, (plan, own) -> Promote.plan(site, plan, own, true)));
        handlers.addAction(
                ReplicaOperations.FAILBACK,
                call -> one(call, (plan, own) -> Failback.plan(site, plan, own)));
        handlers.addAction(ReplicaOperations.PROMOTE_ALL, this::promoteAll);
        handlers.addAction(ReplicaOperations.FAILBACK_ALL, this::failbackAll);
    }

    private void one(Call call, Moves.Planner planner) throws IOException, CommandFailed {
        run(List.of(site.replicas().required(call.module())), _ -> call, planner, call);
    }

    private void promoteAll(Call call) throws IOException, CommandFailed {
        // All modules go back to the same moment.
        String at =
                call.has(ReplicaOperations.AT)
                        ? PointChoice.past(call.get(ReplicaOperations.AT)).toString()
                        : null;
        run(
                select(_ -> true, "no module has a replica"),
                module ->
                        call.nested(
                                ReplicaOperations.PROMOTE
                                        .forModule(module)
                                        .with(ReplicaOperations.AT, at)
                                        .with(
                                                ReplicaOperations.PLANNED,
                                                call.has(ReplicaOperations.PLANNED))
                                        .with(
                                                ReplicaOperations.SKIP_DRILL,
                                                call.has(ReplicaOperations.SKIP_DRILL))),
                (plan, own) -> Promote.plan(site, plan, withoutTimeIfPromoted(own), false),
                call);
    }

    /** So that the same command completes one that has failed for some modules. */
    private Call withoutTimeIfPromoted(Call call) throws IOException {
        return site.replicas().promotion(call.module()) == null
                ? call
                : call.nested(call.arguments().with(ReplicaOperations.AT, null));
    }

    private void failbackAll(Call call) throws IOException, CommandFailed {
        run(
                select(
                        each -> each.promotion() != null,
                        "no replica is promoted, so there is nothing to bring back"),
                module ->
                        call.nested(
                                ReplicaOperations.FAILBACK
                                        .forModule(module)
                                        .with(
                                                ReplicaOperations.RECEIVER,
                                                call.find(ReplicaOperations.RECEIVER))),
                (plan, own) -> Failback.plan(site, plan, own),
                call);
    }

    /** Those on this node, or else those on the only node that has any. */
    private List<ReplicaPlan> select(Predicate<ReplicaVerdict> wanted, String none)
            throws IOException, CommandFailed {
        Map<String, List<ReplicaPlan>> byNode =
                site.replicas().all().stream()
                        .filter(wanted)
                        .map(ReplicaVerdict::plan)
                        .collect(
                                Collectors.groupingBy(
                                        ReplicaPlan::node, TreeMap::new, Collectors.toList()));
        List<ReplicaPlan> here = byNode.get(site.nodes().own());
        if (here == null && byNode.size() != 1) {
            throw new CommandFailed(
                    Code.CONFLICT,
                    byNode.isEmpty()
                            ? none
                            : "the replicas are on %s: run the command on each of them"
                                    .formatted(String.join(" and ", byNode.keySet())));
        }
        return here != null ? here : byNode.values().iterator().next();
    }

    private void run(
            List<ReplicaPlan> plans,
            Function<String, Call> callFor,
            Moves.Planner planner,
            Call call)
            throws IOException, CommandFailed {
        String node = plans.getFirst().node();
        if (!node.equals(site.nodes().own())) {
            boolean isFailback =
                    List.of(ReplicaOperations.FAILBACK, ReplicaOperations.FAILBACK_ALL)
                            .contains(call.operation());
            if (isFailback) {
                new ReplicaAccess(site.nodes(), site.replicas())
                        .consenting(plans, call, () -> site.nodes().forward(node, call));
            } else {
                site.nodes().forward(node, call);
            }
            return;
        }
        List<String> order = plans.size() == 1 ? List.of() : startOrder(plans);
        var calls = new LinkedHashMap<ReplicaPlan, Call>();
        plans.stream()
                .sorted(Comparator.comparingInt(each -> order.indexOf(each.module())))
                .forEach(each -> calls.put(each, callFor.apply(each.module())));
        moves.run(calls, planner, call);
    }

    /** From the pair's configurations, because those of this site lack the module checkers. */
    private static List<String> startOrder(List<ReplicaPlan> plans) {
        var needs = new ArrayList<StartOrder.Needs>();
        for (ReplicaPlan plan : plans) {
            ModuleConfig config = pairsConfig(plan);
            needs.add(
                    config == null
                            ? new StartOrder.Needs(plan.module(), List.of(), Duration.ZERO)
                            : StartOrder.Needs.of(plan.module(), config));
        }
        return StartOrder.of(needs);
    }

    private static @Nullable ModuleConfig pairsConfig(ReplicaPlan plan) {
        try {
            return PointArchive.config(StoreVolume.of(plan).open().newest(), plan.module());
        } catch (IOException | CommandFailed _) {
            return null; // The plan of that module reports this.
        }
    }
}
