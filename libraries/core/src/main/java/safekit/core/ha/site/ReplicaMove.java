package safekit.core.ha.site;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.status.Condition;
import safekit.core.replication.replica.Promotion;

/**
 * What a node sees of both sites, and which {@link Move} follows from that.
 *
 * @param pair the module's condition on each reachable node of the pair
 * @param promotion null while the pair owns the application
 * @param removed empty, except in the simulator
 */
public record ReplicaMove(
        Map<String, Condition> pair, @Nullable Promotion promotion, Set<MoveRule> removed) {
    public ReplicaMove(Map<String, Condition> pair, @Nullable Promotion promotion) {
        this(pair, promotion, Set.of());
    }

    boolean obeys(MoveRule rule) {
        return !removed.contains(rule);
    }

    /** The reachable nodes of the pair other than this one. */
    public List<String> others(String node) {
        return pair.keySet().stream().filter(each -> !each.equals(node)).toList();
    }

    /** What {@code replica promote} would do. */
    public enum Kind {
        /** The primary hands the application over, and nothing is lost. */
        PLANNED,
        /** The replica starts from a recovery point. */
        UNPLANNED,
        /** An earlier promotion is completed. */
        RESUME,
        /** The replica takes the application back from a node that has not started it. */
        UNDO_FAILBACK,
        /** Refused: the primary is only out of sight, or its secondary is about to take over. */
        SECONDARY_RUNS,
        /** Refused: the pair runs the application again, with newer data. */
        FAILED_BACK
    }

    /** How a node that has missed a failback returns to the pair. */
    public enum Rejoin {
        /** It resyncs from the owner, which runs the application. */
        RESYNC,
        /** It starts the owner as primary again, and then resyncs. */
        RESTART_OWNER,
        /** The owner is unreachable, lacks complete data, or was stopped for another reason. */
        STAY_STOPPED
    }

    public List<String> primaries() {
        return pair.entrySet().stream()
                .filter(each -> each.getValue().state().state().serves())
                .map(Map.Entry::getKey)
                .toList();
    }

    public Kind promotionKind() {
        if (promotion != null) {
            if (!promotion.returned()) {
                return Kind.RESUME;
            }
            return primaries().contains(promotion.receiver())
                    ? Kind.FAILED_BACK
                    : Kind.UNDO_FAILBACK;
        }
        if (!primaries().isEmpty()) {
            return Kind.PLANNED;
        }
        return pair.values().stream().anyMatch(each -> each.is(ModuleState.SECOND))
                ? Kind.SECONDARY_RUNS
                : Kind.UNPLANNED;
    }

    /**
     * The node that a failback goes to, which may be unreachable. Empty if there is no candidate.
     *
     * @param requested the administrator's choice, or empty
     */
    public String failbackReceiver(String requested) {
        Promotion current = Objects.requireNonNull(promotion);
        if (current.returned()) {
            return current.receiver();
        }
        if (!requested.isEmpty()) {
            return requested;
        }
        if (pair.containsKey(current.receiver())) {
            return current.receiver();
        }
        return pair.entrySet().stream()
                .min(Comparator.comparingInt(each -> distance(each.getValue().copy())))
                .map(Map.Entry::getKey)
                .orElse("");
    }

    /** Whether the peer of a failback's receiver may have continued with the old data. */
    public boolean peerMayHaveDiverged() {
        Promotion current = Objects.requireNonNull(promotion);
        return !current.lossless()
                || (others(current.receiver()).isEmpty() && obeys(MoveRule.UNSEEN_PEER_LOSES_IDS));
    }

    /**
     * What a node that has missed a failback does about its owner, after it has stopped itself. If
     * their heartbeats met first, the owner may have stepped down, and then stops by itself because
     * their data is unrelated.
     */
    public Rejoin rejoin(String owner) {
        Condition condition = pair.get(owner);
        if (condition == null
                || condition.copy() == Condition.Copy.NEW
                || condition.copy() == Condition.Copy.MIXED) {
            return Rejoin.STAY_STOPPED;
        }
        boolean hasSteppedDown =
                condition.copy() == Condition.Copy.OLD && obeys(MoveRule.STOPPED_OWNER_RESTARTS);
        return switch (condition.end()) {
            case RUNS ->
                    condition.isReady() || !obeys(MoveRule.WAITING_OWNER_RESTARTS)
                            ? Rejoin.RESYNC
                            : Rejoin.RESTART_OWNER;
            case BY_ITSELF -> hasSteppedDown ? Rejoin.RESTART_OWNER : Rejoin.STAY_STOPPED;
            case ORDERED, NEVER_RAN -> Rejoin.STAY_STOPPED;
        };
    }

    /** The nearer a node's data is to the replica's, the less is sent. */
    private static int distance(Condition.Copy copy) {
        return switch (copy) {
            case GOOD -> 0;
            case SAME -> 1;
            case OLD, MIXED, NONE -> 2;
            case NEW -> 3;
        };
    }
}
