package safekit.core.ha.failover;

/**
 * Counts the automatic restart, stopstart and wait actions of a module, so that a fault that no
 * restart cures does not restart the application forever (docs/manual/failover-rules.md). The count
 * survives the automatic start that follows a stopstart, and a restart of the process, so the node
 * keeps it on disk. Times are seconds since 1970. If the clock is set back, a new window begins.
 *
 * @param initEpochSeconds when the current window began; the value of {@code heart.stopstartloop}
 * @param count how many actions were counted in the window
 * @param lastEpochSeconds when the last action was counted
 */
public record LoopCounter(long initEpochSeconds, int count, long lastEpochSeconds) {
    /** Whether a counted action is executed, or what happens instead. */
    public enum Outcome {
        /** The action is executed. */
        PROCEED,
        /**
         * The module stops: {@code Action stop called by maxloop}. {@code safekit incloop} exits
         * with 1.
         */
        STOP_BY_MAXLOOP,
        /** The server reboots instead of a stopstart. */
        REBOOT
    }

    /** The counter after an action, and what becomes of the action. */
    public record Counted(LoopCounter counter, Outcome outcome) {}

    /**
     * A counter that begins at 0 now: after {@code resetloop}, or after an administrator's command
     * without {@code -i}.
     */
    public static LoopCounter startedAt(long nowEpochSeconds) {
        return new LoopCounter(nowEpochSeconds, 0, nowEpochSeconds);
    }

    /**
     * Counts one action, as {@code safekit incloop} does. When the window has ended, this action
     * begins a new one.
     */
    public Counted increment(long nowEpochSeconds, LoopLimit limit) {
        if (!limit.counts()) {
            return new Counted(this, Outcome.PROCEED);
        }
        var window =
                limit.within(nowEpochSeconds - initEpochSeconds)
                        ? this
                        : startedAt(nowEpochSeconds);
        var next = new LoopCounter(window.initEpochSeconds, window.count + 1, nowEpochSeconds);
        return new Counted(next, next.exceeds(limit) ? Outcome.STOP_BY_MAXLOOP : Outcome.PROCEED);
    }

    /**
     * Counts an action that errd, a checker, a failover rule or a command with {@code -i} ordered.
     * Stop and swap are never counted and always proceed. {@code automatic_reboot} turns only
     * counted stopstarts into a reboot.
     */
    public Counted detect(RuleAction action, long nowEpochSeconds, LoopLimit limit) {
        if (!action.counted()) {
            return new Counted(this, Outcome.PROCEED);
        }
        var counted = increment(nowEpochSeconds, limit);
        return counted.outcome() == Outcome.PROCEED
                        && action == RuleAction.stopstart
                        && limit.automaticReboot()
                ? new Counted(counted.counter(), Outcome.REBOOT)
                : counted;
    }

    /**
     * Whether {@code safekit checkloop} exits with 1: the limit is exceeded, and the last action
     * was counted less than {@code loop_interval} ago.
     */
    public boolean limitReached(long nowEpochSeconds, LoopLimit limit) {
        return limit.counts() && exceeds(limit) && limit.within(nowEpochSeconds - lastEpochSeconds);
    }

    /** The count, or 0 if its window has ended. */
    public int current(long nowEpochSeconds, LoopLimit limit) {
        return limit.counts() && limit.within(nowEpochSeconds - initEpochSeconds) ? count : 0;
    }

    private boolean exceeds(LoopLimit limit) {
        return count > limit.maxloop();
    }
}
