package safekit.core.ha.checker;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Decides how long a missing process or service may take to come back by itself, with {@code
 * detection="immediate"}. Absences add up until it has run for {@link #STABLE}; otherwise a crash
 * loop under a supervisor would be tolerated forever.
 *
 * @param presence the result of the last check
 * @param checkedNanos the time of that check, on a monotonic clock
 * @param unchanged how long {@code presence} has had its value
 * @param missing the sum of the recent times in {@link Presence#MISSING}
 */
public record RestartGrace(
        Presence presence, long checkedNanos, Duration unchanged, Duration missing) {
    /** Before the first check. */
    public static final RestartGrace UNUSED =
            new RestartGrace(Presence.RUNNING, 0, Duration.ZERO, Duration.ZERO);

    public static final Duration STABLE = Duration.ofMinutes(1);

    private static final Duration AUTO_RESTARTS = Duration.ofSeconds(30);

    /** systemd's default for TimeoutStopSec. Some units have no timeout of their own. */
    private static final Duration JOB_TIMEOUT = Duration.ofSeconds(90);

    /** What a check has found. Among the units of one service, a later constant prevails. */
    public enum Presence {
        RUNNING,
        /** It has crashed, and systemd is about to restart it. */
        AUTO_RESTART,
        /** It does not run, but may be restarting. */
        MISSING,
        /** systemd is executing a request to stop, start or restart the service. */
        PENDING_JOB,
        /** It has ended abnormally, and nothing will restart it. */
        CRASHED
    }

    /** The state after another check. */
    public RestartGrace checked(Presence found, long nowNanos) {
        Duration elapsed = Duration.ofNanos(nowNanos - checkedNanos);
        Duration lasted = unchanged.plus(elapsed);
        Duration sum =
                switch (presence) {
                    case RUNNING -> lasted.compareTo(STABLE) >= 0 ? Duration.ZERO : missing;
                    case MISSING, AUTO_RESTART -> missing.plus(elapsed);
                    case PENDING_JOB, CRASHED -> missing;
                };
        return new RestartGrace(found, nowNanos, found == presence ? lasted : Duration.ZERO, sum);
    }

    /** Whether it does not run, and it is too early to call that a failure. */
    public boolean isWaiting(Duration grace) {
        return switch (presence) {
            case RUNNING, CRASHED -> false;
            case MISSING -> missing.compareTo(grace) < 0;
            case AUTO_RESTART ->
                    missing.compareTo(Collections.max(List.of(grace, AUTO_RESTARTS))) < 0;
            case PENDING_JOB ->
                    unchanged.compareTo(Collections.max(List.of(grace, JOB_TIMEOUT))) < 0;
        };
    }
}
