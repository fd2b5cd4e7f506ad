package safekit.core.replication.replica;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.List;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Severity;

/** What status says about the space of a replica's store. */
public record StoreProblems(
        ReplicaPlan plan, long totalBytes, long freeBytes, List<RecoveryPoint> points) {
    public PointRetention.Space space() {
        return PointRetention.Space.of(totalBytes, freeBytes);
    }

    public List<Problem> all(boolean isPromoted) {
        var problems = new ArrayList<Problem>();
        List<String> kept =
                points.stream().filter(RecoveryPoint::isKept).map(RecoveryPoint::time).toList();
        Fix dropKept = fix("prune --kept").when("when.dataChecked");
        if (!kept.isEmpty() && !isPromoted) {
            problems.add(
                    plan.problem(ProblemCode.REPLICA_COPY_KEPT)
                            .with("times", String.join(", ", kept))
                            .fixedBy(dropKept));
        }
        if (space() != PointRetention.Space.AMPLE) {
            long gibibytes = Math.ceilDiv(totalBytes * 3 / 2, 1L << 30);
            var fixes =
                    new ArrayList<>(
                            List.of(
                                    fix("add %s --size %d".formatted(plan.node(), gibibytes))
                                            .when("when.storeFile"),
                                    fix("prune --before 6h").when("when.historyUnneeded")));
            if (!kept.isEmpty()) {
                fixes.add(dropKept);
            }
            boolean isFull = space() == PointRetention.Space.FULL;
            problems.add(
                    plan.problem(ProblemCode.REPLICA_STORE_FULL)
                            .with("free", freeBytes >> 20)
                            .with("total", totalBytes >> 20)
                            .with(
                                    "outlook",
                                    isPromoted
                                            ? phrase("replica.space.promoted")
                                            : phrase("replica.space.receiving"))
                            .with(isFull && isPromoted ? Severity.CRITICAL : Severity.WARNING)
                            .fixedBy(fixes));
        }
        return problems;
    }

    private Fix fix(String words) {
        return Fix.run("safekit replica %s -m %s".formatted(words, plan.module()));
    }
}
