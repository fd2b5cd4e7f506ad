package safekit.node.admin.maintenance;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.MaintenanceOperations;
import safekit.api.catalog.ServiceOperations;
import safekit.api.control.ControlPlan;
import safekit.api.control.RepairPlan;
import safekit.core.base.ModuleState;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.ha.maintenance.Window;
import safekit.node.admin.control.AllNodesHandlers;
import safekit.node.admin.control.NodeControl;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;

/**
 * Begins and ends a repair (docs/manual/repair.md). A repair is a maintenance window in which
 * module processes skip their start scripts. The primary is chosen by an ordinary start, so the
 * generation rules and the split-brain protection apply as always.
 */
record RepairHandlers(DaemonContext context, MaintenanceKeeper keeper) {
    void register(Handlers handlers) {
        handlers.addAction(MaintenanceOperations.REPAIR, this::begin);
        handlers.addAction(MaintenanceOperations.REPAIR_NODE, this::openWindow);
        handlers.guard(ControlOperations.MODULE_START, this::end);
        handlers.guard(MaintenanceOperations.MAINTENANCE_ON, this::refuse);
        handlers.guard(ControlOperations.RESTART, this::refuse);
        handlers.guard(ControlOperations.SWAP, this::refuse);
        handlers.guard(ServiceOperations.RESTART, this::refuse);
        for (var start :
                List.of(
                        ControlOperations.START,
                        ControlOperations.PRIM,
                        ControlOperations.PRIMFORCE)) {
            handlers.guard(start, this::remind);
        }
    }

    private void begin(Call call) throws IOException, CommandFailed {
        var nodes = new NodeControl(context, call);
        stopFailingApplication(nodes, call);
        ControlPlan.Situation known = nodes.situation();
        Window before = window(call);
        var chosen = new ArrayList<>(RepairPlan.nodes(known, before.isRepair()));
        // The other node goes first, so that nothing has changed if it refuses.
        String own = context.cluster().required().ownNode();
        chosen.sort(Comparator.comparing(own::equals));
        for (String node : chosen) {
            nodes.run(node, MaintenanceOperations.REPAIR_NODE.arguments(), "is under repair");
        }
        if (before.on() && !before.isRepair()) {
            call.warn(
                    "Note: the repair replaces the maintenance that %s started."
                            .formatted(before.author()));
        }
        try {
            for (String node : chosen) {
                if (known.needsStart(node)) {
                    nodes.start(node);
                }
            }
            for (String node : chosen) {
                nodes.run(
                        node,
                        ControlOperations.WAITSTART.arguments(),
                        "has started without the application");
            }
        } catch (CommandFailed failed) {
            call.warn(
                    "Note: %s stays under repair, without its application and without failover. Fix the error below and repeat this command, or end the repair with: %s"
                            .formatted(call.module(), moduleStart(call)));
            throw failed;
        }
        String primary = chosen.size() == 1 ? chosen.getFirst() : nodes.situation().newest();
        call.step(
                "You can now edit the replicated files on %s:"
                        .formatted(primary == null ? "the primary" : primary));
        ModuleConfig config = context.modules().readable(call.module());
        if (config != null) {
            FreedDirectories.of(config).forEach(directory -> call.step("    " + directory));
        }
        call.step("A shell that is already in such a directory must enter it again: cd \"$PWD\"");
        call.step("Then start the application with: " + moduleStart(call));
    }

    /**
     * A module that escalates never stops by itself. The secondary stops first, so nothing fails
     * over.
     */
    private static void stopFailingApplication(NodeControl nodes, Call call)
            throws IOException, CommandFailed {
        ControlPlan.Situation known = nodes.situation();
        String primary = known.newest();
        if (primary != null
                && known.isReplicated()
                && nodes.member(primary).problems().stream()
                        .anyMatch(each ->
                                each.module().equals(call.module())
                                        && each.code() == ProblemCode.APPLICATION_FAILING
                                        && each.severity() == Severity.CRITICAL)) {
            nodes.run(primary, ControlOperations.MODULE_STOP.arguments(), "has stopped retrying");
        }
    }

    private void openWindow(Call call) throws IOException, CommandFailed {
        long now = System.currentTimeMillis();
        Window _ =
                keeper.change(
                        context.configured(call), old -> old.openedForRepair(now, call.author()));
        keeper.requireApplied(call.module());
    }

    /**
     * The first step of {@code module start}. The application starts while the other node is
     * stopped, so that another failure does not move the newest data there.
     */
    private void end(Call call) throws IOException, CommandFailed {
        if (!window(call).isRepair()) {
            return;
        }
        var nodes = new NodeControl(context, call);
        ControlPlan.Situation known = nodes.situation();
        AllNodesHandlers.checkDiscard(call, known);
        String source = call.find(ControlOperations.SOURCE);
        ControlPlan plan =
                source == null ? ControlPlan.start(known) : ControlPlan.startFrom(source, known);
        String first = plan.nodes().getFirst();
        int seconds = call.get(ControlOperations.NODE_TIMEOUT);
        boolean isPrimary = known.of(first).state().state().serves();
        if (isPrimary) {
            for (String secondary : known.where(each -> each.is(ModuleState.SECOND))) {
                nodes.stop(secondary, seconds);
            }
        }
        nodes.run(
                first,
                MaintenanceOperations.MAINTENANCE_OFF.arguments(),
                "is no longer under repair");
        if (isPrimary) {
            nodes.run(
                    first,
                    ControlOperations.WAITSTART
                            .arguments()
                            .with(ControlOperations.TIMEOUT, seconds),
                    "has run its start scripts");
        }
    }

    private void refuse(Call call) throws IOException, CommandFailed {
        if (window(call).isRepair()) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "%s is refused while %s is under repair"
                                    .formatted(call.operation().name(), call.module()))
                    .advise("To end the repair and start the application: %s", moduleStart(call));
        }
    }

    private void remind(Call call) throws IOException, CommandFailed {
        // A step of another command has an explicit user, and that command explains itself.
        if (!call.has(Common.USER) && window(call).isRepair()) {
            call.warn(
                    "Note: %s is under repair, so its application does not start until you run: %s"
                            .formatted(call.module(), moduleStart(call)));
        }
    }

    private Window window(Call call) throws IOException, CommandFailed {
        return keeper.window(context.modules().home(Modules.valid(call.module())));
    }

    private static String moduleStart(Call call) {
        return "safekit module start -m " + call.module();
    }
}
