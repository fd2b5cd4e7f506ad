package safekit.node.admin.coverage;

import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.problem.ProblemBoard;

/** Looks for data and files that the standby lacks. */
public record CoverageFeature(
        DaemonContext context,
        ProblemBoard board,
        ComparisonMonitor comparisons,
        UndecidedMonitor undecided)
        implements Feature {
    @Override
    public void register(Handlers handlers) {
        new StandbyFiles(context).register(handlers);
    }

    @Override
    public void start() {
        board.addSource(CoverageMonitor.SUBJECT, new CoverageMonitor(context, comparisons));
        board.addSource(UndecidedMonitor.SUBJECT, undecided);
        comparisons.start();
    }
}
