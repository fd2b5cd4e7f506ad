package safekit.core.ha.recovery;

import java.util.Collections;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Escalates from restarts to a failover, and never gives up. The caller keeps reporting a failure
 * while it lasts.
 *
 * @param incidents by their subject
 */
public record Recovery(Map<String, Incident> incidents, Handover handover, Uptime uptime) {
    public static final Recovery NONE =
            new Recovery(Map.of(), new Handover(Standby.READY, 0, 0), Uptime.NONE);

    private static final long FIRST_HOLD_MILLIS = 15 * 60_000L;
    private static final long MAX_HOLD_MILLIS = 24 * 3_600_000L;
    private static final int HOLD_FACTOR = 4;

    public Recovery {
        incidents = Collections.unmodifiableMap(new TreeMap<>(incidents));
    }

    /**
     * The last failover that this node has begun. The node declines the role for a hold time, so
     * that a fault of both nodes does not bounce the application. The hold must end, because the
     * fault of this node may pass while that of its peer stays.
     */
    public record Handover(Standby standby, long at, long holdMillis) {
        private boolean isRecent(long now) {
            return holdMillis > 0 && now - at < holdMillis + 2 * MAX_HOLD_MILLIS;
        }

        private Handover next(Standby reason, long now) {
            long hold = isRecent(now) ? holdMillis * HOLD_FACTOR : FIRST_HOLD_MILLIS;
            return new Handover(reason, now, Math.min(hold, MAX_HOLD_MILLIS));
        }
    }

    /**
     * @param since since when the application serves clients; empty while it does not
     * @param hasWorked whether it has done so for a minute since this node became the primary
     */
    public record Uptime(OptionalLong since, boolean hasWorked) {
        private static final Uptime NONE = new Uptime(OptionalLong.empty(), false);
        private static final long WORKING_MILLIS = 60_000;

        private Uptime next(boolean serving, long now) {
            long begin = since.orElse(now);
            return serving
                    ? new Uptime(OptionalLong.of(begin), hasWorked || now - begin >= WORKING_MILLIS)
                    : new Uptime(OptionalLong.empty(), hasWorked);
        }
    }

    public enum Action {
        WAIT,
        RESTART,
        FAIL_OVER
    }

    public record Decision(Recovery next, Action action) {}

    /**
     * @param peer {@link Standby#UNABLE} in a farm or a light module
     * @param maxRestarts how many restarts precede a failover, if the application starts each time
     */
    public Decision failed(Failure failure, Standby peer, int maxRestarts, long now) {
        Incident incident =
                incidents
                        .getOrDefault(failure.subject(), Incident.of(failure))
                        .failedAgain(failure);
        if (failsOver(incident, peer, maxRestarts, now)) {
            Standby standby =
                    peer == Standby.READY || uptime.hasWorked() ? Standby.UNSTABLE : Standby.UNABLE;
            return new Decision(
                    new Recovery(with(incident).incidents, handover.next(standby, now), uptime),
                    Action.FAIL_OVER);
        }
        return failure.remedy() != Failure.Remedy.FAILOVER_ONLY && incident.isRestartDue(now)
                ? new Decision(with(incident.restarted(now)), Action.RESTART)
                : new Decision(with(incident), Action.WAIT);
    }

    /**
     * A failover that has not helped is undone. The retries then take place where the application
     * last worked, as on a single server.
     */
    private boolean failsOver(Incident incident, Standby peer, int maxRestarts, long now) {
        boolean restartsFailed = !incident.cameUp() || incident.restarts() >= maxRestarts;
        boolean isFirstTry = peer == Standby.READY;
        boolean isBetter =
                isFirstTry
                        || (peer == Standby.UNSTABLE && !(uptime.hasWorked() && incident.cameUp()));
        return isBetter
                && switch (incident.failure().remedy()) {
                    case RESTART_ONLY -> false;
                    case RESTART_FIRST -> restartsFailed;
                    case FAILOVER_FIRST -> isFirstTry || restartsFailed;
                    case FAILOVER_ONLY -> !isFirstTry || !handover.isRecent(now);
                };
    }

    /**
     * Whether the peer has handed over an application that has not worked here yet. A single server
     * might be back by now, so a start that hangs is not worth a long wait.
     */
    public boolean isOnTrial(Standby peer) {
        return peer == Standby.UNSTABLE && !uptime.hasWorked();
    }

    /** Notes whether the application as a whole serves clients now. */
    public Recovery serving(boolean serving, long now) {
        return new Recovery(incidents, handover, uptime.next(serving, now));
    }

    /** Notes which subjects work now, and forgets those that have worked for long enough. */
    public Recovery observed(Predicate<String> works, long now) {
        var open = new TreeMap<>(incidents);
        open.replaceAll(
                (subject, incident) -> works.test(subject) ? incident.working(now) : incident);
        open.values().removeIf(incident -> incident.isOver(now));
        return new Recovery(open, handover, uptime);
    }

    /** After a change of role, the earlier failures concern nothing that runs on this node. */
    public Recovery withoutIncidents() {
        return new Recovery(Map.of(), handover, Uptime.NONE);
    }

    /** What this node tells its peer. */
    public Standby standby(long now) {
        return now - handover.at() < handover.holdMillis() ? handover.standby() : Standby.READY;
    }

    public boolean affectsClients() {
        return incidents.values().stream()
                .anyMatch(each -> each.isDown() && each.failure().affectsClients());
    }

    private Recovery with(Incident incident) {
        var all = new TreeMap<>(incidents);
        all.put(incident.failure().subject(), incident);
        return new Recovery(all, handover, uptime);
    }
}
