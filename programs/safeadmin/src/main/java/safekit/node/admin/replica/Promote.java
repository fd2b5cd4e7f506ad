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
import safekit.core.diagnostics.status.ReplicaMove;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.replica.store.PointStore;
import safekit.node.admin.replica.store.StoreVolume;
import safekit.node.admin.restore.Restore;

/** {@code replica promote}, on the replica. Repeating it completes one that was interrupted. */
record Promote(Nodes nodes, Replicas replicas, SiteKeeper keeper, Restore restores) {
    private static final String TWO_SITES =
            "If only the link has failed, it keeps running there until the link is back: make sure that no client uses it.";

    void run(ReplicaPlan plan, Call call) throws IOException, CommandFailed {
        String module = plan.module();
        Map<String, Condition> pair = nodes.conditions(module);
        if (!pair.isEmpty()) {
            var _ = replicas.entries().exchangeWithAll(); // A failing node must not prevent this.
        }
        var move = new ReplicaMove(pair, replicas.promotion(module));
        ReplicaMove.Kind kind = move.promotionKind();
        PointStore store = StoreVolume.of(plan).open();
        RecoveryPoint chosen = PointChoice.in(store, call);
        if (!Consent.isGiven(
                call,
                describe(move, chosen, call),
                "The application runs on %s as the module %s. Clients must use %s."
                        .formatted(plan.node(), plan.siteModule(), address(plan)))) {
            return;
        }
        keeper.preemptDrill(module);
        keeper.reconcile(plan);
        var site = new SiteModule(nodes, plan);
        if (!site.isConfigured()) {
            prepare(site, store, chosen, call);
        }
        if (kind == ReplicaMove.Kind.PLANNED) {
            String primary = move.primaries().getFirst();
            call.step("Stopping %s on the pair".formatted(module));
            nodes.run(primary, ReplicaOperations.HAND_OVER.forModule(module));
            replicas.exchange(primary);
        }
        keeper.stopReceiving(module);
        if (kind == ReplicaMove.Kind.UNPLANNED || kind == ReplicaMove.Kind.UNDO_FAILBACK) {
            replicas.setPromotion(
                    module,
                    new Promotion(
                            plan,
                            System.currentTimeMillis(),
                            point(store, chosen.time()).time(),
                            false,
                            "",
                            false));
        }
        if (Files.notExists(store.promoted())) {
            store.promote(point(store, Objects.requireNonNull(replicas.promotion(module)).point()));
        }
        keeper.updateStartBlock(plan);
        call.step("Starting %s on %s".formatted(site.name(), plan.node()));
        site.start();
        call.step(
                "The application runs on %s. Direct its clients to %s.\nTo return to the pair later: safekit replica failback -m %s"
                        .formatted(plan.node(), address(plan), module));
    }

    /**
     * @param time empty for the newest
     */
    private static RecoveryPoint point(PointStore store, String time)
            throws IOException, CommandFailed {
        return store.points().stream()
                .filter(each -> time.isEmpty() || each.time().equals(time))
                .findFirst()
                .orElseThrow(
                        () ->
                                new CommandFailed(
                                        Code.NOT_FOUND,
                                        "the recovery point of %s no longer exists"
                                                .formatted(time)));
    }

    /** Whatever can fail here does so before the pair is stopped. */
    private void prepare(SiteModule site, PointStore store, RecoveryPoint point, Call call)
            throws IOException, CommandFailed {
        try (PointStore.Pin pin = store.pin(point)) {
            site.install(pin.tree(), call);
        }
        try {
            site.configure(call);
        } catch (CommandFailed failed) {
            throw new CommandFailed(
                            Code.FAILED,
                            "%s cannot be configured, so nothing was promoted"
                                    .formatted(site.name()))
                    .because(failed.sentence())
                    .advise(
                            "\nFix the cause, or edit the files in "
                                    + site.home().current().toString().replace("%", "%%")
                                    + ", and run %s again",
                            "safekit replica promote -m " + call.module());
        }
        restores.requireUnused(site.name());
    }

    /** Returns the plan that the administrator must confirm, or refuses. */
    private String describe(ReplicaMove move, RecoveryPoint point, Call call)
            throws IOException, CommandFailed {
        CommandFailed.require(
                move.promotion() == null || !call.has(ReplicaOperations.AT),
                "the replica is promoted already, so --at would discard data");
        return switch (move.promotionKind()) {
            case PLANNED -> planMove(move.primaries(), call);
            case UNPLANNED -> planLoss(point, move.pair(), call);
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

    private String planMove(List<String> primaries, Call call) throws IOException, CommandFailed {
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

    private static String planLoss(RecoveryPoint point, Map<String, Condition> reachable, Call call)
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
        return "The data is that of %s, which is %s old. Later changes will be missing.\n"
                        .formatted(point.time(), age)
                + RestorePlan.naming("recovery point", point.time())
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
                .advise("complete that with %s", "safekit replica failback -m " + call.module());
    }

    private String address(ReplicaPlan plan) throws IOException, CommandFailed {
        return plan.addresses().isEmpty()
                ? nodes.address(plan.node())
                : String.join(", ", plan.addresses());
    }
}
