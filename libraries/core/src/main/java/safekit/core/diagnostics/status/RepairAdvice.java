package safekit.core.diagnostics.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import safekit.core.base.Substate;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Impact;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;

/** Leads from a failed application to {@code safekit repair}, and from a repair to its end. */
final class RepairAdvice {
    private static final Set<ProblemCode> APPLICATION_FAILURES =
            Set.of(
                    ProblemCode.START_SCRIPT_FAILED,
                    ProblemCode.CHECKER_DOWN,
                    ProblemCode.SERVICE_DOWN,
                    ProblemCode.PROCESS_DOWN);
    private static final Set<ProblemCode> STOPS =
            Set.of(ProblemCode.STOPPED, ProblemCode.STOPPED_ON_REQUEST);

    private RepairAdvice() {}

    /** The problems of the cluster, with the advice for this module adjusted. */
    static List<Problem> adjust(StatusEvaluator.ModuleView view, List<Problem> all) {
        List<ProblemCode> open =
                all.stream()
                        .filter(each -> each.module().equals(view.module()))
                        .filter(each -> !ApplicationProblems.isExternal(each))
                        .filter(each -> !FullVolumes.explain(all, each))
                        .map(Problem::code)
                        .toList();
        List<String> primaries = view.nodes(each -> each.state().state().serves());
        boolean repairing = open.contains(ProblemCode.REPAIR) && primaries.size() == 1;
        boolean failed = open.stream().anyMatch(APPLICATION_FAILURES::contains);
        boolean starting =
                !view.nodes(each -> each.state().substate() == Substate.Transient).isEmpty();
        Fix repair = view.fix("", "repair").when("when.repair");
        var adjusted = new ArrayList<Problem>();
        for (Problem each : all) {
            if (!each.module().equals(view.module())) {
                adjusted.add(each);
            } else if (each.code() == ProblemCode.REPAIR
                    && repairing
                    && view.condition(primaries.getFirst()).isReady()) {
                adjusted.add(
                        each.with("files", Text.phrase("repair.writable", primaries.getFirst())));
            } else if (each.code() == ProblemCode.REPAIR && primaries.isEmpty() && !starting) {
                adjusted.add(each.fixedBy(repair, each.remedies().getLast()));
            } else if (each.code() == ProblemCode.MIRROR_STOPPED && failed && hasNewestCopy(view)) {
                adjusted.add(
                        each.with("order", Text.empty())
                                .fixedBy(repair, view.fix("", "module start").when("when.fixed")));
            } else if (each.code() == ProblemCode.APPLICATION_FAILING
                    && each.impact() == Impact.NOT_SERVING
                    && !FullVolumes.explain(all, each)
                    && !view.nodes(node -> node.copy() != Condition.Copy.NONE).isEmpty()) {
                var steps = new ArrayList<>(each.remedies());
                steps.add(repair.when("when.withoutRetries"));
                adjusted.add(each.fixedBy(steps));
            } else if (!(repairing && STOPS.contains(each.code()))) {
                // During a repair, the other node is meant to be stopped.
                adjusted.add(each);
            }
        }
        return adjusted;
    }

    private static boolean hasNewestCopy(StatusEvaluator.ModuleView view) {
        return view.nodes(each -> each.copy() == Condition.Copy.GOOD).size() == 1;
    }
}
