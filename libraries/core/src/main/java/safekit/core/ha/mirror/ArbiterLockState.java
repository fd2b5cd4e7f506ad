package safekit.core.ha.mirror;

import safekit.core.diagnostics.message.Message;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.SafetyRule;
import safekit.core.ha.generation.Standing;
import safekit.core.ha.protection.Hold;
import safekit.core.ha.protection.LockAnswer;
import safekit.core.ha.protection.LockClient;
import safekit.core.ha.protection.LockRequest;
import safekit.core.ha.protection.Protection;
import safekit.core.ha.protection.Trust;

/**
 * Keeps the arbiter informed whether this node wants its lock, and learns from the answers whether
 * this node's disk was restored from a snapshot (docs/design/arbiter-and-fencing.md).
 */
final class ArbiterLockState extends Component {
    private LockClient lock = LockClient.after(0, 0);
    private Trust trust = Trust.NONE;
    private String reportedState = "";
    private String reportedLock = "";

    /** When the arbiter last answered again after it had been down. */
    private long upSince;

    ArbiterLockState(Node node) {
        super(node);
    }

    void start() {
        lock = LockClient.after(node.ids.incarnation(), now());
    }

    void onProtectionChanged() {
        lock = LockClient.after(lock.number(), now());
        reportedState = "";
        reportedLock = "";
    }

    void acquire() {
        lock = lock.withOpenRequest();
    }

    void release() {
        lock = lock.withRelease();
    }

    boolean isHeldByPeer() {
        LockAnswer answer = lock.answer();
        return answer != null && answer.peer() == Hold.HELD;
    }

    boolean hasAnsweredAfter(long time) {
        return lock.answer() != null && lock.answeredAt() > time;
    }

    boolean hasBeenUpFor(long nanos) {
        return !isDown() && since(upSince) >= nanos;
    }

    private boolean isDown() {
        return since(lock.answeredAt()) >= 2 * settings().protection().timeoutNanos();
    }

    String whyNotGranted(long requestedAt) {
        LockAnswer answer = lock.answer();
        if (answer == null || !hasAnsweredAfter(requestedAt)) {
            return "the arbiter does not answer";
        }
        return "the arbiter is new, and does not know yet whether %s holds the lock"
                .formatted(answer.peer() == Hold.UNKNOWN ? settings().peerName() : "this node");
    }

    void onAnswer(LockAnswer answer) {
        if (!settings().protection().isArbiter()) {
            return;
        }
        upSince = isDown() ? now() : upSince;
        lock = lock.withAnswer(answer, now());
        if (node.isIn(Phase.ALONE)) {
            if (trust == Trust.MET_PEER && answer.steps() == generation().steps()) {
                trust = Trust.NONE;
            }
            if (isDiskRestored()) {
                node.run().stepDown("the arbiter knows a later state of this disk");
                return;
            }
        }
        boolean current =
                answer.request() == lock.number() || !obeys(SafetyRule.GRANT_NAMES_REQUEST);
        if (lock.asking() && current) {
            node.permit.onLockAnswer(answer);
        }
    }

    // ---- restored disks

    /** Only once the arbiter has stored the steps of this node. */
    boolean detectsRestoredDisks() {
        return settings().protection().isArbiter() && lock.knownSteps() != 0;
    }

    /** Whether the arbiter knows a later state of this node, so that its disk must be a copy. */
    boolean isDiskRestored() {
        return trust == Trust.NONE
                && generation().id() != 0
                && lock.knownSteps() > generation().steps()
                && obeys(SafetyRule.ARBITER_COUNTS_STEPS);
    }

    /** Sets why this node's disk is current, whatever the arbiter knows. */
    void trustDisk(Trust reason) {
        trust = reason;
    }

    // ---- after each step

    /** Runs after the other effects, so a release follows the generation record that allows it. */
    void update() {
        if (settings().protection().isArbiter() && !node.isIn(Phase.STOPPED)) {
            sendWhenDue();
            report();
        }
    }

    /**
     * A SOLE node holds the lock even if it continued with its peer's consent, though it does not
     * wait for it: the lock keeps an administrator from starting the peer's old data by {@code
     * prim}.
     */
    private void sendWhenDue() {
        GenerationRecord own = generation();
        if (own.standing() == Standing.SOLE && obeys(SafetyRule.SOLE_KEEPS_LOCK)) {
            acquire();
        } else if (node.permit.isIdle() && lock.asking()) {
            release();
        }
        var steps = new LockRequest.Steps(own.steps(), own.peerSteps(), trust != Trust.NONE);
        LockRequest message = lock.message(settings().node(), steps);
        if (own.id() == 0 && obeys(SafetyRule.SOLE_KEEPS_LOCK)) {
            // A reinstalled node does not know whether it ran alone before.
            message = message.withoutRelease();
        }
        long interval =
                node.permit.isOpen()
                        ? settings().pulseNanos()
                        : settings().protection().timeoutNanos() / 2;
        if (!message.equals(lock.sent()) || since(lock.sentAt()) >= interval) {
            lock = lock.withSent(message, now());
            emit(new Effect.SendToArbiter(message));
        }
    }

    private void report() {
        LockAnswer answer = lock.answer();
        boolean down = isDown();
        if (answer == null && !down) {
            return;
        }
        String state = upOrDown(!down);
        if (!state.equals(reportedState)) {
            if (down || !reportedState.isEmpty()) {
                log((down ? Message.ARBITER_DOWN : Message.ARBITER_UP).line());
            }
            reportedState = state;
            setResource(Protection.ARBITER_STATE, state, HEART);
        }
        String holder = down || answer == null ? Resources.UNKNOWN : answer.shown();
        if (holder.equals(LockAnswer.FREE) && !node.agreement.isConfirmedByBoth()) {
            holder = LockAnswer.UNCONFIRMED; // A failover would still be refused.
        }
        if (!holder.equals(reportedLock)) {
            reportedLock = holder;
            setResource(Protection.ARBITER_LOCK, holder, HEART);
        }
    }
}
