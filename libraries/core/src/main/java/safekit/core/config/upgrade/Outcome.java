package safekit.core.config.upgrade;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.status.Condition;

/**
 * Predicts the node reports after a successful step, so that {@link Upgrade#plan} can list all
 * steps in advance.
 */
final class Outcome {
    private Outcome() {}

    static List<NodeReport> of(Step step, List<NodeReport> nodes) {
        return switch (step) {
            case Step.Swap swap -> mapModules(nodes, (node, each) -> swapped(swap, node, each));
            case Step.Restart restart ->
                    nodes.stream()
                            .map(each -> each.node().equals(restart.node()) ? upgraded(each) : each)
                            .toList();
            case Step.Settle ignored -> {
                List<NodeReport> settled = mapModules(nodes, (_, each) -> settled(each, nodes));
                yield mapModules(settled, (_, each) -> paired(each, settled));
            }
            case Step.End ignored -> nodes;
        };
    }

    private static List<NodeReport> mapModules(
            List<NodeReport> nodes,
            BiFunction<String, NodeReport.Module, NodeReport.Module> change) {
        var reports = new ArrayList<NodeReport>();
        for (NodeReport node : nodes) {
            String name = node.node();
            var modules = node.modules().stream().map(each -> change.apply(name, each)).toList();
            reports.add(
                    new NodeReport(
                            name, node.silence(), node.running(), node.installed(), modules));
        }
        return reports;
    }

    private static NodeReport.Module swapped(
            Step.Swap swap, String node, NodeReport.Module module) {
        if (!module.name().equals(swap.module())) {
            return module;
        }
        if (node.equals(swap.from())) {
            return withState(module, ModuleState.SECOND);
        }
        return node.equals(swap.to()) ? withState(module, ModuleState.PRIM) : module;
    }

    private static NodeReport upgraded(NodeReport node) {
        return new NodeReport(node.node(), "", node.installed(), node.installed(), node.modules());
    }

    private static NodeReport.Module withState(NodeReport.Module module, ModuleState state) {
        Substate substate = state == ModuleState.WAIT ? Substate.NotReady : Substate.Ready;
        return new NodeReport.Module(
                module.name(),
                module.mode(),
                Condition.running(
                        new DisplayState(state, substate), module.condition().copy(), -1, ""),
                false);
    }

    /** Predicts the final state of a module that is in transition. */
    private static NodeReport.Module settled(NodeReport.Module module, List<NodeReport> nodes) {
        ModuleState state = module.condition().state().state();
        if (!module.isInTransition()) {
            return module;
        }
        if (state != ModuleState.WAIT && state != ModuleState.STOP) {
            return withState(module, state);
        }
        if (module.mode() != Mode.MIRROR) {
            return withState(module, ModuleState.UP);
        }
        return withState(module, isActive(module, nodes) ? ModuleState.SECOND : ModuleState.WAIT);
    }

    static boolean isActive(NodeReport.Module module, List<NodeReport> nodes) {
        return module.instances(nodes).anyMatch(NodeReport.Module::serves);
    }

    /** Turns ALONE into PRIM for a mirror whose other node is up to date (SECOND). */
    private static NodeReport.Module paired(NodeReport.Module module, List<NodeReport> nodes) {
        boolean hasSecondary =
                module.instances(nodes).anyMatch(each -> each.is(ModuleState.SECOND));
        return module.is(ModuleState.ALONE) && hasSecondary
                ? withState(module, ModuleState.PRIM)
                : module;
    }
}
