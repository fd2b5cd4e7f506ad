package safekit.core.ha.maintenance;

import java.util.ArrayList;
import java.util.List;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.problem.Impact;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.status.Condition;

/**
 * What {@code safekit node drain} does with each module of a node. If there is any refusal, it does
 * nothing.
 *
 * @param swap the mirrors whose secondary takes over
 * @param stop the farms that the other nodes continue serving
 * @param stay the light modules, which run on each node for itself
 * @param refusals why the node cannot be drained now
 */
public record DrainPlan(
        List<String> swap, List<String> stop, List<String> stay, List<String> refusals) {
    /**
     * A module of the node that is to be drained.
     *
     * @param peers the other reachable nodes that have it
     */
    public record Module(String name, Mode mode, Condition here, List<Peer> peers) {}

    /**
     * A module on another node.
     *
     * @param obstacle why the node cannot run the application whatever its state is, such as "is
     *     drained"; empty if it can
     */
    public record Peer(String node, Condition condition, String obstacle) {}

    public static DrainPlan of(List<Module> modules) {
        var plan =
                new DrainPlan(
                        new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        modules.forEach(plan::add);
        return plan;
    }

    /** The {@link Peer#obstacle} that follows from the problems that a node reports. */
    public static String obstacle(String node, String module, List<Problem> problems) {
        return problems.stream()
                .filter(each -> each.module().equals(module))
                .filter(each -> each.impact() != Impact.NONE)
                .map(each -> "reports a problem: " + each.reportedBy(node).what())
                .findFirst()
                .orElse("");
    }

    private void add(Module module) {
        ModuleState state = module.here().state().state();
        if (state == ModuleState.STOP && module.mode() != Mode.MIRROR) {
            return;
        }
        switch (module.mode()) {
            case LIGHT -> stay.add(module.name());
            case FARM -> {
                if (state.serves()) {
                    requireReplacement(module, ModuleState.UP, "no other node serves the farm");
                }
                stop.add(module.name());
            }
            case MIRROR -> addMirror(module, state);
        }
    }

    private void addMirror(Module module, ModuleState state) {
        boolean servedElsewhere =
                module.peers().stream().anyMatch(each -> each.condition().state().state().serves());
        boolean replicated = module.here().copy() != Condition.Copy.NONE;
        String onlyData = "this node holds the only up-to-date data";
        if (servedElsewhere && !state.serves()) {
            return;
        }
        if (module.here().state().substate() == Substate.Transient) {
            refuse(module, "it is changing its state (%s)".formatted(module.here().state()));
        } else if (state == ModuleState.PRIM) {
            requireReplacement(module, ModuleState.SECOND, "its secondary is not ready");
            swap.add(module.name());
        } else if (state.serves()) {
            refuse(module, replicated ? onlyData : "it has no secondary that could take over");
        } else if (module.here().copy() == Condition.Copy.GOOD) {
            refuse(module, onlyData);
        }
    }

    private void requireReplacement(Module module, ModuleState state, String otherwise) {
        List<Peer> ready =
                module.peers().stream()
                        .filter(each -> each.condition().state().state() == state)
                        .filter(each -> each.condition().state().isReady())
                        .toList();
        if (ready.isEmpty()) {
            refuse(module, otherwise);
        } else if (ready.stream().noneMatch(each -> each.obstacle().isEmpty())) {
            refuse(module, ready.getFirst().node() + " " + ready.getFirst().obstacle());
        }
    }

    private void refuse(Module module, String why) {
        refusals.add(module.name() + ": " + why);
    }
}
