package safekit.node.admin.replica;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.status.Condition;
import safekit.core.ha.site.Move;
import safekit.core.ha.site.Step;
import safekit.core.replication.replica.Promotion;
import safekit.core.web.SharedState;
import safekit.linux.concurrent.Poll;
import safekit.node.admin.data.ResyncHandlers;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.home.ModuleHome;

/**
 * The steps that a node of the pair takes on its own module, when it hands over or rejoins.
 *
 * @param before the record of promotions when the move began
 */
record PairSteps(NodeSteps common, Records records, PairGate gate, SharedState.Entry before)
        implements MoveRun.Steps {
    @Override
    public Move.Event run(Step step) throws IOException, CommandFailed {
        DaemonContext context = common.nodes().context();
        String name = common.module();
        ModuleHome module = context.home().module(name);
        switch (step.action()) {
            case AWAIT_ALONE -> {
                if (!Poll.until(
                        Nodes.QUERY_TIMEOUT,
                        Duration.ofMillis(100),
                        () -> context.states().of(name).state() == ModuleState.ALONE)) {
                    throw new CommandFailed(
                            Code.CONFLICT, "the secondary cannot be stopped, and would take over");
                }
            }
            case STOP_FLUSHED -> new Feed(common.nodes(), module).stopFlushed();
            case VERIFY_SOLE -> {
                if (common.nodes()
                        .condition(step.node(), name)
                        .filter(each -> each.copy() == Condition.Copy.GOOD)
                        .isEmpty()) {
                    throw new CommandFailed(
                            Code.CONFLICT,
                            "the secondary was started meanwhile, and may have taken over");
                }
            }
            case RECORD_FLUSHED ->
                    new Feed(common.nodes(), module)
                            .whileFlushed(point ->
                                    record(Objects.requireNonNull(step.promotion()).at(point)));
            case INVALIDATE -> new ResyncHandlers(context, records).beginOverwrite(module, false);
            default -> {
                return common.run(step);
            }
        }
        return new Move.Event.Done();
    }

    private void record(Promotion promotion) throws IOException, CommandFailed {
        Replicas replicas = common.replicas();
        if (replicas.promotion(common.module()) != null
                || !replicas.promotionEntry(common.module()).equals(before)) {
            throw new CommandFailed(Code.CONFLICT, "the replica was promoted meanwhile");
        }
        replicas.adoptPromotion(promotion, Math.max(before.version() + 1, promotion.epochMillis()));
        var _ = gate.update(common.module());
    }
}
