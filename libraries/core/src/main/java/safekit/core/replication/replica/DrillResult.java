package safekit.core.replication.replica;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.Optional;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;

/**
 * The last drill of a replica.
 *
 * @param failure empty if it has passed
 */
public record DrillResult(long epochMillis, String failure) {
    public Optional<Problem> problem(ReplicaPlan plan) {
        return failure.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        plan.problem(ProblemCode.REPLICA_UNFIT)
                                .about("drill")
                                .with(
                                        "reason",
                                        phrase(
                                                "replica.drillFailed",
                                                RecoveryPoint.secondOf(epochMillis),
                                                failure))
                                .fixedBy(
                                        Fix.run("safekit replica drill -m " + plan.module())
                                                .when("when.fixed")));
    }
}
