package safekit.sim.replica;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A mount that a rollback holds: a model of {@code PendingRollback} and {@code
 * ReplicationEngine.apply}. Anything can happen between two of its steps.
 */
final class Mount {
    private enum Step {
        AWAIT_OFFER,
        END_FEED,
        LOG,
        APPLY,
        SYNC,
        DELETE,
        START
    }

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Offer(Map<Integer, Long> patch, long[] wanted) {}

    private final Node node;
    private final Disk disk;
    private final Set<Rule> rules;
    private final Queue<Integer> toApply = new ArrayDeque<>();
    private Step next;
    private boolean isFeeding;
    private @Nullable Offer offer;

    Mount(Node node, Set<Rule> rules) {
        this.node = node;
        this.rules = rules;
        disk = node.disk;
        isFeeding = disk.patch == null;
        next = isFeeding ? Step.AWAIT_OFFER : Step.END_FEED;
    }

    boolean isWaiting() {
        return next == Step.AWAIT_OFFER;
    }

    boolean isFeeding() {
        return isFeeding;
    }

    /**
     * @param wanted for the checks only
     */
    void offer(Map<Integer, Long> patch, long[] wanted) {
        offer = new Offer(patch, wanted);
    }

    void deleteOffer() {
        offer = null;
    }

    /** Returns false if it only waits. */
    boolean advance() {
        next =
                switch (next) {
                    case AWAIT_OFFER -> awaitOffer();
                    case END_FEED -> endFeed();
                    case LOG -> log();
                    case APPLY -> apply();
                    case SYNC -> sync();
                    case DELETE -> {
                        disk.patch = null;
                        yield Step.START;
                    }
                    case START -> {
                        node.runApplication();
                        yield Step.START;
                    }
                };
        return !isWaiting();
    }

    private Step awaitOffer() {
        if (offer == null) {
            return disk.isRequested ? Step.AWAIT_OFFER : Step.START;
        }
        disk.patch = offer.patch();
        disk.wholeStates = List.of(disk.wholeStates.getLast(), offer.wanted());
        disk.isRequested = false;
        return Step.END_FEED;
    }

    private Step endFeed() {
        if (rules.contains(Rule.END_FEED)) {
            isFeeding = false;
            node.feed = null;
        }
        toApply.addAll(patch().keySet());
        return rules.contains(Rule.LOG_BEFORE_PATCH) ? Step.LOG : Step.APPLY;
    }

    private Step log() {
        patch().keySet().forEach(disk.logged::set);
        return rules.contains(Rule.LOG_BEFORE_PATCH) ? Step.APPLY : Step.SYNC;
    }

    /** The pieces pass no mount, so they are in neither stream. */
    private Step apply() {
        if (toApply.isEmpty()) {
            return rules.contains(Rule.LOG_BEFORE_PATCH) ? Step.SYNC : Step.LOG;
        }
        int extent = toApply.remove();
        long value = Objects.requireNonNull(patch().get(extent));
        disk.unsynced.putIfAbsent(extent, disk.data[extent]);
        if (rules.contains(Rule.RECORD_PATCH)) {
            node.write(extent, value);
        }
        disk.data[extent] = value;
        return Step.APPLY;
    }

    private Step sync() {
        if (rules.contains(Rule.SYNC_PATCH)) {
            disk.unsynced.clear();
        }
        return Step.DELETE;
    }

    private Map<Integer, Long> patch() {
        return Objects.requireNonNull(disk.patch);
    }
}
