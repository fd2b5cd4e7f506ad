package safekit.core.diagnostics.status;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.base.BucketUrl;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.ProtectionState.Kind;
import safekit.core.ha.protection.Protection;

/**
 * Advises on a node that waits because its protection does not let it run the application alone.
 * Forcing it is offered only while the other node is unreachable and not known to hold the lock.
 */
final class ProtectionWait {
    private static final Set<String> RULES =
            Set.of(
                    Protection.ARBITER_RULE,
                    Protection.FENCING_RULE,
                    Protection.WITNESS_RULE,
                    Protection.PEER_SILENT_RULE,
                    Protection.CHANGED_RULE,
                    Protection.RESTORED_RULE);

    private final StatusEvaluator.ModuleView view;
    private final String node;
    private final Condition condition;
    private final ProtectionState protection;

    /** The name of the other node; empty if several nodes are unreachable and it may be any. */
    private final String peer;

    /** Null if the other node is unreachable. */
    private final @Nullable Condition peerCondition;

    ProtectionWait(StatusEvaluator.ModuleView view, String node, Condition condition) {
        this.view = view;
        this.node = node;
        this.condition = condition;
        this.protection = Objects.requireNonNull(condition.protection());

        var others = new ArrayList<>(view.conditions().keySet());
        others.addAll(view.unreported());
        others.remove(node);
        List<String> candidates = others.isEmpty() ? view.unreachable() : others;
        peer = candidates.size() == 1 ? candidates.getFirst() : "";
        peerCondition = view.conditions().get(peer);
    }

    static boolean applies(Condition condition) {
        return (condition.is(ModuleState.WAIT) || condition.isBlocked())
                && RULES.contains(condition.rule())
                && condition.protection() != null;
    }

    /** What the node waits for. */
    Problem describe() {
        if (peerCondition != null
                && peerCondition.state().state().serves()
                && !peerCondition.isBlocked()) {
            return problem(ProblemCode.WAITING_FOR_HEARTBEATS);
        }
        if (condition.isBlocked()) {
            return blocked();
        }
        if (protection.lock().equals(ProtectionState.REMOTE)) {
            Problem lockedOut = problem(ProblemCode.LOCK_HELD_BY_PEER);
            return isPeerStopped() ? lockedOut.fixedBy(view.fix(peer, "start")) : lockedOut;
        }
        return switch (condition.rule()) {
            case Protection.RESTORED_RULE -> forPeer(phrase("peer.restored", node));
            case Protection.CHANGED_RULE -> forPeer(phrase("peer.unconfirmed", node));
            case Protection.PEER_SILENT_RULE, Protection.WITNESS_RULE ->
                    forPeer(phrase("peer.mayRun"));
            default -> forPermit();
        };
    }

    /** While both nodes are reachable, keep stops the other one itself. */
    private Problem blocked() {
        Problem blocked = problem(ProblemCode.WRITES_BLOCKED);
        return peerCondition != null && !isPeerStopped()
                ? blocked.fixedBy(view.keep(node).when("when.withoutPeer", peerName()))
                : forcible(blocked);
    }

    private Problem forPermit() {
        if (protection.isWitnessDown()) {
            return forcible(problem(ProblemCode.WAITING_FOR_WITNESS));
        }
        return protection.kind() == Kind.FENCING
                ? forcible(problem(ProblemCode.WAITING_FOR_FENCING).fixedBy(view.fix(node, "log")))
                : forArbiter();
    }

    private Problem forArbiter() {
        Problem waits =
                problem(ProblemCode.WAITING_FOR_ARBITER).with("arbiter", protection.arbiter());
        if (protection.isUnconfirmed()) {
            return forcible(waits.with("reason", phrase("arbiter.new")));
        }
        if (protection.isDown()) {
            return forcible(
                    waits.with("reason", phrase("arbiter.down"))
                            .fixedBy(
                                    BucketUrl.isMeant(protection.arbiter())
                                            ? view.fix(node, "log")
                                            : Fix.on(protection.arbiter(), "safekit status")));
        }
        return waits.with("reason", phrase("arbiter.asked")).fixedBy(view.fix(node, "why"));
    }

    private Problem forPeer(Text reason) {
        return forcible(problem(ProblemCode.WAITING_FOR_PEER).with("reason", reason));
    }

    private Problem problem(ProblemCode code) {
        return code.on(node)
                .about(peer)
                .with("peer", peerName())
                .fixedBy(view.fix(node, "state -v"));
    }

    private Problem forcible(Problem problem) {
        var steps = new ArrayList<>(problem.remedies());
        if (isPeerStopped()) {
            steps.add(view.fix(peer, "start"));
        } else if (peerCondition == null && view.unreported().isEmpty()) {
            Fix keep = view.keep(node);
            steps.add(
                    condition.rule().equals(Protection.RESTORED_RULE)
                            ? keep.when("when.dataLost", peerName())
                            : keep.when("when.poweredOff", peerName()));
        }
        return problem.fixedBy(steps);
    }

    private boolean isPeerStopped() {
        return peerCondition != null && peerCondition.is(ModuleState.STOP);
    }

    private Text peerName() {
        return peer.isEmpty() ? phrase("peer.unknown") : Text.of(peer);
    }
}
