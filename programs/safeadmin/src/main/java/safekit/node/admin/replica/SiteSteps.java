package safekit.node.admin.replica;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.Progress;
import safekit.api.catalog.ReplicaOperations;
import safekit.core.base.ModuleState;
import safekit.core.ha.site.Move;
import safekit.core.ha.site.Step;
import safekit.core.replication.replica.FeedStatus;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.node.admin.control.ServingCheck;
import safekit.node.admin.platform.operation.Call;
import safekit.node.setup.ActiveConfig;

/** The steps of a promotion or failback, on the replica. The caller has its lock. */
record SiteSteps(Nodes nodes, Replicas replicas, SiteKeeper keeper, SiteSetup setup, Call call)
        implements MoveRun.Steps {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(30);

    @Override
    public Move.Event run(Step step) throws IOException, CommandFailed {
        ReplicaPlan plan = setup.plan();
        String module = plan.module();
        String node = step.node();
        var site = new SiteModule(nodes, plan);
        var feed = new Feed(nodes, site.home());
        var common = new NodeSteps(nodes, replicas, module, call);
        switch (step.action()) {
            case TEST_START -> setup.testStart(call);
            case CONFIGURE_SITE -> setup.configure(call);
            case STOP_RECEIVING -> keeper.stopReceiving(module);
            case PROMOTE_DATA -> setup.promoteData(call);
            case START_SITE -> {
                call.step("Starting %s on %s".formatted(site.name(), plan.node()));
                site.start();
            }
            case SERVE_SITE -> site.serve();
            case DEMOTE -> keeper.reconcile(plan);
            case PLANNED_MOVE -> {
                call.step("Stopping %s on the pair".formatted(module));
                nodes.run(node, ReplicaOperations.PLANNED_MOVE.forModule(module));
            }
            case RECEIVE ->
                    nodes.run(
                            node,
                            ReplicaOperations.RECEIVE
                                    .forModule(module)
                                    .with(
                                            ReplicaOperations.DISCARD_EXCESS,
                                            call.has(ReplicaOperations.DISCARD_EXCESS))
                                    .with(
                                            ReplicaOperations.OWNERS,
                                            SetupHandlers.owners(ActiveConfig.read(site.home()))));
            case CATCH_UP -> {
                call.step("Copying the data of %s to %s".formatted(module, node));
                feed.sendTo(node, nodes.port(node, module), plan);
                awaitCaughtUp(feed, node);
            }
            case END_FEED -> feed.end();
            case STOP_FLUSHED -> {
                // Other modules may have been copied since its own catch-up.
                awaitCaughtUp(feed, "the pair");
                call.step("Stopping %s on %s".formatted(site.name(), plan.node()));
                feed.stopFlushed();
            }
            case VERIFY_RECEIVED -> nodes.run(node, ReplicaOperations.RECEIVED.forModule(module));
            case RECORD_FLUSHED ->
                    feed.whileFlushed(_ -> {
                        replicas.setPromotion(module, step.promotion());
                        keeper.updateStartBlock(plan);
                    });
            case EXCHANGE -> {
                // While the application is stopped, clients must not wait for a node that is off.
                boolean runs = nodes.context().runs(site.name());
                replicas.exchange(node, each -> runs || nodes.isOnline(each));
            }
            case ANNOUNCE -> announce(module);
            case AWAIT_APPLICATION -> {
                if (!node.isEmpty()) {
                    return common.run(step);
                }
                new ServingCheck(nodes.context(), site.name()).await(call);
            }
            case AWAIT_REJOIN -> awaitRejoin(module, node);
            case PREPARED, HANDED_OVER -> {}
            default -> {
                return common.run(step);
            }
        }
        return new Move.Event.Done();
    }

    /** Nodes that are off take long to fail, and get the records when they return. */
    private void announce(String module) throws IOException, CommandFailed {
        for (String node : nodes.context().cluster().required().config().nodes()) {
            if (!node.equals(nodes.own()) && nodes.isOnline(node)) {
                boolean _ = replicas.entries().exchangeWith(node);
            }
        }
        try {
            new BucketNotice(nodes, replicas, module).publish();
        } catch (IOException e) {
            call.warnWithLabel(
                    "the pair cannot learn of this through its bucket: " + e.getMessage());
        }
    }

    private void awaitCaughtUp(Feed feed, String node) throws IOException, CommandFailed {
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

    private void awaitRejoin(String module, String node) throws CommandFailed {
        if (Poll.until(
                RECONNECT_TIMEOUT,
                POLL,
                () ->
                        Optional.ofNullable(nodes.conditions(module).get(node))
                                .filter(each -> !each.is(ModuleState.STOP))
                                .isPresent())) {
            call.step(node + " is resyncing");
        } else {
            call.warnWithLabel(
                    "%s has not begun to resync. safekit status -m %s shows why"
                            .formatted(node, module));
        }
    }
}
