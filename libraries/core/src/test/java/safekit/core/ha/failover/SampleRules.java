package safekit.core.ha.failover;

import static safekit.core.ha.failover.Expression.equal;

import java.util.List;
import java.util.stream.Stream;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.ha.failover.Expression.And;
import safekit.core.ha.failover.Expression.Not;
import safekit.core.ha.failover.Expression.Or;
import safekit.core.ha.failover.Rule.Group;

/** Rules with nested conditions. In the product, the state machine makes these decisions. */
final class SampleRules {
    private SampleRules() {}

    /**
     * The rules of a module with replicated directories. A node that starts waits until it knows
     * that its data is the newest: the other node's resources are unknown until that node tells
     * them, and {@code rfs.uptodate} is init while this node still asks, which keeps the start in
     * WAIT Transient.
     */
    static List<Rule> ofReplication() {
        return List.of(
                component("rfs_notuptodate_server", dataNotUptodate()),
                component("degraded_server", equal("remote.rfs.degraded", Resources.UP)));
    }

    private static Expression dataNotUptodate() {
        var peerServes =
                Stream.of(ModuleState.ALONE, ModuleState.PRIM)
                        .flatMap(state ->
                                Stream.of(Substate.Transient, Substate.Ready)
                                        .map(substate -> new DisplayState(state, substate)))
                        .map(state -> equal("remote.state.local", state.toString()))
                        .reduce(Or::new)
                        .orElseThrow();
        return new And(
                equal("rfs.uptodate", Resources.DOWN),
                new Not(new And(equal("remote.rfs.uptodate", Resources.UP), peerServes)));
    }

    private static Rule component(String label, Expression condition) {
        return new Rule(label, Group.COMPONENT, condition, RuleAction.wait);
    }
}
