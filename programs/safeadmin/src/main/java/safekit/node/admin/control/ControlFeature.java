package safekit.node.admin.control;

import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.operation.Handler;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.operation.TimedTasks;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.admin.platform.supervision.BootStarts;
import safekit.node.admin.platform.table.LocalModules;
import safekit.node.problem.ProblemBoard;

/**
 * Starts, stops and switches over modules.
 *
 * @param markOutdated gives up the data of the stopped module on the node that {@code keep} has not
 *     chosen
 */
public record ControlFeature(
        DaemonContext context,
        ProblemBoard board,
        BootStarts boots,
        LocalModules local,
        Records records,
        Handler.Action markOutdated)
        implements Feature {
    @Override
    public void register(Handlers handlers) {
        handlers.addPrecondition(new ExpectedState(context));
        handlers.addPrecondition(new PrimAcceptance(context, local));
        new AllNodesHandlers(context).register(handlers);
        new StartHandlers(context, boots, records).register(handlers);
        new KeepHandlers(context, local, records, markOutdated, new TimedTasks())
                .register(handlers);
        new StopHandlers(context, boots, records).register(handlers);
        new WaitHandlers(context, boots, records).register(handlers);
        new CleanHandlers(context, boots, records).register(handlers);
        new LoopHandlers(context).register(handlers);
        new SwitchHandlers(context, board, records).register(handlers);
        new FarmHandlers(context).register(handlers);
    }
}
