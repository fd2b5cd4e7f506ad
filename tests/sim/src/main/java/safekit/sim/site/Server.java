package safekit.sim.site;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.site.MoveRule;
import safekit.core.ha.site.StartGate;
import safekit.core.replication.replica.Promotion;

/** What every node has: power, a link to each other node, and its copy of the shared records. */
class Server {
    final String name;
    boolean isUp = true;
    Entry<Promotion> promotion = new Entry<>(0, null);
    Entry<String> soleCopy = new Entry<>(0, null);

    /** Whether it has heard the replica since its boot, or has stopped waiting for that. */
    boolean isInformed = true;

    /** As in {@code SharedState}: the higher version wins. */
    record Entry<T>(long version, @Nullable T value) {
        Entry<T> merge(Entry<T> other) {
            return other.version > version ? other : this;
        }
    }

    Server(String name) {
        this.name = name;
    }

    private long version(long now) {
        return Math.max(Math.max(promotion.version(), soleCopy.version()) + 1, now);
    }

    void recordPromotion(@Nullable Promotion next, long now) {
        promotion = new Entry<>(version(now), next);
    }

    void recordSoleCopy(@Nullable String node, long now) {
        if (node != null || soleCopy.value() != null) {
            soleCopy = new Entry<>(version(now), node);
        }
    }

    void exchange(Server other) {
        promotion = promotion.merge(other.promotion);
        soleCopy = soleCopy.merge(other.soleCopy);
        other.promotion = promotion;
        other.soleCopy = soleCopy;
    }

    StartGate gate(Set<MoveRule> removed) {
        return new StartGate(promotion.value(), soleCopy.value(), removed);
    }
}
