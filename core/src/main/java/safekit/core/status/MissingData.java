package safekit.core.status;

import java.util.ArrayList;
import java.util.List;

/**
 * Corrects the verdict on a mirror whose data volume is missing on some nodes. The verdict rests on
 * what those nodes have stored about their data, so its advice would start, promote or give up a
 * node that only needs its volume mounted.
 */
final class MissingData {
    private MissingData() {}

    static Judgement.Verdict correct(Judgement.Verdict verdict, List<Member> members) {
        StatusReport.Line line = verdict.line();
        List<String> affected =
                members.stream()
                        .filter(
                                it ->
                                        it.reports(
                                                line.module(), ReportedProblem.Impact.DATA_MISSING))
                        .map(Member::node)
                        .toList();
        if (affected.isEmpty()) {
            return verdict;
        }
        String nodes = String.join(" and ", affected);
        var matters = new ArrayList<Matter>();
        for (Matter matter : verdict.matters()) {
            if (matter.steps().stream().noneMatch(step -> concerns(step, affected))) {
                matters.add(matter);
            } else if (line.serving().isEmpty()) {
                String what = "no node is primary: the data volume is missing on " + nodes;
                matters.add(new Matter(matter.level(), line.module(), what, "", List.of()));
            }
        }
        String data = line.serving().isEmpty() ? "volume missing on " + nodes : line.data();
        return new Judgement.Verdict(
                new StatusReport.Line(
                        line.module(),
                        line.mode(),
                        line.serving(),
                        line.known(),
                        data,
                        false,
                        line.commit(),
                        line.protection()),
                matters);
    }

    /** A step without a node leaves the choice of the node to the administrator. */
    private static boolean concerns(Matter.Step step, List<String> affected) {
        return step.node().isEmpty() || affected.contains(step.node());
    }
}
