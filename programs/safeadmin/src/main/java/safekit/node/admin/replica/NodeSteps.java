package safekit.node.admin.replica;

import java.io.IOException;
import safekit.api.CommandFailed;
import safekit.api.catalog.ControlOperations;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.status.Condition;
import safekit.core.ha.site.Move;
import safekit.core.ha.site.ReplicaMove;
import safekit.core.ha.site.Step;
import safekit.node.local.Reporter;

/** The steps of a move that any node can ask of the pair, and those that change the records. */
record NodeSteps(Nodes nodes, Replicas replicas, String module, Reporter reporter)
        implements MoveRun.Steps {
    @Override
    public Move.Event run(Step step) throws IOException, CommandFailed {
        String node = step.node();
        switch (step.action()) {
            case STOP -> nodes.stop(node, module);
            case START -> start(node);
            case PRIM -> nodes.run(node, ControlOperations.PRIM.forModule(module));
            case PRIMFORCE -> {
                reporter.step("Starting %s on %s".formatted(module, node));
                nodes.run(
                        node,
                        ControlOperations.PRIMFORCE
                                .forModule(module)
                                .with(ControlOperations.AT_ONCE, true));
            }
            case RESYNC ->
                    nodes.run(
                            node,
                            ControlOperations.SECOND
                                    .forModule(module)
                                    .with(ControlOperations.FULLSYNC, true));
            case AWAIT_APPLICATION -> {
                nodes.run(node, ControlOperations.WAITSTART.forModule(module));
                nodes.run(node, ControlOperations.SERVING.forModule(module));
            }
            case RECORD -> replicas.setPromotion(module, step.promotion());
            case RECORD_SOLE_COPY -> replicas.setSoleCopy(module, node.isEmpty() ? null : node);

            case LOOK -> {
                return new Move.Event.Seen(
                        new ReplicaMove(nodes.conditions(module), null), nodes.own());
            }
            default -> throw new IllegalArgumentException(step.action() + " belongs to one site");
        }
        return new Move.Event.Done();
    }

    private void start(String node) throws IOException, CommandFailed {
        Condition condition = nodes.conditions(module).get(node);
        if (condition == null || condition.is(ModuleState.STOP)) {
            nodes.run(node, ControlOperations.START.forModule(module));
        }
    }
}
