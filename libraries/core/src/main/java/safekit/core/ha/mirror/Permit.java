package safekit.core.ha.mirror;

import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.PairRole;
import safekit.core.ha.generation.SafetyRule;
import safekit.core.ha.generation.Standing;
import safekit.core.ha.protection.Hold;
import safekit.core.ha.protection.LockAnswer;
import safekit.core.ha.protection.Protection;

/**
 * With a protection, silence is only a reason to request a <i>permit</i> to continue alone: the
 * arbiter's lock, the power-off of the peer (docs/design/arbiter-and-fencing.md), or the {@link
 * TieBreak} by the witness.
 *
 * <pre>
 * the peer is silent; the primary requests the permit before the secondary does
 * the ping of {@code <splitbrain>} is answered, if there is one
 * with fencing, a secondary tests the fence device and gives the primary time to use its own
 * the arbiter grants the lock, the fence agent powers the peer off, or the tie-break ends
 * the disk is synced, and the node continues alone
 * </pre>
 *
 * <p>Any sign of the peer cancels the request. A node that is refused leaves its role and keeps
 * asking. A node that has lost the tie-break is <i>blocked</i> instead: asking again cannot help,
 * so it waits for its peer. A primary whose arbiter is silent too is also blocked, and keeps
 * asking.
 */
final class Permit extends Component {
    private static final String HOLDS_LOCK = " holds the arbiter's lock";

    private enum Stage {
        NONE,
        TESTING_WITNESS,
        TESTING_DEVICE,
        /** A secondary gives the primary time to fence first. */
        DELAYED,
        REQUESTED,
        REFUSED,
        GRANTED
    }

    private Stage stage = Stage.NONE;

    /** When the permit was requested, or refused. */
    private long requestedAt;

    /** Why the last request was refused; empty once the peer has been heard. */
    private String refusal = "";

    /**
     * Whether this node left its role because it was refused, and has not heard its peer since. It
     * cannot have consented that the peer continues alone.
     */
    private boolean leftRoleAfterRefusal;

    /** Whether this node has lost the tie-break, and has not heard its peer since. */
    private boolean blocked;

    /** Whether the last refusal was only the arbiter's silence, as when the switch reboots. */
    private boolean unanswered;

    /**
     * Whether this secondary has lost the primary and the arbiter at once. The ports of a rebooted
     * switch return at different times, so it asks only when the arbiter has been up for a timeout.
     */
    private boolean yields;

    private long fenceToken;
    private long delayedUntil;

    Permit(Node node) {
        super(node);
    }

    /** A node whose protection was removed needs a permit until its peer has removed it too. */
    boolean isRequired() {
        return settings().protection().isOn() || node.agreement.isUnconfirmed();
    }

    /** Whether {@code prim} needs a permit too, so that only {@code primforce} overrides it. */
    boolean isRequiredForPrim() {
        return settings().protection().isArbiter() || node.agreement.isUnconfirmed();
    }

    boolean isGranted() {
        return stage == Stage.GRANTED;
    }

    boolean isRefused() {
        return stage == Stage.REFUSED;
    }

    boolean isBlocked() {
        return blocked
                || (unanswered
                        && primaryOutlastsSilence()
                        && node.isIn(Phase.PRIMARY)
                        && node.run().switchover() == Run.Switchover.NONE);
    }

    /** Its waiting writes and its expiring address keep the clients away from such a primary. */
    private boolean primaryOutlastsSilence() {
        return settings().replicated()
                && settings().addresses()
                && !settings().protection().watchdog();
    }

    boolean isIdle() {
        return stage == Stage.NONE;
    }

    /** Whether a grant of the arbiter would count now. */
    boolean isOpen() {
        return stage == Stage.REQUESTED || stage == Stage.REFUSED;
    }

    boolean awaitsWitness() {
        return stage == Stage.TESTING_WITNESS;
    }

    boolean awaitsFenceAgent(long token) {
        return (stage == Stage.REQUESTED || stage == Stage.TESTING_DEVICE) && fenceToken == token;
    }

    // ---- a node without a role

    boolean hasLeftRoleAfterRefusal() {
        return leftRoleAfterRefusal;
    }

    void setLeftRoleAfterRefusal(boolean waits) {
        leftRoleAfterRefusal = waits;
    }

    /** The peer has been heard, or this node continues alone: no earlier refusal counts. */
    void forgetRefusal() {
        leftRoleAfterRefusal = false;
        blocked = false;
        unanswered = false;
        yields = false;
        refusal = "";
    }

    /** Whether this node has the current data, unless its peer has obtained a permit. */
    boolean isEligible() {
        GenerationRecord own = generation();
        // With fencing, any reboot may have been the peer's doing.
        boolean candidate =
                own.isCandidate()
                        && (settings().protection().isArbiter()
                                || own.protection().candidateBoot() == node.localCopy.bootId());
        // A primary that lost power has every synced write, as a single server would.
        boolean complete =
                node.localCopy.bootHolds()
                        || (candidate
                                && (own.lastRole() == PairRole.PRIM || !settings().replicated()));
        return isRequired()
                && !settings().protection().isWitness()
                && (leftRoleAfterRefusal || candidate)
                && own.standing() == Standing.SHARED
                && own.consistent()
                && node.localCopy.anchorHolds()
                && complete;
    }

    /** Requests the permit on behalf of {@code prim}. Returns why it is refused, or null. */
    @Nullable String requestForPrim() {
        if (node.agreement.isUnconfirmed()) {
            return unconfirmedReason();
        }
        if (node.arbiter.isDiskRestored()) {
            return "this node was restored from a snapshot or backup, so its data is outdated";
        }
        if (isEligible()) {
            yields = false;
            request();
            return isRefused() ? refusal : null;
        }
        return settings().peerName()
                + (node.arbiter.isHeldByPeer() ? HOLDS_LOCK : " may have newer data");
    }

    /** A refused primary keeps fencing while it stops its application, to keep its head start. */
    void continueFencing() {
        if (fencesWhileRestarting() && !node.rejected.provePeerAlive()) {
            request();
        }
    }

    private boolean fencesWhileRestarting() {
        return (node.isIn(Phase.STARTING) || (node.isIn(Phase.STOPPING) && node.run().restarts()))
                && leftRoleAfterRefusal
                && settings().protection().kind() == Protection.Kind.FENCING
                && generation().lastRole() == PairRole.PRIM
                && node.switches.waitRule().isEmpty();
    }

    // ---- the request

    /** Called on each tick while a permit is needed: starts, advances or repeats the request. */
    void request() {
        if (yields && !node.arbiter.hasBeenUpFor(timeout())) {
            return;
        }
        Protection protection = settings().protection();
        long age = since(requestedAt);
        long retry = protection.retryNanos(settings().pulseNanos(), settings().joinRetryNanos());
        boolean testCancelled = awaitsWitness() && !node.witness.isTesting();
        if (isIdle() || testCancelled || (isRefused() && age >= retry)) {
            begin();
        } else if (stage == Stage.DELAYED && now() >= delayedUntil) {
            fence();
        } else if (protection.isArbiter() && age >= protection.timeoutNanos()) {
            if (awaitsWitness()) {
                node.witness.cancelTest();
                onWitnessResult(false);
            } else if (stage == Stage.REQUESTED) {
                onRequestExpired();
            }
        }
        if (protection.isWitness() && stage == Stage.REQUESTED) {
            followTieBreak();
        }
    }

    private void onRequestExpired() {
        boolean silent = !node.arbiter.hasAnsweredAfter(requestedAt);
        refuse(node.arbiter.whyNotGranted(requestedAt));
        unanswered = silent;
        boolean lostTogether =
                node.arbiter.hasAnsweredAfter(node.detector.lastContact() - settings().lossNanos());
        if (silent
                && lostTogether
                && primaryOutlastsSilence()
                && node.phase() instanceof SecondaryRole) {
            yields = true;
        }
    }

    private void followTieBreak() {
        if (node.tieBreak.excludesPeer()) {
            stage = Stage.GRANTED;
            log(Message.TIE_BREAK_WON.line(settings().peerName()));
        } else if (!node.tieBreak.hasRight() && !blocked) {
            blocked = true;
            because("has lost the tie-break");
            log(
                    Message.MAY_NOT_SERVE_ALONE.line(
                            settings().peerName(), node.tieBreak.whyNoRight()));
        }
    }

    private void begin() {
        requestedAt = now();
        if (node.agreement.isUnconfirmed()) {
            refuse(unconfirmedReason());
        } else if (node.witness.isConfigured()) {
            stage = Stage.TESTING_WITNESS;
            node.witness.test();
        } else {
            askArbiterOrFence();
        }
    }

    void onWitnessResult(boolean reached) {
        if (reached) {
            askArbiterOrFence();
        } else {
            node.arbiter.release();
            refuse("the witness does not answer");
        }
    }

    private void askArbiterOrFence() {
        if (!obeys(SafetyRule.PERMIT_BEFORE_ALONE)) {
            stage = Stage.GRANTED;
        } else if (settings().protection().isWitness()) {
            stage = Stage.REQUESTED;
        } else if (settings().protection().isArbiter()) {
            stage = Stage.REQUESTED;
            node.arbiter.acquire();
            because("asks the arbiter for the lock");
        } else if (fencesLast()) {
            stage = Stage.TESTING_DEVICE;
            fenceToken = node.ids.nextToken();
            emit(new Effect.TestFenceDevice(fenceToken));
        } else {
            fence();
        }
    }

    /** Whether this node lets the peer fence first, so that they do not power each other off. */
    boolean fencesLast() {
        return settings().protection().kind() == Protection.Kind.FENCING
                && generation().lastRole() != PairRole.PRIM
                && obeys(SafetyRule.SECONDARY_FENCES_LAST);
    }

    private void fence() {
        stage = Stage.REQUESTED;
        fenceToken = node.ids.nextToken();
        because("fences the peer");
        if (refusal.isEmpty()) {
            log(Message.FENCING_BEGUN.line(settings().peerName()));
        }
        emit(new Effect.FencePeer(fenceToken));
    }

    private void refuse(String why) {
        stage = Stage.REFUSED;
        unanswered = false;
        requestedAt = now();
        because(why);
        if (!why.equals(refusal)) {
            refusal = why;
            log(Message.MAY_NOT_SERVE_ALONE.line(settings().peerName(), why));
        }
    }

    private String unconfirmedReason() {
        return "the protection against split brain has changed, and %s has not confirmed the change"
                .formatted(settings().peerName());
    }

    // ---- answers

    /** Handles the arbiter's answer to the current request. */
    void onLockAnswer(LockAnswer answer) {
        if (isOpen() && answer.grants()) {
            stage = Stage.GRANTED;
            unanswered = false;
            log(Message.ARBITER_GRANTED.line(settings().peerName()));
        } else if ((stage == Stage.REQUESTED || isBlocked()) && answer.peer() == Hold.HELD) {
            refuse(settings().peerName() + HOLDS_LOCK);
        }
    }

    void onFenceAgentEnded(Event.FenceAgentEnded result) {
        if (!awaitsFenceAgent(result.token())) {
            return;
        }
        if (result.outcome() == Event.FenceAgentEnded.Outcome.FAILED) {
            refuse("fencing has failed: " + result.why());
        } else if (stage == Stage.TESTING_DEVICE) {
            stage = Stage.DELAYED;
            delayedUntil =
                    Math.max(
                            node.detector.lastContact() + settings().takeoverNanos(),
                            now() + primaryHeadStart(result));
            because("the fence device answers: leaves the primary time to fence first");
        } else {
            stage = Stage.GRANTED;
            log(Message.FENCING_DONE.line(settings().peerName()));
        }
    }

    private long primaryHeadStart(Event.FenceAgentEnded test) {
        if (test.outcome() == Event.FenceAgentEnded.Outcome.PEER_OFF) {
            return 0;
        }
        Protection fencing = settings().protection();
        boolean afterOutage = node.isIn(Phase.WAITING) || since(requestedAt) > fencing.delayNanos();
        return fencing.headStartNanos(afterOutage, test.timeoutNanos());
    }

    // ---- cancelling

    void onProtectionChanged() {
        cancel();
        forgetRefusal();
    }

    /** After each step: a request or permit counts only for the decision that it was made for. */
    void cancelIfUnneeded() {
        if (!isIdle() && !isNeeded()) {
            cancel();
        }
    }

    private boolean isNeeded() {
        boolean stillSilent = node.detector.lastContact() < requestedAt;
        return switch (node.phase()) {
            case TakingOverPhase _, PromotingPhase _ -> isGranted();
            case PrimaryPhase _, SwitchingOverPhase _, SecondaryRole _ -> stillSilent;
            case WaitingPhase waiting -> stillSilent && !waiting.isHeld();
            default -> stillSilent && fencesWhileRestarting();
        };
    }

    private void cancel() {
        if (awaitsWitness()) {
            node.witness.cancelTest();
        }
        stage = Stage.NONE;
    }
}
