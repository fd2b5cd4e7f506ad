package safekit.core.ha.recovery;

import java.util.OptionalLong;

/**
 * The recent history of a part of the application that has failed.
 *
 * @param subject the resource of a process or checker, a failover rule, or a start script
 * @param restartedAt the time of the last restart
 * @param cameUp whether its subject has worked since that restart
 * @param upSince since when its subject works; empty while it does not
 */
public record Incident(
        String subject,
        Remedy remedy,
        int restarts,
        long restartedAt,
        boolean cameUp,
        OptionalLong upSince) {
    private static final long FIRST_DELAY_MILLIS = 5_000;

    /** This bounds the outage after the cause has gone. */
    public static final long MAX_DELAY_MILLIS = 60_000;

    private static final long STABLE_MILLIS = 600_000;

    public enum Remedy {
        /** Clients are served without this part, so it is never worth a failover. */
        RESTART_ONLY,
        RESTART_FIRST,
        FAILOVER_FIRST,
        /** A restart would only interrupt what still works, or repeat a start that hangs. */
        FAILOVER_ONLY
    }

    Incident failedAgain(Incident latest) {
        return new Incident(subject, latest.remedy, restarts, restartedAt, cameUp, latest.upSince);
    }

    Incident restarted(long now) {
        return new Incident(subject, remedy, restarts + 1, now, false, upSince);
    }

    Incident working(long now) {
        var since = OptionalLong.of(upSince.orElse(now));
        return new Incident(subject, remedy, restarts, restartedAt, true, since);
    }

    public boolean isDown() {
        return upSince.isEmpty();
    }

    boolean affectsClients() {
        return isDown() && remedy != Remedy.RESTART_ONLY;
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
