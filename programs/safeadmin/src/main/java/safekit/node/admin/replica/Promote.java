package safekit.node.admin.replica;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.backup.RestorePlan;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.replica.ReplicaState;
import safekit.core.diagnostics.status.Condition;
import safekit.core.ha.site.Move;
import safekit.core.ha.site.ReplicaMove;
import safekit.core.replication.replica.PointRetention;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.replica.store.PointStore;
import safekit.node.admin.replica.store.StoreVolume;

/** {@code replica promote}, on the replica. Repeating it completes one that was interrupted. */
record Promote(
        Site site,
        ReplicaPlan plan,
        Call call,
        ReplicaMove sites,
        RecoveryPoint chosen,
        String description)
        implements Moves.Planned {
    private static final String TWO_SITES =
            "If only the link has failed, it keeps running there until the link is back: make sure that no client uses it.";

    /**
     * @param namesPoint whether the {@code safekit} command may repeat the plan's recovery point
     */
    static Promote plan(Site site, ReplicaPlan plan, Call call, boolean namesPoint)
            throws IOException, CommandFailed {
        Map<String, Condition> pair = site.nodes().conditions(plan.module());
        if (!pair.isEmpty()) {
            var _ =
                    site.replicas()
                            .entries()
                            .exchangeWithAll(); // A failing node must not prevent this.
        }
        PointStore store = StoreVolume.of(plan).open();
        Promotion promotion = site.replicas().promotion(plan.module());
        if (promotion != null
                && Files.notExists(store.promoted())
                && SiteSetup.promotedPoint(store, promotion).isEmpty()) {
            promotion = null; // Another point needs another consent.
        }
        var sites = new ReplicaMove(pair, promotion);
        RecoveryPoint chosen = PointChoice.in(store, call);
        String description =
                describe(site.nodes(), sites, chosen, namesPoint, call)
                        + "\nThe application runs on %s as the module %s. Clients must use %s."
                                .formatted(plan.node(), plan.siteModule(), address(site, plan))
                        + describeSpace(store, plan);
        return new Promote(site, plan, call, sites, chosen, description);
    }

    private static String describeSpace(PointStore store, ReplicaPlan plan) throws IOException {
        return "\nThe store has %d MiB free for its changes."
                        .formatted(store.space().freeBytes() >> 20)
                + (store.fill() == PointRetention.Space.AMPLE
                        ? ""
                        : " That is little: enlarge it with safekit replica add %s --size GiB -m %s"
                                .formatted(plan.node(), plan.module()));
    }

    @Override
    public boolean isUrgent() {
        return sites.promotionKind() != ReplicaMove.Kind.PLANNED;
    }

    @Override
    public MoveRun begin() throws IOException, CommandFailed {
        site.keeper().preemptDrill(plan.module());
        site.keeper().reconcile(plan);
        return site.run(
                Move.promote(sites, plan, chosen.time(), System.currentTimeMillis()),
                plan,
                chosen,
                call);
    }

    @Override
    public void reportSuccess() throws IOException, CommandFailed {
        call.step(
                "The application runs on %s. Direct its clients to %s.\nTo return to the pair later: safekit replica failback -m %s"
                        .formatted(plan.node(), address(site, plan), plan.module()));
    }

    @Override
    public void reportFailure() throws IOException {
        if (site.replicas().gate(plan.module()).admitsReplica()) {
            call.warn(
                    "Only %1$s may run %2$s now. Fix the error below and repeat the command, or move it back with safekit replica failback -m %2$s"
                            .formatted(plan.node(), plan.module()));
        }
    }

    /** Returns the plan that the administrator must confirm, or refuses. */
    private static String describe(
            Nodes nodes, ReplicaMove move, RecoveryPoint point, boolean namesPoint, Call call)
            throws IOException, CommandFailed {
        CommandFailed.require(
                move.promotion() == null || !call.has(ReplicaOperations.AT),
                "the replica is promoted already, so --at would discard data");
        return switch (move.promotionKind()) {
            case PLANNED -> planMove(nodes, move.primaries(), call);
            case UNPLANNED -> planLoss(point, move.pair(), namesPoint, call);
            case RESUME -> "The replica is promoted already, and keeps its data.";
            case UNDO_FAILBACK -> planUndo(move, call);
            case FAILED_BACK -> throw hasReturned(move, call);
            case SECONDARY_RUNS ->
                    throw new CommandFailed(
                                    Code.CONFLICT,
                                    call.module()
                                            + " has a secondary, so it is still running or about to fail over")
                            .advise(
                                    "wait for that or, to promote anyway, first run %s on the secondary",
                                    "safekit stop -m " + call.module());
        };
    }

    private static String planMove(Nodes nodes, List<String> primaries, Call call)
            throws IOException, CommandFailed {
        String module = call.module();
        CommandFailed.require(
                !call.has(ReplicaOperations.AT),
                "%s is running, so --at would discard data: use safekit replica restore, which keeps it"
                        .formatted(module));
        ReplicaState state =
                nodes.ask(
                        primaries.getFirst(),
                        ReplicaOperations.STATE.forModule(module),
                        Nodes.QUERY_TIMEOUT);
        if (primaries.size() > 1 || !state.state().equals("streaming")) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "%s runs on %s, and the replica is not up to date"
                                    .formatted(module, String.join(" and ", primaries)))
                    .because(state.sentence())
                    .advise(
                            "wait for it or, to accept the loss, first run %s",
                            "safekit module stop -m " + module);
        }
        return ReplicaOperations.LOSSLESS_PLAN
                + "\n%s is stopped on both its nodes, and %s sends its last changes."
                        .formatted(module, primaries.getFirst());
    }

    private static String planLoss(
            RecoveryPoint point, Map<String, Condition> reachable, boolean namesPoint, Call call)
            throws CommandFailed {
        String module = call.module();
        if (call.has(ReplicaOperations.PLANNED)) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "no reachable node runs %s, so a promotion could lose data"
                                    .formatted(module))
                    .advise("%s shows how much", "safekit replica promote --dry-run -m " + module);
        }
        String age =
                ReplicaState.age(
                        Math.max(0, System.currentTimeMillis() - point.epochMillis()) / 1000);
        return "The data is that of %s, which is %s old. Later changes will be missing."
                        .formatted(point.time(), age)
                + (namesPoint ? "\n" + RestorePlan.naming("recovery point", point.time()) : "")
                + (reachable.size() >= 2
                        ? ""
                        : "\n%s node of %s is reachable. %s"
                                .formatted(
                                        reachable.isEmpty() ? "Neither" : "Only one",
                                        module,
                                        TWO_SITES))
                + (reachable.isEmpty()
                        ? ""
                        : "\n%s is not running on %s. If you can start it there first, its newer data is kept."
                                .formatted(module, String.join(" or ", reachable.keySet())));
    }

    private static String planUndo(ReplicaMove move, Call call) throws CommandFailed {
        if (call.has(ReplicaOperations.PLANNED)) {
            throw hasReturned(move, call);
        }
        String owner = Objects.requireNonNull(move.promotion()).owner();
        return "This undoes the failback to %1$s. Any changes that %1$s has made since will be missing."
                        .formatted(owner)
                + (move.pair().containsKey(owner)
                        ? ""
                        : "\nThat node is unreachable. " + TWO_SITES);
    }

    private static CommandFailed hasReturned(ReplicaMove move, Call call) {
        String owner = Objects.requireNonNull(move.promotion()).owner();
        return new CommandFailed(Code.CONFLICT, "the application has returned to " + owner)
                .advise(
                        "complete that with %s or, if the application does not start there, first run %s",
                        "safekit replica failback -m " + call.module(),
                        "safekit -H %s stop -m %s".formatted(owner, call.module()));
    }

    private static String address(Site site, ReplicaPlan plan) throws IOException, CommandFailed {
        return plan.addresses().isEmpty()
                ? site.nodes().address(plan.node())
                : String.join(", ", plan.addresses());
    }
}
