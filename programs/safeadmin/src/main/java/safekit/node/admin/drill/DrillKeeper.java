package safekit.node.admin.drill;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.drill.Drill;
import safekit.core.ha.drill.DrillRecord;
import safekit.core.ha.drill.DrillRecord.Phase;
import safekit.core.ha.drill.DrillRecovery.Move;
import safekit.core.ha.drill.DrillView;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.cluster.Cluster;
import safekit.node.problem.ProblemBoard;

/**
 * Finishes the drills that have lost their job. It gives commands only on its own node, and only
 * while the other node confirms that no administrator has acted there. Used by one thread of the
 * board.
 */
final class DrillKeeper implements ProblemBoard.Source {
    private final DaemonContext context;
    private final DrillStore store;
    private final DrillAgent agent;
    private final Map<Drill.Setup, Restorer> restorers = new HashMap<>();

    DrillKeeper(DaemonContext context, DrillStore store, DrillAgent agent) {
        this.context = context;
        this.store = store;
        this.agent = agent;
    }

    @Override
    public List<Problem> find() throws IOException {
        Cluster cluster = context.cluster().current();
        Map<String, DrillRecord> unfinished = store.unfinished();
        restorers.keySet().removeIf(setup -> !unfinished.containsKey(setup.module()));
        var notices = new ArrayList<Problem>();
        for (DrillRecord stored : unfinished.values()) {
            Drill.Setup setup = stored.drill().setup();
            if (agent.coordinated().contains(setup.module())) {
                Problem notice = ProblemCode.DRILL_RUNNING.here().in(setup.module());
                Fix cancel = Fix.run("safekit job cancel " + setup.id()).when("drill.cancel");
                notices.add(notice.with("author", setup.author()).fixedBy(cancel));
            } else if (cluster != null && !context.supervisor().isClosing()) {
                Problem notice =
                        ProblemCode.DRILL_RESTORING
                                .here()
                                .in(setup.module())
                                .with("primary", setup.primary());
                try {
                    if (recover(stored, cluster.ownNode())) {
                        notices.add(notice);
                    }
                } catch (DrillStopped obstacle) {
                    var why = obstacle.problem().parameters().getOrDefault("reason", Text.empty());
                    notices.add(notice.with("obstacle", why));
                }
            }
        }
        return notices;
    }

    /** Makes at most one move. Returns whether the roles are still to be restored. */
    private boolean recover(DrillRecord known, String self) throws IOException, DrillStopped {
        Drill.Setup setup = known.drill().setup();
        var nodes = new DrillNodes(context.client(), setup.module(), setup.id());
        Restorer restorer = restorers.computeIfAbsent(setup, _ -> new Restorer(nodes));
        String other = setup.peerOf(self);
        DrillView peer;
        try {
            peer = nodes.view(other);
        } catch (DrillStopped unreachable) {
            if (orphan(known).phase() == Phase.OPEN) {
                throw unreachable;
            }
            nodes.run(self, DrillAgent.Task.CLOSE, "");
            return false;
        }
        if (peer.coordinating()) {
            return false;
        }
        DrillRecord stored =
                orphan(store.update(known, each -> each.mergedWith(other, peer.stored())));
        if (stored.phase() == Phase.OPEN) {
            DrillView.Status own = nodes.view(self).status();
            Move move =
                    self.equals(setup.primary())
                            ? restorer.next(stored.drill(), own, peer.status())
                            : restorer.next(stored.drill(), peer.status(), own);
            if (move == Move.DONE) {
                var _ = store.update(stored, DrillRecord::restored);
            } else if (move != Move.GIVE_UP) {
                if (move.node(setup).equals(self)) {
                    restorer.make(move, setup);
                }
                return true;
            }
        }
        nodes.run(self, DrillAgent.Task.CLOSE, "");
        return false;
    }

    private DrillRecord orphan(DrillRecord known) throws IOException {
        agent.endSilence(known.drill().setup().module());
        return store.update(known, each -> each.orphaned(System.currentTimeMillis()));
    }
}
