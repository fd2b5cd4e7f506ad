package safekit.node.admin.replica;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.Progress;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.ReplicaMove;
import safekit.core.replication.replica.FeedStatus;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.node.admin.platform.operation.Call;
import safekit.node.setup.ActiveConfig;

/**
 * {@code replica failback}, on the replica. The site module feeds a node of the pair just as the
 * pair has fed the replica. Repeating the command completes one that was interrupted.
 */
record Failback(Nodes nodes, Replicas replicas, SiteKeeper keeper) {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(30);

    void run(ReplicaPlan plan, Call call) throws IOException, CommandFailed {
        String module = plan.module();
        Map<String, Condition> pair = nodes.conditions(module);
        if (!pair.isEmpty()) {
            replicas.exchange(pair.keySet().iterator().next());
        }
        Promotion promotion = replicas.promotion(module);
        if (promotion == null) {
            throw new CommandFailed(
                    Code.CONFLICT,
                    "the replica of %s is not promoted, so there is nothing to bring back"
                            .formatted(module));
        }
        var move = new ReplicaMove(pair, promotion);
        String node = receiver(move, call);
        if (!Consent.isGiven(call, describe(promotion, node))) {
            return;
        }
        if (!promotion.returned()) {
            transfer(promotion.returningTo(node), call);
        }
        replicas.exchange(node);
        call.step("Starting %s on %s".formatted(module, node));
        if (!promotion.returned() || !move.primaries().contains(node)) {
            nodes.stop(node, module);
            nodes.run(node, ControlOperations.PRIMFORCE.forModule(module));
        }
        nodes.run(node, ControlOperations.WAITSTART.forModule(module));
        call.step(
                "%s runs on %s again. Direct its clients back to that site."
                        .formatted(module, node));
        if (!promotion.lossless()) {
            call.step(
                    "If %s had changes after %s, they are in a quarantine: safekit -H %s quarantine list -m %s"
                            .formatted(node, promotion.point(), node, module));
        }
        pair.remove(node);
        replicas.setSoleCopy(module, pair.isEmpty() ? node : null);
        finish(plan, pair.keySet(), call);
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
                            "start the servers of the pair, or set up new ones as \"The day of the disaster\" in the manual describes");
        }
        return node;
    }

    private static String describe(Promotion promotion, String node) {
        if (promotion.returned()) {
            return "%s has all the data already. This starts the application there."
                    .formatted(node);
        }
        return "This replaces the data on %s with that of %s, while the application keeps running.\n"
                        .formatted(node, promotion.plan().node())
                + (promotion.lossless()
                        ? ""
                        : "What is overwritten there, including changes that never reached the replica, goes into a quarantine.\n")
                + "Then the application is stopped, and started on %s. The other node resyncs, and %s is the replica again."
                        .formatted(node, promotion.plan().node());
    }

    /** After a failure, the application runs here as before. */
    private void transfer(Promotion promotion, Call call) throws IOException, CommandFailed {
        ReplicaPlan plan = promotion.plan();
        String node = promotion.receiver();
        var site = new SiteModule(nodes, plan);
        if (!site.isConfigured() || !nodes.context().states().of(site.name()).state().serves()) {
            throw new CommandFailed(
                            Code.CONFLICT, site.name() + " must be running to send its data")
                    .advise("start it with %s", "safekit replica promote -m " + plan.module());
        }
        var feed = new Feed(nodes, site.home());
        feed.end();
        replicas.setPromotion(plan.module(), promotion);
        replicas.exchange(node);
        nodes.run(
                node,
                ReplicaOperations.RECEIVE
                        .forModule(plan.module())
                        .with(
                                ReplicaOperations.OWNERS,
                                SetupHandlers.owners(ActiveConfig.read(site.home()))));
        try {
            call.step("Copying the data to " + node);
            feed.sendTo(node, nodes.port(node, plan.module()), plan);
            awaitCaughtUp(feed, node, call);
            call.step("Stopping %s on %s".formatted(site.name(), plan.node()));
            feed.stopFlushed();
            nodes.context()
                    .supervisor()
                    .whileStopped(
                            site.name(),
                            () -> {
                                CommandFailed.require(
                                        Files.exists(site.home().flushed()),
                                        site.name() + " was started again meanwhile");
                                replicas.setPromotion(plan.module(), promotion.asReturned());
                                keeper.updateStartBlock(plan);
                            });
        } catch (IOException | CommandFailed failed) {
            feed.end();
            site.start();
            call.warn(
                    "The application stays on %s. Repeat the command when the cause is fixed."
                            .formatted(plan.node()));
            throw failed;
        }
    }

    private static void awaitCaughtUp(Feed feed, String node, Call call)
            throws IOException, CommandFailed {
        Deadline reconnected = Deadline.after(RECONNECT_TIMEOUT);
        for (FeedStatus status = feed.status();
                status.phase() != FeedStatus.Phase.STREAMING || status.congestion() != null;
                status = feed.status()) {
            if (call.isCancelled()) {
                throw new CommandFailed(Code.CANCELLED, "the job was cancelled");
            }
            if (status.phase() != FeedStatus.Phase.CONNECTING
                    && status.phase() != FeedStatus.Phase.IDLE) {
                reconnected = Deadline.after(RECONNECT_TIMEOUT);
            } else if (reconnected.hasPassed()) {
                throw new CommandFailed(Code.FAILED, node + " does not receive the data")
                        .because(status.error());
            }
            call.progress(
                    new Progress("Copying", status.percent(), status.percent() < 0 ? 0 : 100, -1));
            Poll.pause(POLL);
        }
    }

    private void finish(ReplicaPlan plan, Set<String> secondaries, Call call)
            throws IOException, CommandFailed {
        String module = plan.module();
        String resync = "safekit second fullsync -m " + module;
        for (String node : secondaries) {
            nodes.stop(node, module); // This cancels a start that has waited since the boot.
        }
        replicas.setPromotion(module, null);
        replicas.entries().distribute(call);
        for (String node : secondaries) {
            try {
                nodes.run(
                        node,
                        ControlOperations.SECOND
                                .forModule(module)
                                .with(ControlOperations.FULLSYNC, true));
                call.step(node + " is resyncing");
            } catch (CommandFailed failed) {
                call.warnWithLabel(
                        "%s. When that is fixed, run there: %s"
                                .formatted(failed.sentence(), resync));
            }
        }
        if (secondaries.isEmpty()) {
            call.warnWithLabel(
                    "the other node of the pair is not reachable. It resyncs when it is back");
        }
        keeper.reconcile(plan);
    }
}
