package safekit.node.admin.maintenance;

import java.io.IOException;
import safekit.node.admin.health.ApplicationPackages;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.supervision.BootStarts;
import safekit.node.admin.platform.table.LocalModules;
import safekit.node.problem.ProblemBoard;

/** Maintenance mode, repairs and draining a node. */
public final class MaintenanceFeature implements Feature {
    private final DaemonContext context;
    private final ProblemBoard board;
    private final BootStarts boots;
    private final LocalModules local;
    private final MaintenanceKeeper keeper;

    public MaintenanceFeature(
            DaemonContext context, ProblemBoard board, BootStarts boots, LocalModules local) {
        this.context = context;
        this.board = board;
        this.boots = boots;
        this.local = local;
        keeper =
                new MaintenanceKeeper(
                        context.modules(), context.supervisor(), context.members(), board);
    }

    public DrainMark drain() {
        return keeper.drain();
    }

    @Override
    public void register(Handlers handlers) {
        var runs =
                new CommandRuns(
                        context.modules(), context.states(), keeper, new ApplicationPackages());
        new MaintenanceHandlers(context, keeper, runs).register(handlers);
        new RepairHandlers(context, keeper).register(handlers);
        new DrainHandlers(context, board, local, keeper).register(handlers);
    }

    @Override
    public void recover() {
        boolean _ = keeper.reconcile();
    }

    @Override
    public void beforeBootStarts(boolean isNewBoot) throws IOException {
        keeper.start(boots, isNewBoot);
    }

    @Override
    public void membersChanged() {
        keeper.wake();
    }

    @Override
    public void modulesChanged() {
        keeper.wake();
    }

    @Override
    public void beforeModuleStart(String module) {
        boolean _ = keeper.reconcile();
    }

    @Override
    public void close() {
        keeper.close();
    }
}
