package safekit.core.diagnostics.status;

import java.util.List;
import java.util.Set;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.status.StatusEvaluator.ModuleVerdict;

/** Reports an import that is waiting for its cutover. Only its node can become primary. */
public final class PendingImport {
    /** Their advice would start a node without the cutover. */
    private static final Set<ProblemCode> REPLACED =
            Set.of(
                    ProblemCode.FIRST_PRIMARY_NEEDED,
                    ProblemCode.NEVER_STARTED,
                    ProblemCode.STOPPED_ON_REQUEST,
                    ProblemCode.MIRROR_STOPPED_ON_REQUEST);

    private PendingImport() {}

    public static Problem problem(String module, boolean isCopying) {
        return isCopying
                ? ProblemCode.IMPORT_RUNNING.here().in(module).fixedBy("safekit job list")
                : ProblemCode.IMPORT_PENDING
                        .here()
                        .in(module)
                        .fixedBy("safekit module start -m " + module);
    }

    public static boolean isOn(Member member, String module) {
        return member.problems().stream()
                .filter(each -> each.module().equals(module))
                .anyMatch(PendingImport::isReport);
    }

    public static boolean isReport(Problem problem) {
        return problem.code() == ProblemCode.IMPORT_PENDING
                || problem.code() == ProblemCode.IMPORT_RUNNING;
    }

    static ModuleVerdict correct(ModuleVerdict verdict, List<Member> members) {
        if (members.stream().noneMatch(each -> isOn(each, verdict.line().module()))) {
            return verdict;
        }
        return new ModuleVerdict(
                verdict.line(),
                verdict.problems().stream()
                        .filter(each -> !REPLACED.contains(each.code()))
                        .toList());
    }
}
