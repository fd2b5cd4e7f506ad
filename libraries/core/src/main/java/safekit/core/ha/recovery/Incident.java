package safekit.core.ha.recovery;

import java.util.OptionalLong;

/**
 * The recent history of one {@link Failure}.
 *
 * @param restartedAt the time of the last restart
 * @param cameUp whether its subject has worked since that restart
 * @param upSince since when its subject works; empty while it does not
 */
public record Incident(
        Failure failure, int restarts, long restartedAt, boolean cameUp, OptionalLong upSince) {
    private static final long FIRST_DELAY_MILLIS = 5_000;

    /** This bounds the outage after the cause has gone. */
    public static final long MAX_DELAY_MILLIS = 60_000;

    private static final long STABLE_MILLIS = 600_000;

    static Incident of(Failure failure) {
        return new Incident(failure, 0, 0, true, OptionalLong.empty());
    }

    Incident failedAgain(Failure latest) {
        return new Incident(latest, restarts, restartedAt, cameUp, OptionalLong.empty());
    }

    Incident restarted(long now) {
        return new Incident(failure, restarts + 1, now, false, upSince);
    }

    Incident working(long now) {
        return new Incident(
                failure, restarts, restartedAt, true, OptionalLong.of(upSince.orElse(now)));
    }

    public boolean isDown() {
        return upSince.isEmpty();
    }

    boolean isRestartDue(long now) {
        return restarts == 0 || now - restartedAt >= delayMillis();
    }

    boolean isOver(long now) {
        return uptime(now) >= STABLE_MILLIS;
    }

    /** Whether restarts have not helped. A short run between two crashes does not end that. */
    public boolean persists(long now) {
        return restarts > 1 && uptime(now) < delayMillis();
    }

    private long uptime(long now) {
        return now - upSince.orElse(now);
    }

    private long delayMillis() {
        return (long) Math.min(FIRST_DELAY_MILLIS * Math.pow(2, restarts - 1.0), MAX_DELAY_MILLIS);
    }
}
