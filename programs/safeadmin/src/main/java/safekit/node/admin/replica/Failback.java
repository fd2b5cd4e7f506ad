package safekit.node.admin.replica;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ReplicaOperations;
import safekit.core.diagnostics.problem.Impact;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.status.Condition;
import safekit.core.ha.site.Move;
import safekit.core.ha.site.ReplicaMove;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.replica.store.StoreVolume;

/**
 * {@code replica failback}, on the replica. The site module feeds a node of the pair just as the
 * pair has fed the replica. Repeating the command completes one that was interrupted.
 */
record Failback(Site site, ReplicaPlan plan, Call call, ReplicaMove sites, String node)
        implements Moves.Planned {
    static Failback plan(Site site, ReplicaPlan plan, Call call) throws IOException, CommandFailed {
        String module = plan.module();
        Map<String, Condition> pair = site.nodes().conditions(module);
        if (!pair.isEmpty()) {
            site.replicas().exchange(pair.keySet().iterator().next());
        }
        Promotion promotion = site.replicas().promotion(module);
        if (promotion == null) {
            throw new CommandFailed(
                    Code.CONFLICT,
                    "the replica of %s is not promoted, so there is nothing to bring back"
                            .formatted(module));
        }
        var sites = new ReplicaMove(pair, promotion);
        return new Failback(site, plan, call, sites, receiver(sites, call));
    }

    private Promotion promotion() {
        return Objects.requireNonNull(sites.promotion());
    }

    @Override
    public boolean isUrgent() {
        return promotion().returned();
    }

    @Override
    public MoveRun begin() throws IOException, CommandFailed {
        site.keeper().preemptDrill(plan.module());
        return site.run(
                Move.failback(withoutFailedStart(), node),
                plan,
                StoreVolume.of(plan).open().points().getFirst(),
                call);
    }

    /**
     * A module that retries a failed start is primary, so a repeated command would not start it.
     */
    private ReplicaMove withoutFailedStart() throws IOException, CommandFailed {
        Nodes nodes = site.nodes();
        if (!promotion().returned()
                || nodes.member(node, Nodes.QUERY_TIMEOUT).problems().stream()
                        .filter(each -> each.module().equals(plan.module()))
                        .filter(each -> each.code() == ProblemCode.START_SCRIPT_FAILED)
                        .noneMatch(each -> each.impact() == Impact.NOT_SERVING)) {
            return sites;
        }
        nodes.stop(node, plan.module());
        return new ReplicaMove(nodes.conditions(plan.module()), promotion());
    }

    @Override
    public void reportSuccess() throws IOException {
        String module = plan.module();
        site.replicas().mark(module, "failback");
        call.step(
                "%s runs on %s again. Direct its clients back to that site."
                        .formatted(module, node));
        if (!promotion().lossless()) {
            call.step(
                    "If %s had changes after %s, they are in a quarantine: safekit -H %s quarantine list -m %s"
                            .formatted(node, promotion().point(), node, module));
        }
        call.step(
                "%s keeps its last data until you have checked the application and run: safekit replica prune --kept -m %s"
                        .formatted(plan.node(), module));
        if (sites.others(node).isEmpty()) {
            call.warnWithLabel(
                    "the other node of the pair is not reachable. It resyncs when it is back");
        }
    }

    @Override
    public void reportFailure() throws IOException {
        Promotion now = site.replicas().promotion(plan.module());
        if (now != null && now.returned()) {
            call.warn(
                    "%1$s has all the data of %2$s. Fix the error below and repeat the command. To return to the replica instead: safekit -H %1$s stop -m %2$s; safekit replica promote -m %2$s"
                            .formatted(node, plan.module()));
        } else if (now != null) {
            call.warn(
                    "The application stays on %s. Repeat the command when the cause is fixed."
                            .formatted(plan.node()));
        }
    }

    private static String receiver(ReplicaMove move, Call call) throws CommandFailed {
        String module = call.module();
        String node = move.failbackReceiver(call.text(ReplicaOperations.RECEIVER).strip());
        if (!move.pair().containsKey(node)) {
            throw new CommandFailed(
                            Code.UNREACHABLE,
                            node.isEmpty()
                                    ? "no reachable node has the module " + module
                                    : "%s is not a reachable node of %s".formatted(node, module))
                    .advise(
                            "start the servers of the pair, or add new ones to the cluster and run %s",
                            "safekit replica deploy NODE,NODE -m " + module);
        }
        return node;
    }

    @Override
    public String description() {
        Promotion promotion = promotion();
        if (promotion.returned()) {
            return "%s has all the data already. This starts the application there."
                    .formatted(node);
        }
        return "This replaces the data on %s with that of %s, while the application keeps running.\n"
                        .formatted(node, promotion.plan().node())
                + (promotion.lossless()
                        ? ""
                        : "What is overwritten there, including changes that never reached the replica, goes into a quarantine"
                                + (call.has(ReplicaOperations.DISCARD_EXCESS)
                                        ? ". What does not fit there is lost.\n"
                                        : ".\n"))
                + "Then the application is stopped, and started on %s. The other node resyncs, and %s is the replica again."
                        .formatted(node, promotion.plan().node());
    }
}
