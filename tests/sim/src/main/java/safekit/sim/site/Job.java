package safekit.sim.site;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.status.Condition;
import safekit.core.ha.generation.Standing;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.site.Move;
import safekit.core.ha.site.MoveRule;
import safekit.core.ha.site.Step;
import safekit.core.ha.site.Step.Action;
import safekit.core.replication.replica.Promotion;

/** A command that follows a {@link Move} on one server, one step at a time. */
final class Job {
    private final Sites sites;
    private final Replica replica;
    private final Server.Entry<Promotion> recordAtStart;
    final Server host;
    Move move;

    /** The hand-over that this job waits for. */
    @Nullable Job child;

    /** Whether the application served its clients after the step that the success rests on. */
    boolean wasServing;

    /** The owner, if a rejoining node has found that it has stepped down. */
    @Nullable PairNode steppedDown;

    Job(Sites sites, Server host, Move move) {
        this.sites = sites;
        this.host = host;
        this.move = move;
        replica = sites.replica;
        recordAtStart = host.promotion;
    }

    /**
     * @param launch takes the job of another node
     */
    void advance(Consumer<Job> launch) {
        Step step = move.next();
        PairNode node = step.node().isEmpty() ? null : sites.node(step.node());
        boolean isLocal =
                Set.of(Action.RECORD_SOLE_COPY, Action.AWAIT_REJOIN, Action.LOOK)
                        .contains(step.action());
        boolean succeeded;
        if (step.action() == Action.LOOK) {
            steppedDown =
                    node != null && sites.reach(host, node) && hasSteppedDown(node) ? node : null;
            move = move.step(new Move.Event.Seen(sites.seenFrom(host), host.name));
            return;
        } else if (node == null) {
            succeeded = onHost(step);
        } else if (!isLocal && !sites.reach(host, node)) {
            succeeded = false;
        } else if (step.action() == Action.PLANNED_MOVE) {
            if (child == null) {
                child =
                        new Job(
                                sites,
                                node,
                                Move.plannedMove(
                                        sites.seenFrom(node), node.name, Sites.PLAN, sites.now));
                launch.accept(child);
            }
            if (!child.move.isOver()) {
                return;
            }
            succeeded = !child.move.hasFailed();
        } else {
            succeeded = onNode(step, node);
        }
        if (Set.of(Action.START_SITE, Action.PRIMFORCE, Action.EXCHANGE, Action.AWAIT_APPLICATION)
                .contains(step.action())) {
            wasServing = sites.referee.isServing(node == null ? replica : node);
        }
        move = move.step(succeeded ? new Move.Event.Done() : new Move.Event.Failed());
    }

    private static boolean hasSteppedDown(PairNode node) {
        return node.hasFailbackData
                && node.standing == Standing.STALE
                && node.isConsistent
                && node.end != Condition.End.ORDERED;
    }

    void crash() {
        move = new Move(List.of(), List.of(), true);
    }

    private boolean onHost(Step step) {
        switch (step.action()) {
            case TEST_START -> {
                return !sites.broken.contains(replica)
                        || sites.draw.flip(); // It may lack a sandbox.
            }
            case CONFIGURE_SITE -> replica.isConfigured = true;
            case STOP_RECEIVING -> replica.isReceiving = false;
            case PROMOTE_DATA -> {
                Promotion promotion = replica.promotion.value();
                if (promotion != null && replica.promoted == null) {
                    replica.promoted = replica.dataOf(promotion.point());
                }
                return promotion != null;
            }
            case START_SITE, SERVE_SITE -> {
                return sites.startSite(step.action() == Action.START_SITE);
            }
            case AWAIT_APPLICATION -> {
                return replica.applicationRuns;
            }
            case END_FEED -> replica.feeding = null;
            case STOP_FLUSHED -> {
                replica.isFlushed = replica.feeding != null && send(replica.feeding);
                replica.stop();
                return replica.isFlushed;
            }
            case RECORD -> record(step.promotion());
            case RECORD_FLUSHED -> {
                if (replica.isFlushed) {
                    replica.recordPromotion(step.promotion(), sites.now);
                    sites.referee.returned(
                            sites.node(Objects.requireNonNull(step.promotion()).receiver()));
                }
                return replica.isFlushed;
            }
            case RECORD_SOLE_COPY -> host.recordSoleCopy(null, sites.now);
            case ANNOUNCE -> sites.exchangeWithAll(host);
            case DEMOTE -> sites.keepReplica();
            case PREPARED, HANDED_OVER -> {}
            default -> throw new IllegalArgumentException(step + " needs a node");
        }
        return true;
    }

    private void record(@Nullable Promotion promotion) {
        replica.recordPromotion(promotion, sites.now);
        if (promotion != null && promotion.receiver().isEmpty()) {
            sites.referee.promoted(
                    promotion,
                    replica.promoted != null ? replica.promoted : replica.dataOf(promotion.point()),
                    replica);
        }
    }

    private boolean send(PairNode node) {
        if (!replica.serves || node.receiving == null || !sites.reach(replica, node)) {
            return false;
        }
        node.receiving.data = Objects.requireNonNull(replica.promoted);
        return true;
    }

    private boolean onNode(Step step, PairNode node) {
        switch (step.action()) {
            case EXCHANGE -> sites.exchangeWithAll(host);
            case RECEIVE -> {
                return receive(node);
            }
            case CATCH_UP -> {
                replica.feeding = node;
                return send(node);
            }
            case VERIFY_SOLE -> {
                return node.condition().copy() == Condition.Copy.GOOD;
            }
            case VERIFY_RECEIVED -> {
                return node.visible.equals(node.received);
            }
            case STOP_FLUSHED -> {
                node.isFlushed =
                        node.serves() && node.promotion.value() == null && sites.feed(node);
                node.flushedPoint =
                        sites.removed.contains(MoveRule.PLANNED_MOVE_NAMES_ITS_POINT)
                                ? ""
                                : replica.newest().time();
                stop(node);
                return node.isFlushed;
            }
            case RECORD_FLUSHED -> {
                return announcePromotion(
                        Objects.requireNonNull(step.promotion()).at(node.flushedPoint), node);
            }
            case RECORD_SOLE_COPY -> host.recordSoleCopy(node.name, sites.now);
            case STOP -> stop(node);
            case START -> {
                node.isExcused = true;
                return node.runs() || sites.pair.start(node, Command.start);
            }
            case PRIM, PRIMFORCE, RESYNC -> {
                node.isExcused = true;
                return sites.pair.start(
                        node,
                        step.action() == Action.RESYNC
                                ? Command.second
                                : step.action() == Action.PRIM ? Command.prim : Command.primforce);
            }
            case INVALIDATE -> {
                node.isConsistent &= node.runs();
                return !node.runs();
            }
            case AWAIT_ALONE -> {
                return node.state == ModuleState.ALONE;
            }
            case AWAIT_APPLICATION -> {
                return node.applicationRuns;
            }
            case AWAIT_REJOIN -> {}
            default -> throw new IllegalArgumentException(step + " takes no node");
        }
        return true;
    }

    private void stop(PairNode node) {
        node.startsAtBoot = false;
        sites.pair.stop(node, Condition.End.ORDERED);
    }

    private boolean announcePromotion(Promotion promotion, PairNode node) {
        boolean isDated = !sites.removed.contains(MoveRule.PLANNED_MOVE_IS_DATED);
        if (!node.isFlushed
                || (isDated
                        && (recordAtStart.value() != null
                                || !node.promotion.equals(recordAtStart)))) {
            return false;
        }
        node.recordPromotion(promotion, isDated ? promotion.epochMillis() : sites.now);
        sites.referee.promoted(promotion, node.anchored.data, node);
        return true;
    }

    private boolean receive(PairNode node) {
        Promotion promotion = node.promotion.value();
        if (promotion == null || promotion.returned() || !promotion.receiver().equals(node.name)) {
            return false;
        }
        if (node.isRejoining && !sites.removed.contains(MoveRule.REJOIN_EXCLUDES_FAILBACK)) {
            return false;
        }
        stop(node);
        node.family = sites.seenFrom(node).peerMayHaveDiverged() ? 0 : node.family;
        node.isConsistent = false;
        node.receiving = node.visible;
        node.received = node.visible;
        return true;
    }
}
