package safekit.core.ha.site;

import static safekit.core.ha.site.Step.here;
import static safekit.core.ha.site.Step.on;
import static safekit.core.ha.site.Step.recording;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import safekit.core.base.ModuleState;
import safekit.core.ha.site.Step.Action;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.ReplicaPlan;

/**
 * A promotion, a failback, or a node's part in them, as a pure step function. The caller carries
 * out {@link #next} and passes the outcome to {@link #step}, until the move {@link #isOver}.
 *
 * <p>Only the owner of the application records a new owner, once it has stopped and the other site
 * has everything. The exception is an unplanned promotion, to which an administrator consents.
 *
 * @param steps what remains to be done
 * @param undo what restarts the application where it was, if a step fails now
 */
public record Move(List<Step> steps, List<Step> undo, boolean hasFailed) {
    public Move {
        steps = List.copyOf(steps);
        undo = List.copyOf(undo);
    }

    /** The outcome of a step. */
    public sealed interface Event {
        /** It has succeeded. */
        record Done() implements Event {}

        /** It has failed, or its outcome is unknown. */
        record Failed() implements Event {}

        /** What the node {@code self} sees now. */
        record Seen(ReplicaMove sites, String self) implements Event {}
    }

    public boolean isOver() {
        return steps.isEmpty();
    }

    public Step next() {
        return steps.getFirst();
    }

    public Move step(Event event) {
        List<Step> rest = steps.subList(1, steps.size());
        return switch (event) {
            case Event.Done _ ->
                    new Move(
                            rest,
                            next().action() == Action.HANDED_OVER ? List.of() : undo,
                            hasFailed);
            // One failed step of the undo must not prevent the others.
            case Event.Failed _ -> new Move(hasFailed ? rest : undo, List.of(), true);
            case Event.Seen(ReplicaMove sites, String self) ->
                    new Move(returnToPair(sites, self, next().node()), undo, false);
        };
    }

    /**
     * On the replica. The administrator has agreed to {@link ReplicaMove#promotionKind}.
     *
     * @param point the time of the recovery point for an unplanned promotion
     */
    public static Move promote(ReplicaMove sites, ReplicaPlan plan, String point, long nowMillis) {
        var steps = new ArrayList<Step>();
        switch (sites.promotionKind()) {
            case PLANNED -> {
                String primary = sites.primaries().getFirst();
                steps.addAll(
                        List.of(
                                here(Action.TEST_START),
                                here(Action.CONFIGURE_SITE),
                                here(Action.PREPARED)));
                steps.addAll(
                        List.of(
                                on(primary, Action.PLANNED_MOVE),
                                on(primary, Action.EXCHANGE),
                                here(Action.STOP_RECEIVING)));
            }
            case UNPLANNED, UNDO_FAILBACK -> {
                steps.addAll(
                        List.of(
                                here(Action.CONFIGURE_SITE),
                                here(Action.PREPARED),
                                here(Action.STOP_RECEIVING)));
                steps.add(
                        recording(
                                Action.RECORD,
                                new Promotion(plan, nowMillis, point, false, "", false)));
            }
            case RESUME ->
                    steps.addAll(
                            List.of(
                                    here(Action.CONFIGURE_SITE),
                                    here(Action.PREPARED),
                                    here(Action.STOP_RECEIVING)));
            case SECONDARY_RUNS, FAILED_BACK ->
                    throw new IllegalArgumentException("this promotion is refused");
        }
        steps.addAll(
                List.of(
                        here(Action.PROMOTE_DATA),
                        here(Action.ANNOUNCE),
                        here(Action.HANDED_OVER),
                        here(Action.START_SITE)));
        awaitApplication(sites, "", steps);
        return new Move(steps, List.of(), false);
    }

    /** On the primary, for a planned promotion. */
    public static Move plannedMove(
            ReplicaMove sites, String self, ReplicaPlan plan, long nowMillis) {
        var steps = new ArrayList<Step>();
        var undo = new ArrayList<>(List.of(on(self, Action.START)));
        sites.pair()
                .forEach((node, condition) -> {
                    if (!node.equals(self) && !condition.is(ModuleState.STOP)) {
                        steps.add(on(node, Action.STOP));
                        undo.add(on(node, Action.START));
                    }
                });
        steps.addAll(List.of(on(self, Action.AWAIT_ALONE), on(self, Action.STOP_FLUSHED)));
        if (sites.obeys(MoveRule.PLANNED_MOVE_WITHOUT_SECONDARY)) {
            steps.add(on(self, Action.VERIFY_SOLE));
        }
        steps.add(
                new Step(
                        Action.RECORD_FLUSHED,
                        self,
                        new Promotion(plan, nowMillis, "", true, "", false)));
        return new Move(steps, undo, false);
    }

    /** On the replica, which is promoted. */
    public static Move failback(ReplicaMove sites, String node) {
        Promotion promotion = Objects.requireNonNull(sites.promotion());
        var steps = new ArrayList<Step>();
        if (promotion.returned()) {
            steps.add(here(Action.PREPARED));
        } else {
            transfer(sites, promotion.returningTo(node), steps);
        }
        steps.addAll(List.of(here(Action.HANDED_OVER), on(node, Action.EXCHANGE)));
        if (!promotion.returned() || !sites.primaries().contains(node)) {
            steps.addAll(List.of(on(node, Action.STOP), on(node, Action.PRIMFORCE)));
        }
        awaitApplication(sites, node, steps);
        List<String> peers = sites.others(node);
        if (peers.isEmpty() || sites.obeys(MoveRule.FAILBACK_NAMES_ITS_RECEIVER)) {
            steps.add(on(node, Action.RECORD_SOLE_COPY));
        }
        // An earlier release would now carry out a start that has waited since its boot.
        peers.forEach(peer -> steps.add(on(peer, Action.STOP)));
        steps.addAll(
                List.of(
                        recording(Action.RECORD, null),
                        here(Action.ANNOUNCE),
                        here(Action.DEMOTE)));
        peers.forEach(peer -> steps.add(on(peer, Action.AWAIT_REJOIN)));
        return new Move(
                steps,
                promotion.returned()
                        ? List.of()
                        : List.of(here(Action.END_FEED), here(Action.START_SITE)),
                false);
    }

    private static void transfer(ReplicaMove sites, Promotion promotion, List<Step> steps) {
        String node = promotion.receiver();
        if (sites.obeys(MoveRule.STOPPED_SITE_SENDS)) {
            steps.addAll(
                    List.of(
                            here(Action.CONFIGURE_SITE),
                            here(Action.STOP_RECEIVING),
                            here(Action.PROMOTE_DATA),
                            here(Action.SERVE_SITE)));
        }
        steps.addAll(
                List.of(
                        here(Action.END_FEED),
                        recording(Action.RECORD, promotion),
                        on(node, Action.EXCHANGE)));
        steps.addAll(
                List.of(
                        on(node, Action.RECEIVE),
                        on(node, Action.CATCH_UP),
                        here(Action.PREPARED),
                        here(Action.STOP_FLUSHED)));
        if (sites.obeys(MoveRule.RECEIVED_DATA_STARTS)) {
            steps.add(on(node, Action.VERIFY_RECEIVED));
        }
        steps.add(recording(Action.RECORD_FLUSHED, promotion.asReturned()));
    }

    private static void awaitApplication(ReplicaMove sites, String node, List<Step> steps) {
        if (sites.obeys(MoveRule.SUCCESS_NEEDS_APPLICATION)) {
            steps.add(on(node, Action.AWAIT_APPLICATION));
        }
    }

    /** On the node that a failback has not gone to. It may have missed the whole promotion. */
    public static Move rejoin(String self, String owner) {
        return new Move(
                List.of(
                        on(self, Action.STOP),
                        on(self, Action.INVALIDATE),
                        here(Action.RECORD_SOLE_COPY),
                        on(owner, Action.LOOK)),
                List.of(),
                false);
    }

    private static List<Step> returnToPair(ReplicaMove sites, String self, String owner) {
        return switch (sites.rejoin(owner)) {
            case STAY_STOPPED -> List.of();
            case RESYNC -> List.of(on(self, Action.RESYNC));
            case RESTART_OWNER ->
                    List.of(
                            on(owner, Action.STOP),
                            on(owner, Action.PRIM),
                            on(owner, Action.AWAIT_APPLICATION),
                            on(self, Action.RESYNC));
        };
    }
}
