package safekit.node.admin.config.delivery;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.linux.concurrent.Poll;

/** The deliveries in progress on this node, at most one per module. Thread-safe. */
final class Reservations {
    /** A sender that has made no request for so long is gone, and others may proceed. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** A busy node may count as offline for a moment. It is not given up sooner than this. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(50);

    private final Map<String, Reservation> byModule = new ConcurrentHashMap<>();
    private final Predicate<String> isOffline;

    Reservations(Predicate<String> isOffline) {
        this.isOffline = isOffline;
    }

    /** Reserves the module, unless another delivery has it. */
    void add(String module, Reservation mine) throws CommandFailed {
        Reservation other = byModule.putIfAbsent(module, mine);
        while (other != null && !other.id.equals(mine.id)) {
            refuseOthers(module);
            other = byModule.putIfAbsent(module, mine);
        }
    }

    /** Fails while a delivery has the module. One whose sender is gone loses its reservation. */
    void refuseOthers(String module) throws CommandFailed {
        Reservation other = byModule.get(module);
        while (other != null && other.isCatchUp && !other.isIdleFor(CATCH_UP_TIMEOUT)) {
            Poll.pause(POLL);
            other = byModule.get(module);
        }
        if (other == null) {
            return;
        }
        if (!other.isIdleFor(TIMEOUT) && !isOffline.test(other.sender)) {
            throw new CommandFailed(
                            Code.BUSY,
                            "%s is currently configuring the module %s on several nodes"
                                    .formatted(other.author, module))
                    .advise("try again when that has ended");
        }
        remove(module, other);
    }

    /** The reservation of this delivery, whose timeout starts again. Fails if it has ended. */
    Reservation required(String module, String id) throws CommandFailed {
        Reservation found = byModule.get(module);
        if (found == null || !found.id.equals(id)) {
            throw new CommandFailed(
                            Code.CONFLICT, "this delivery of %s has ended".formatted(module))
                    .advise("run the command again");
        }
        found.touch();
        return found;
    }

    @Nullable Reservation find(String module) {
        return byModule.get(module);
    }

    void remove(String module, Reservation reservation) {
        byModule.remove(module, reservation);
    }

    /** Whether a delivery has begun, and its sender is still at work. */
    boolean isActive(String module) {
        Reservation begun = byModule.get(module);
        if (begun == null) {
            return false;
        }
        return !begun.isIdleFor(isOffline.test(begun.sender) ? GRACE : TIMEOUT);
    }
}
