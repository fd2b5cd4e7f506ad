package safekit.node.admin.data;

import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.problem.ProblemBoard;

/** The commands for a mirror's replicated data. */
public record DataFeature(DaemonContext context, ProblemBoard board, Records records)
        implements Feature {
    @Override
    public void register(Handlers handlers) {
        new ResyncHandlers(context, records).register(handlers);
        new ComparisonHandlers(context, board).register(handlers);
        new QuarantineHandlers(context, board).register(handlers);
        new ModuleDataHandlers(context.modules()).register(handlers);
        new ImageHandlers(context).register(handlers);
    }
}
