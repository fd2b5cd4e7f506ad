package safekit.core.ha.site;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.replica.Promotion;

/**
 * Decides whether a node may start the application, from the records that it has.
 *
 * @param soleCopy the node to which the last failback went, until its peer has given up its data
 * @param removed empty, except in the simulator
 */
public record StartGate(
        @Nullable Promotion promotion, @Nullable String soleCopy, Set<MoveRule> removed) {
    /** Why a node of the pair must not start. */
    public enum Obstacle {
        /** Another node owns the application, so a running module is stopped too. */
        NOT_OWNER,
        /** Its directories are not those into which it has received the failback. */
        OTHER_VOLUME,
        /**
         * Its received data counts as incomplete, so any start but a forced one could resync over
         * it.
         */
        UNSTARTED,
        /** It has not given up its data from before the failback yet. */
        OUTDATED
    }

    /**
     * The data that a node has received in a failback.
     *
     * @param isInPlace whether its replicated directories are those that have received it
     * @param isForced whether {@code primforce} has started it, or is doing so now
     */
    public record Receipt(boolean isInPlace, boolean isForced) {}

    /** What a node of the pair has learned since its boot. */
    public record Answers(boolean fromReplica, boolean fromArbiter, boolean peerRuns) {}

    /**
     * @param receipt asked only on the receiver of a failback
     */
    public Optional<Obstacle> ofPairNode(String node, Supplier<Receipt> receipt) {
        if (promotion == null) {
            return isOutdated(node) ? Optional.of(Obstacle.OUTDATED) : Optional.empty();
        }
        if (!promotion.owner().equals(node)) {
            return Optional.of(Obstacle.NOT_OWNER);
        }
        Receipt found = receipt.get();
        if (!found.isInPlace() && !removed.contains(MoveRule.RECEIVED_DATA_STARTS)) {
            return Optional.of(Obstacle.OTHER_VOLUME);
        }
        return found.isForced() ? Optional.empty() : Optional.of(Obstacle.UNSTARTED);
    }

    public boolean isOutdated(String node) {
        return promotion == null && soleCopy != null && !soleCopy.equals(node);
    }

    /** Whether an arbiter may grant its lock. A promotion takes it away from the pair. */
    public boolean admitsLockOf(String node) {
        return promotion == null || promotion.owner().equals(node);
    }

    public boolean admitsReplica() {
        return promotion != null && !promotion.returned();
    }

    /**
     * Whether a node of the pair may start by itself after a boot.
     *
     * @param limit null to wait for ever
     */
    public boolean endsBootWait(Answers answers, Duration waited, @Nullable Duration limit) {
        return answers.fromReplica()
                || answers.fromArbiter()
                || answers.peerRuns()
                || (limit != null && waited.compareTo(limit) >= 0)
                || removed.contains(MoveRule.PAIR_ASKS_AT_BOOT);
    }
}
