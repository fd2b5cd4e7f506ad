package safekit.core.replication.backup;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import safekit.core.config.module.replication.Schedule;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;

/**
 * The last drill of a module's backups. Both nodes have it.
 *
 * @param endedAt in seconds since 1970; before the first drill, when the schedule began
 * @param reason why it has failed or was skipped
 */
public record BackupDrill(long endedAt, Outcome outcome, String reason) {
    /** Below this much free space, the secondary could not take over with writeback. */
    private static final long RESERVE_BYTES = 1L << 30;

    /** How the drill has ended. */
    public enum Outcome {
        NONE,
        PASSED,
        /** It could have harmed the application, or was interrupted. */
        SKIPPED,
        FAILED
    }

    public static BackupDrill noneUntil(long now) {
        return new BackupDrill(now, Outcome.NONE, "");
    }

    /** Whether a scheduled drill may restore this much beside the application's data. */
    public static boolean fits(long bytes, long free) {
        return bytes <= (free - RESERVE_BYTES) / 2;
    }

    /** A drill that has not passed is repeated after a day at the latest. */
    public boolean isDue(BackupPlan plan, ZonedDateTime now) {
        if (plan.drill().isEmpty()) {
            return false;
        }
        ZonedDateTime ended = Instant.ofEpochSecond(endedAt).atZone(now.getZone());
        boolean isRepeated = outcome == Outcome.SKIPPED || outcome == Outcome.FAILED;
        return !new Schedule(plan.drill()).next(ended).isAfter(now)
                || (isRepeated && !ended.plusDays(1).isAfter(now))
                || ended.isAfter(now.plusDays(1)); // A wrong clock has dated it.
    }

    /** A skipped drill does not end the report of a failed one. */
    public BackupDrill then(long now, Outcome next, String why) {
        return next == Outcome.SKIPPED && outcome == Outcome.FAILED
                ? new BackupDrill(now, outcome, reason)
                : new BackupDrill(now, next, why);
    }

    /** What the node that runs the application reports. */
    public List<Problem> problems(String module, BackupPlan plan) {
        return outcome != Outcome.FAILED || plan.drill().isEmpty()
                ? List.of()
                : List.of(
                        ProblemCode.BACKUP_DRILL_FAILED
                                .here()
                                .in(module)
                                .with("error", reason)
                                .fixedBy(
                                        Fix.run("safekit backup drill -m " + module)
                                                .when("when.fixed")));
    }
}
