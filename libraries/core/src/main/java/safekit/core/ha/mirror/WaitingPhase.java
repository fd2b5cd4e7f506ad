package safekit.core.ha.mirror;

import java.util.List;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.generation.GenerationComparison.Relation;
import safekit.core.ha.generation.GenerationComparison.Source;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.PairRole;
import safekit.core.ha.generation.PolicyMatch;
import safekit.core.ha.generation.PolicyTransitions;
import safekit.core.ha.generation.Standing;
import safekit.core.ha.protection.Protection;

/**
 * Decides whether a starting node becomes primary, joins its active peer, or keeps waiting. It
 * queries the peer on each pulse. If the peer answers, {@link GenerationComparison} compares their
 * data. If the peer is unreachable, the node becomes primary only if the peer cannot have newer
 * data (docs/generations.md, section 4).
 *
 * <p>Examples, with the command {@code start}:
 *
 * <pre>
 * this node was                its peer      this node
 * PRIM, and lost power         is active     joins the peer
 * ALONE, and was stopped       is silent     becomes primary: nobody can have newer data
 * SECOND, and was stopped      is silent     waits: the peer may have newer data
 * PRIM; both lost power        starts too    becomes primary: the data is the same, and it was PRIM
 * PRIM; both lost power        is silent     becomes primary if an arbiter grants the lock
 * </pre>
 */
final class WaitingPhase extends StartupPhase {
    static final String OUTDATED_RULE = "rfs_notuptodate_server";

    /** Whether only the peer or an administrator can end the wait. */
    private boolean blocked;

    /** Whether this node has lost a split brain, and keeps what clients did here. */
    private boolean keepsData;

    WaitingPhase(StartAttempt attempt) {
        super(attempt);
    }

    @Override
    Phase id() {
        return Phase.WAITING;
    }

    /** Whether a failover rule, or a disk that has just failed or hangs, delays any decision. */
    boolean isHeld() {
        return node.switches.holdStart() || node.obstacles.isPausing() || node.disk.hangs();
    }

    /** Whether the command {@code second} would end the wait. */
    boolean awaitsSecond() {
        return keepsData || attempt().isHeldByPolicy();
    }

    // ---- the peer does not answer

    @Override
    void onTick(boolean pulse) {
        if (pulse) {
            node.queries.send();
        }
        String obstacle = attempt().is(Command.keep) ? PrimCheck.obstacleToKeep(node) : "";
        if (!obstacle.isEmpty()) {
            refusePrim(obstacle); // By the time that it has gone, the peer may have served again.
            return;
        }
        if (isHeld()) {
            return;
        }
        if (attempt().is(Command.keep) || attempt().request().atOnce()) {
            // The administrator vouches for the silence, so a few unanswered queries are enough.
            if (since(node.detector.unansweredSince()) >= settings().suspicionNanos()) {
                decidePrimWithoutPeer();
            }
            return;
        }
        if (wantsPermit() && !node.rejected.provePeerAlive() && !node.arbiter.isDiskRestored()) {
            node.permit.request();
            if (node.permit.isGranted()) {
                promote("the peer is silent and cannot go on");
            }
            return;
        }
        boolean unreachable = node.detector.isUnreachable();
        if (unreachable) {
            attempt().clearPolicyRule();
        }
        boolean mayDecide =
                !node.queries.isReserved()
                        && !node.witness.isOutvoted()
                        && (!attempt().wasToldToWait() || acceptsOlderData());
        if (unreachable && mayDecide) {
            decideWithoutPeer();
        } else if (canRefuseEarly()) {
            decideWithRejectedPeer();
        }
    }

    /** Whether this node requests a permit without being told to. */
    private boolean wantsPermit() {
        // After a start, the peer gets one timeout to boot, or to take the lock first.
        boolean due =
                node.permit.hasLeftRoleAfterRefusal()
                        || (attempt().is(Command.start)
                                && !attempt().wasToldToWait()
                                && node.detector.isUnreachable());
        return due
                && node.permit.isEligible()
                && (node.switches.isFailoverOn() || generation().lastRole() == PairRole.PRIM);
    }

    private boolean acceptsOlderData() {
        return attempt().is(Command.start) && node.policy.acceptsOlderData();
    }

    /**
     * Whether {@code prim} or {@code second} can be refused before the timeout, because everything
     * that the peer has sent since the query was rejected. A {@code start} keeps waiting.
     */
    private boolean canRefuseEarly() {
        long unansweredSince = node.detector.unansweredSince();
        return (attempt().is(Command.prim) || attempt().is(Command.second))
                && since(unansweredSince) >= settings().suspicionNanos()
                && node.rejected.arrivedAfter(unansweredSince)
                && node.rejected.provePeerAlive();
    }

    private void decideWithoutPeer() {
        if (node.rejected.provePeerAlive() && !attempt().is(Command.primforce)) {
            decideWithRejectedPeer();
        } else if (attempt().isPrim()) {
            decidePrimWithoutPeer();
        } else if (attempt().is(Command.second)) {
            refuseSecond(Message.NO_PRIMARY_TO_JOIN.line("silent"));
        } else if (node.tieBreak.wasAddressTakenLately()) {
            block("the peer is silent, but another machine has the virtual IP address");
        } else if (mayStartAlone()) {
            promote("the peer is silent and cannot have gone on");
        } else if (acceptsOlderData()) {
            log(Message.RESOURCE_UP.line("rfs.uptodate", ResyncPolicy.FORCE_RULE));
            promote("the peer is silent, the data was synchronised lately");
        } else if (node.localCopy.anchorHolds()) {
            block("the peer is silent and may have gone on: wait for it");
        } else {
            block("the directories are not those that this node has served");
        }
    }

    private void decidePrimWithoutPeer() {
        boolean force = attempt().isForced();
        if (!attempt().is(Command.primforce) && node.tieBreak.isAddressTaken()) {
            refusePrim(PrimCheck.ADDRESS_TAKEN);
            return;
        }
        if (!force && !generation().consistent()) {
            refuseInconsistent();
            return;
        }
        if (!force && node.permit.isRequiredForPrim() && !hasNewestData()) {
            String refusal = node.permit.requestForPrim();
            if (refusal != null) {
                refusePrim(
                        "%s; if %s is off and you accept losing its latest changes, %s"
                                .formatted(
                                        refusal,
                                        settings().peerName(),
                                        PrimCheck.forceAdvice(node)));
                return;
            }
            if (!node.permit.isGranted()) {
                return;
            }
        }
        promoteByCommand("the peer is silent and an administrator said prim");
    }

    /** The peer is alive and may be active, so only {@code primforce} could go ahead. */
    private void decideWithRejectedPeer() {
        switch (attempt().request().command()) {
            case prim -> refusePrim(node.rejected.reason());
            case second ->
                    refuseSecond(Message.START_REFUSED.line("second", node.rejected.reason()));
            default -> block("the peer is heard, although it is not understood: wait for it");
        }
    }

    private boolean mayStartAlone() {
        if (settings().replicated() || node.permit.isRequired()) {
            return hasNewestData();
        }
        return NoDataRules.mayStartAlone(generation(), node.switches.isFailoverOn());
    }

    /** Whether the peer cannot have continued without this node. */
    private boolean hasNewestData() {
        GenerationRecord own = generation();
        boolean sole = own.standing() == Standing.SOLE && own.consistent() && own.id() != 0;
        // Without data, a peer may start beside a SOLE node that has dropped its protection.
        boolean exclusive = settings().replicated() || !node.agreement.isUnconfirmed();
        return sole && exclusive && node.localCopy.anchorHolds() && !node.arbiter.isDiskRestored();
    }

    // ---- the peer asks or answers

    /** A node that lets its peer decide discards its own query, or both could become primary. */
    @Override
    void beforeAnswering(Heartbeat query) {
        if (query.prim() && attempt().is(Command.start)) {
            node.queries.startNew();
            node.queries.reserveForPrim();
        }
        if (!settings().replicated()
                && NoDataRules.isHeld(node.status.localState(), node.switches.isFailoverOn())) {
            node.queries.startNew();
        }
    }

    @Override
    void onAnswer(Heartbeat answer) {
        boolean peerPrimGoesFirst = !attempt().isPrim() && answer.prim() && !answer.serving();
        if (node.queries.isReservedForPrim() || peerPrimGoesFirst || isHeld()) {
            return;
        }
        GenerationComparison comparison = node.localCopy.compareWith(answer);
        attempt().onAnswer(comparison);
        keepsData = false;
        if (attempt().isPrim()) {
            decidePrim(answer, comparison);
        } else if (answer.serving()) {
            meetActivePeer(answer);
        } else if (attempt().is(Command.second)) {
            refuseSecond(Message.NO_PRIMARY_TO_JOIN.line("not primary"));
        } else if (answer.phase().isIdle()) {
            meetIdlePeer(answer, comparison);
        }
        if (isCurrent()) {
            node.queries.startNew();
        }
    }

    private void decidePrim(Heartbeat answer, GenerationComparison comparison) {
        var check = new PrimCheck(node, answer, comparison);
        boolean force = attempt().isForced();
        String refusal = check.conflictWithPeer();
        if (refusal == null && !force) {
            if (!generation().consistent()) {
                refuseInconsistent();
                return;
            }
            refusal = check.dataLoss();
        }
        if (refusal != null) {
            refusePrim(refusal);
        } else {
            promoteByCommand("an administrator said " + attempt().request().command());
        }
    }

    private void meetIdlePeer(Heartbeat answer, GenerationComparison comparison) {
        Relation relation = comparison.relation();
        boolean wins =
                settings().replicated()
                        ? comparison.source() == Source.SELF
                        : NoDataRules.wins(generation(), node.switches.isFailoverOn(), answer);
        if (wins && !(attempt().isReceiverOnly() && answer.grant())) {
            promote("asked the peer, this node's data wins: " + relation);
            return;
        }
        if (!blocked && settings().replicated() && comparison.source() == Source.NOBODY) {
            adviseOnConflict(answer, comparison);
        }
        block(
                relation == Relation.FIRST_PAIRING
                        ? "neither node was ever primary: run prim where the data is"
                        : "asked the peer, this node's data does not win: " + relation);
    }

    /** Each node may have data that the other lacks, so an administrator must choose. */
    private void adviseOnConflict(Heartbeat answer, GenerationComparison comparison) {
        if (comparison.relation() == Relation.WENT_BACK) {
            log(node.status.choice(Message.BOTH_WENT_ON));
        } else if (comparison.isDiverged()
                && generation().consistent()
                && answer.generation().consistent()) {
            log(node.status.choice(Message.BOTH_SERVED_ALONE));
        }
    }

    // ---- joining an active peer

    private void meetActivePeer(Heartbeat answer) {
        ModuleCommand request = attempt().request();
        if (request.since() != 0 && node.localCopy.hasSameDirectories(answer)) {
            because("an administrator trusts this node except for what is newer than a date");
            persist(PolicyTransitions.trustedUntil(generation(), request.since()));
        }
        GenerationComparison comparison = node.localCopy.compareWith(answer);
        boolean discardsOwnData =
                (attempt().is(Command.second) && request.fullsync())
                        || answer.generation().overrules(generation());
        if (!checkCompatible(answer, comparison, discardsOwnData)) {
            return;
        }
        attempt().applyPolicy();
        keepsData =
                attempt().is(Command.start) && node.splitBrain.keepsDataFrom(answer, comparison);
        if (awaitsSecond()) {
            return;
        }
        boolean receives =
                discardsOwnData || comparison.source() == Source.PEER || !settings().replicated();
        blocked = answer.degraded() || !(receives || comparison.relation() == Relation.UNRELATED);
        boolean peerReady = !answer.inDoubt() && !answer.degraded();
        if (receives && peerReady && node.retry.isDue() && attempt().prepareResync()) {
            node.retry.onRequested();
            because("the peer serves and its data wins (" + comparison.relation() + ")");
            node.session.connectTo(answer);
        }
    }

    /** Stops the module and returns false if no resync from this peer is possible. */
    private boolean checkCompatible(
            Heartbeat answer, GenerationComparison comparison, boolean discardsOwnData) {
        Relation relation = comparison.relation();
        if (relation == Relation.POLICY_BROKEN) {
            refusePolicy(answer.generation());
            return false;
        }
        if (!settings().replicated()) {
            return true;
        }
        if (!node.localCopy.hasSameDirectories(answer)) {
            log(Message.DIRECTORIES_DIFFER.line());
            setResource(ResyncRetry.FAILED, "true", ResyncRetry.BY);
            refuse("the nodes do not replicate the same");
            return false;
        }
        boolean peerRestored =
                relation == Relation.WENT_BACK && comparison.source() == Source.NOBODY;
        if (discardsOwnData && (relation == Relation.UNRELATED || peerRestored)) {
            because("an administrator gives this node's data up");
            node.localCopy.startOver(generation().givenUp());
        } else if (relation == Relation.UNRELATED) {
            node.retry.onRefused();
            refuse(
                    "the data of the two nodes is unrelated",
                    Message.SYNCHRONIZATION_IMPOSSIBLE.line());
            return false;
        } else if (peerRestored && !blocked) {
            log(node.status.choice(Message.PEER_WENT_BACK));
        }
        return true;
    }

    @Override
    void onStreamUp() {
        if (node.detector.peerIs(Heartbeat::serving)) {
            Heartbeat status = node.messenger.status(node.session.peerIncarnation());
            emit(new Effect.SendControl(new Control.Join(status)));
        }
    }

    @Override
    void onStreamDown(String why) {
        node.retry.onRequestLost();
        node.session.reportConnectFailure(why);
    }

    @Override
    void onControl(Control control) {
        // A late answer may come from a stream that this node has just closed to reconnect.
        if (control instanceof Control.Begin begin
                && node.session.isStreamUp()
                && node.session.isWithSenderOf(begin.sender())
                && (attempt().is(Command.start) || attempt().is(Command.second))) {
            node.enter(new ResyncingPhase(node)).begin(begin);
        }
    }

    @Override
    void onReplicationFailed(String why) {
        node.localCopy.markPossiblyIncomplete();
    }

    // ---- outcomes

    private void promote(String reason) {
        node.enter(new PromotingPhase(attempt(), false)).begin(reason);
    }

    private void promoteByCommand(String reason) {
        if (!node.localCopy.anchorHolds()) {
            because("an administrator wants other data to be served: a new beginning");
            node.localCopy.startOver(PolicyTransitions.full(generation().forgotten()));
        }
        node.enter(new PromotingPhase(attempt(), true)).begin(reason);
    }

    private void block(String reason) {
        if (!blocked) {
            blocked = true;
            because(reason);
        }
    }

    private void refusePrim(String why) {
        refuse(
                "prim refused: " + why,
                Message.START_REFUSED.line(attempt().is(Command.keep) ? "keep" : "prim", why),
                Message.PRIM_ABORTED.line());
    }

    private void refuseInconsistent() {
        refuse(
                "prim refused: the data is a mixture",
                Message.DATA_INCONSISTENT.line(),
                Message.HINT_PRIMFORCE.line(),
                Message.PRIM_ABORTED.line());
    }

    private void refuseSecond(LogLine refusal) {
        refuse(refusal.text(), refusal);
    }

    private void refusePolicy(GenerationRecord sender) {
        node.run().notePolicyConflict();
        node.retry.onRefused();
        String why = PolicyMatch.why(sender, generation());
        refuse(
                "the policy of the synchronization cannot be applied: " + why,
                Message.EXTERNAL_IMPOSSIBLE.line(why),
                Message.HINT_EXTERNAL.line());
    }

    /** The first resync would destroy files of which no copy could be saved. */
    void refuseFirstResync(String why) {
        refuse(
                "the first resync is refused: " + why,
                Message.FIRST_RESYNC_REFUSED.line(why, LogLine.MODULE));
    }

    private void refuse(String reason, LogLine... lines) {
        because(reason);
        List.of(lines).forEach(this::log);
        node.run().end(StopMode.STOP);
    }

    // ---- what users see

    /** The rule that holds this node in WAIT NotReady; empty while it is only in transit. */
    String waitRule() {
        if (!node.switches.waitRule().isEmpty()) {
            return node.switches.waitRule();
        }
        if (attempt().isHeldByPolicy()) {
            return attempt().policyRule();
        }
        if (keepsData) {
            return Protection.SPLIT_BRAIN_RULE;
        }
        boolean silent = node.detector.isSilent();
        if (silent && node.rejected.provePeerAlive()) {
            return RejectedHeartbeats.RULE;
        }
        if (node.permit.isBlocked()) {
            return Protection.WITNESS_RULE;
        }
        boolean wantsPermit = wantsPermit();
        if (wantsPermit || (blocked && silent)) {
            if (node.arbiter.isDiskRestored()) {
                return Protection.RESTORED_RULE;
            }
            if (node.agreement.isUnconfirmed()) {
                return Protection.CHANGED_RULE;
            }
        }
        String protectionRule = wantsPermit ? settings().protection().rule() : "";
        return protectionRule.isEmpty() && blocked ? ruleWhileBlocked(silent) : protectionRule;
    }

    private String ruleWhileBlocked(boolean silent) {
        if (settings().replicated()) {
            boolean peerDegraded = node.detector.peerIs(peer -> peer.degraded() && peer.serving());
            return peerDegraded ? "degraded_server" : OUTDATED_RULE;
        }
        if (silent && node.permit.isRequired()) {
            return Protection.PEER_SILENT_RULE;
        }
        return node.switches.isFailoverOn() ? "" : NoDataRules.FAILOVER_OFF;
    }
}
