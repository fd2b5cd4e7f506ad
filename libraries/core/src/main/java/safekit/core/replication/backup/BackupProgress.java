package safekit.core.replication.backup;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import safekit.core.base.WallClock;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;

/**
 * How far a module's schedule has come. Both nodes have it, so either can continue. Times are in
 * seconds since 1970.
 *
 * @param coveredUntil when the latest successful backup began; before the first one, when the
 *     backups were set up
 * @param node where the latest attempt ran; empty before the first one
 * @param changedAt when that attempt began or ended
 * @param error why it failed; empty if it succeeded. A running attempt keeps the error of the
 *     previous one
 */
public record BackupProgress(
        long coveredUntil, String node, long changedAt, boolean running, String error) {
    private static final long RETRY_SECONDS = 900;
    private static final long GRACE_SECONDS = 3600;
    private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

    public static BackupProgress setUpAt(long now) {
        return new BackupProgress(now, "", now, false, "");
    }

    public BackupProgress begun(String where, long now) {
        return new BackupProgress(coveredUntil, where, now, true, error);
    }

    /** The backup is in the repository, though old ones are still to be removed. */
    public BackupProgress stored() {
        return new BackupProgress(changedAt, node, changedAt, true, "");
    }

    public BackupProgress ended(long now, String failure) {
        return new BackupProgress(coveredUntil, node, now, false, failure);
    }

    /** Whether the latest attempt has ended with a backup. */
    public boolean hasSucceeded() {
        return !node.isEmpty() && !running && error.isEmpty();
    }

    /**
     * When the next backup is due. A success in the future comes from a wrong clock, and covers
     * nothing.
     */
    public ZonedDateTime due(BackupPlan plan, ZonedDateTime now) {
        return isMisdated(now)
                ? now
                : plan.next(Instant.ofEpochSecond(coveredUntil).atZone(now.getZone()));
    }

    private boolean isMisdated(ZonedDateTime now) {
        return WallClock.isFuture(coveredUntil * 1000, now.toInstant().toEpochMilli());
    }

    /** For {@link BackupOrder#newestFirst}, in milliseconds. */
    public long horizon(long nowMillis) {
        return Math.max(coveredUntil * 1000, nowMillis);
    }

    /**
     * Whether an idle secondary begins a backup. It catches up on a missed one, and repeats a
     * failed one after a pause.
     */
    public boolean shouldBegin(BackupPlan plan, ZonedDateTime now) {
        boolean pauses =
                (running || !error.isEmpty())
                        && Math.abs(now.toEpochSecond() - changedAt) < RETRY_SECONDS;
        return !pauses && !due(plan, now).isAfter(now);
    }

    /** What the node that runs the application reports. */
    public List<Problem> problems(
            String module, BackupPlan plan, boolean alone, ZonedDateTime now) {
        var problems = new ArrayList<Problem>();
        List<Fix> retry =
                alone || running ? List.of() : List.of(Fix.run("safekit backup now -m " + module));
        if (alone) {
            problems.add(ProblemCode.BACKUP_NEEDS_SECONDARY.here().in(module));
        }
        if (!error.isEmpty()) {
            problems.add(
                    ProblemCode.BACKUP_FAILED
                            .here()
                            .in(module)
                            .with("where", node)
                            .with("error", error)
                            .fixedBy(retry));
        }
        ZonedDateTime due = due(plan, now);
        if (isMisdated(now)) {
            problems.add(
                    ProblemCode.BACKUP_MISDATED
                            .here()
                            .in(module)
                            .with(
                                    "time",
                                    MINUTE.format(
                                            Instant.ofEpochSecond(coveredUntil)
                                                    .atZone(now.getZone())))
                            .fixedBy(Fix.run("safekit healthcheck")));
        }
        long grace = GRACE_SECONDS + (running && error.isEmpty() ? plan.seconds() : 0);
        if (now.isAfter(due.plusSeconds(grace))) {
            problems.add(
                    ProblemCode.BACKUP_OVERDUE
                            .here()
                            .in(module)
                            .with("due", MINUTE.format(due))
                            .fixedBy(retry));
        }
        return problems;
    }
}
