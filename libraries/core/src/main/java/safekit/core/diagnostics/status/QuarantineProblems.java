package safekit.core.diagnostics.status;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.problem.Text;
import safekit.core.replication.quarantine.QuarantineReason;

/**
 * What {@code safekit status} says about the quarantines of a module. That of a split brain or a
 * failback holds writes that clients saw acknowledged, so it needs attention. The others follow
 * from an administrator's decision and are notices.
 */
public final class QuarantineProblems {
    private QuarantineProblems() {}

    /**
     * One problem for each reason, about its oldest quarantine.
     *
     * @param open the quarantines that nobody has acknowledged, by id
     */
    public static List<Problem> of(String module, SortedMap<String, QuarantineReason> open) {
        var problems = new ArrayList<Problem>();
        for (QuarantineReason reason : QuarantineReason.values()) {
            List<String> ids = open.keySet().stream().filter(id -> open.get(id) == reason).toList();
            if (!ids.isEmpty()) {
                problems.add(problem(module, reason, ids));
            }
        }
        return problems;
    }

    private static Problem problem(String module, QuarantineReason reason, List<String> ids) {
        Text files =
                switch (reason) {
                    case SPLIT_BRAIN -> phrase("quarantine.splitBrain", Problem.REPORTER);
                    case GIVEN_UP -> phrase("quarantine.givenUp", Problem.REPORTER);
                    case FAILBACK -> phrase("quarantine.failback", Problem.REPORTER);
                    case REPAIR -> phrase("quarantine.repair", Problem.REPORTER);
                    case ADDED_DIRECTORY -> phrase("quarantine.added", Problem.REPORTER);
                    case FIRST_RESYNC -> phrase("quarantine.first", Problem.REPORTER);
                };
        String arguments = ids.getFirst() + " -m " + module;
        Text others = ids.size() > 1 ? phrase("quarantine.count", ids.size()) : Text.empty();
        Problem problem =
                ProblemCode.QUARANTINE
                        .here()
                        .in(module)
                        .about(ids.getFirst())
                        .with("files", files)
                        .with("others", others)
                        .fixedBy(
                                Fix.run("safekit quarantine show " + arguments),
                                Fix.run("safekit quarantine acknowledge " + arguments)
                                        .when("when.keepFiles"));
        return reason == QuarantineReason.SPLIT_BRAIN || reason == QuarantineReason.FAILBACK
                ? problem.with(Severity.WARNING).with("loss", phrase("quarantine.loss"))
                : problem;
    }
}
