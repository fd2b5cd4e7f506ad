package safekit.core.replication.replica;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.problem.Text;

/**
 * The last scrub of a replica's store.
 *
 * @param errors the checksum and read errors that btrfs had counted at its end
 * @param damagedUpTo the number of the newest recovery point that may be damaged; 0 for none
 * @param files some of the current files that were unreadable
 */
public record ScrubResult(long epochMillis, long errors, long damagedUpTo, List<String> files) {
    public static final ScrubResult NONE = new ScrubResult(0, 0, 0, List.of());

    /** A store in which btrfs has met a new error is scrubbed at once. */
    public boolean isDue(ReplicaOptions options, long errorsNow, long nowMillis) {
        long interval = Duration.ofDays(options.scrubDays()).toMillis();
        long age = Math.abs(nowMillis - epochMillis);
        // Reading a damaged old point counts as an error each time.
        boolean isNew =
                errorsNow > errors && (damagedUpTo == 0 || age > Duration.ofHours(1).toMillis());
        return isNew || (interval > 0 && age >= interval);
    }

    /**
     * @param points the newest first
     */
    public Optional<Problem> problem(
            ReplicaPlan plan, List<RecoveryPoint> points, boolean isPromoted) {
        RecoveryPoint last =
                points.stream()
                        .filter(each -> each.number() <= damagedUpTo)
                        .findFirst()
                        .orElse(null);
        if (last == null) {
            return Optional.empty();
        }
        Text state;
        if (files.isEmpty()) {
            state = phrase("replica.damage.history");
        } else if (isPromoted) {
            state = phrase("replica.damage.promoted", String.join(", ", files));
        } else {
            state =
                    last.equals(points.getFirst())
                            ? phrase("replica.damage.resending", String.join(", ", files))
                            : phrase("replica.damage.repaired", String.join(", ", files));
        }
        boolean isOver = files.isEmpty() || (!isPromoted && !last.equals(points.getFirst()));
        return Optional.of(
                plan.problem(ProblemCode.REPLICA_DAMAGED)
                        .with("time", RecoveryPoint.secondOf(last.epochMillis()))
                        .with("state", state)
                        .with(isOver ? Severity.NOTICE : Severity.WARNING)
                        .fixedBy(
                                Fix.on(plan.node(), "dmesg --level=err,warn"),
                                Fix.run("safekit replica scrub -m " + plan.module())
                                        .when("when.fixed")));
    }
}
