package safekit.node.admin.arbiter;

import java.io.IOException;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.catalog.ArbiterOperations;
import safekit.api.catalog.CompareOperations;
import safekit.api.catalog.WitnessOperations;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.Repair;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.problem.ProblemBoard;

/** Stores the locks of other nodes' mirrors, and adds and removes arbiters and witnesses. */
public record ArbiterFeature(ArbiterChange changes, ProblemBoard board) implements Feature {
    public ArbiterFeature(DaemonContext context, ProblemBoard board, SharedEntries store) {
        this(new ArbiterChange(context, new Buckets(context.home(), store)), board);
    }

    @Override
    public void register(Handlers handlers) {
        new LockStore(changes.context().home().arbiter()).register(handlers, board);
        changes.buckets().register(handlers);
        handlers.addAction(ArbiterOperations.ADD, changes::add);
        handlers.add(CompareOperations.ARBITER, changes::compare);
        handlers.addAction(ArbiterOperations.REMOVE, changes::remove);
        handlers.addAction(ArbiterOperations.PROBE, _ -> {});
        var witnesses = new WitnessChange(changes.context(), changes);
        handlers.addAction(WitnessOperations.ADD, witnesses::add);
        handlers.addAction(WitnessOperations.REMOVE, witnesses::remove);
        handlers.add(WitnessOperations.TRIAL, WitnessTrial::runHere);
    }

    @Override
    public List<Repair> repairs(Call call) throws IOException, CommandFailed {
        return new WitnessRepairs(changes.context()).find();
    }

    @Override
    public void start() {
        changes.buckets().start(board);
    }
}
