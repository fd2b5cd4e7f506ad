package safekit.node.admin.replica;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.DrillOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.drill.DrillReply;
import safekit.api.replica.ReplicaStore;
import safekit.core.ha.drill.IsolatedDrillRecord;
import safekit.core.replication.replica.DrillResult;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.replica.store.PointStore;
import safekit.node.admin.replica.store.StoreVolume;

/**
 * Prepares the site module and its data for a move.
 *
 * @param chosen the recovery point whose configuration is used, unless the replica is promoted
 */
record SiteSetup(Site site, ReplicaPlan plan, RecoveryPoint chosen) {
    private SiteModule module() {
        return new SiteModule(site.nodes(), plan);
    }

    /** Whatever can fail here does so before the pair is stopped. */
    void configure(Call call) throws IOException, CommandFailed {
        SiteModule module = module();
        if (module.isConfigured()) {
            return;
        }
        PointStore store = StoreVolume.of(plan).open();
        try (PointStore.Pin pin = store.pin(chosen)) {
            module.install(pin.tree(), site.files(), call);
        }
        try {
            module.configure(call);
        } catch (CommandFailed failed) {
            throw new CommandFailed(
                            Code.FAILED,
                            "%s cannot be configured, so nothing was moved"
                                    .formatted(module.name()))
                    .because(failed.sentence())
                    .advise(
                            "\nFix the cause, or edit the files in "
                                    + module.home().current().toString().replace("%", "%%")
                                    + ", and run %s again",
                            "safekit replica promote -m " + plan.module());
        }
        site.restores().requireUnused(module.name());
    }

    /** A replica that cannot run a sandbox is promoted untested. */
    void testStart(Call call) throws IOException, CommandFailed {
        if (call.has(ReplicaOperations.SKIP_DRILL)) {
            return;
        }
        configure(call);
        call.step("Testing the start of %s in a sandbox".formatted(plan.module()));
        DrillReply reply;
        try (PointStore.Pin pin = StoreVolume.of(plan).open().pin(chosen)) {
            reply =
                    new PointDrill(site)
                            .run(
                                    plan,
                                    pin,
                                    DrillOperations.COPY
                                            .forModule(plan.siteModule())
                                            .with(
                                                    ReplicaOperations.TIMEOUT,
                                                    ReplicaOperations.DRILL_SECONDS),
                                    call);
        }
        IsolatedDrillRecord result = reply.sandbox();
        String failure = PointDrill.failure(reply);
        if (result != null && result.drill().foundFault()) {
            site.replicas()
                    .setDrill(plan.module(), new DrillResult(System.currentTimeMillis(), failure));
            throw new CommandFailed(
                            Code.FAILED,
                            "%s does not start on %s, so it stays on the pair"
                                    .formatted(plan.module(), plan.node()))
                    .because(failure)
                    .advise(
                            "\nIts output is in %s on that node. If it only lacks the network there, add --skip-drill",
                            "journalctl -e -u safeadmin");
        }
        if (!failure.isEmpty()) {
            call.warnWithLabel("the start was not tested: " + failure);
        }
    }

    void promoteData(Call call) throws IOException, CommandFailed {
        PointStore store = StoreVolume.of(plan).open();
        Promotion promotion = site.replicas().promotion(plan.module());
        if (promotion == null) {
            throw new CommandFailed(Code.CONFLICT, "the promotion was ended meanwhile");
        }
        if (Files.notExists(store.promoted())) {
            RecoveryPoint point =
                    promotedPoint(store, promotion)
                            .orElseThrow(() ->
                                    new CommandFailed(
                                            Code.NOT_FOUND,
                                            "the recovery point of %s no longer exists"
                                                    .formatted(promotion.point())));
            if (!promotion.lossless()) {
                // The pair's unsent changes belong on top of the newest point, which --at leaves
                // out.
                RecoveryPoint newest = store.points().getFirst();
                RecoveryPoint kept = store.keep(newest);
                point = point.equals(newest) ? kept : point;
            }
            store.promote(point);
            site.replicas().mark(plan.module(), "promotion");
            if (!promotion.lossless()) {
                site.replicas().mark(plan.module(), ReplicaStore.Mark.TAKEOVER);
            }
        }
        site.keeper().updateStartBlock(plan);
        if (!site.nodes().context().runs(plan.siteModule())) {
            module().installFiles(store.promoted(), site.files(), call);
        }
    }

    static Optional<RecoveryPoint> promotedPoint(PointStore store, Promotion promotion)
            throws IOException {
        return store.points().stream()
                .filter(each ->
                        promotion.point().isEmpty() || each.time().equals(promotion.point()))
                .findFirst();
    }
}
