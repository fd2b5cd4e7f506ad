package safekit.core.mirror;

import safekit.core.failover.Resources;
import safekit.core.generation.PairRole;
import safekit.core.generation.SafetyRule;
import safekit.core.generation.Standing;
import safekit.core.message.Message;
import safekit.core.mirror.MirrorState.Permit;
import safekit.core.protection.Hold;
import safekit.core.protection.LockAnswer;
import safekit.core.protection.LockClient;
import safekit.core.protection.LockRequest;
import safekit.core.protection.Protection;
import safekit.core.script.Action;

/**
 * Decides for a module with an arbiter or with fencing. There, silence is only a reason to ask for
 * a <i>permit</i> to go on alone: the arbiter's lock, or the power-off of the peer
 * (docs/generations.md, section 13).
 *
 * <pre>
 * the peer is silent; the primary asks before the secondary does
 * the witness answers, if there is one
 * the arbiter grants the lock, or the fence agent switches the peer off
 * the disk is synced, and the node serves alone
 * </pre>
 *
 * <p>Any sign of the peer cancels the request. A node that gets no permit leaves its role and keeps
 * asking.
 */
final class ProtectionRules {
    private static final String BY = "heart";

    private ProtectionRules() {}

    static boolean apply(MirrorState s) {
        return s.settings.protection().isOn();
    }

    // ---- who needs a permit

    /** Handles a primary whose secondary is silent. Returns false if this does not apply. */
    static boolean primaryTurn(Move move) {
        MirrorState s = move.s;
        if (!apply(s) || Silence.lasts(move) < s.settings.lossNanos()) {
            return false;
        }
        s.frozen = true;
        request(move);
        if (s.permit == Permit.GRANTED && !move.deciding()) {
            move.settleThen(MirrorState.Pending.MINT_SILENT);
        } else if (s.permit == Permit.REFUSED && s.settings.obeys(SafetyRule.LOSER_STOPS)) {
            s.waitsForPermit = true;
            LeaveRules.stopServing(move, "may not go on alone");
        }
        return true;
    }

    /** Handles a secondary that has the right to take over and claims the role. */
    static void secondaryTurn(Move move) {
        MirrorState s = move.s;
        if (Silence.lasts(move) < s.settings.takeoverNanos()) {
            return;
        }
        request(move);
        if (s.permit == Permit.GRANTED) {
            SecondRules.takeOver(move, Message.ALONE_NO_HEARTBEAT, "the primary is silent");
        } else if (s.permit == Permit.REFUSED) {
            s.waitsForPermit = true;
            LeaveRules.restart(move, "may not take over", Action.stopwait);
        }
    }

    /**
     * Whether this node has left its role for want of a permit, and may still use one: it has every
     * acknowledged write, unless the peer has got a permit.
     */
    static boolean waits(Move move) {
        MirrorState s = move.s;
        return s.waitsForPermit
                && apply(s)
                && s.tuple.standing() == Standing.SHARED
                && s.tuple.consistent()
                && move.bootHolds()
                && (s.failover || s.tuple.lastRole() == PairRole.PRIM);
    }

    /** Asks for a permit, unless a request is under way or has just been refused. */
    static void request(Move move) {
        MirrorState s = move.s;
        long age = s.running - s.permitAt;
        Protection protection = s.settings.protection();
        long retry = protection.isArbiter() ? protection.nanos() : s.settings.joinRetryNanos();
        if (s.permit == Permit.NONE || (s.permit == Permit.REFUSED && age >= retry)) {
            s.permitAt = s.running;
            if (s.witness) {
                s.permit = Permit.WITNESS;
                Silence.askWitness(move);
            } else {
                ask(move);
            }
        } else if (protection.isArbiter() && age >= protection.nanos()) {
            if (s.permit == Permit.WITNESS) {
                witnessed(move, false);
            } else if (s.permit == Permit.ASKED) {
                refuse(move, whyNotGranted(s));
            }
        }
    }

    static void witnessed(Move move, boolean reached) {
        move.s.witnessToken = 0;
        if (reached) {
            ask(move);
        } else {
            move.s.lock = move.s.lock.releases();
            refuse(move, "the witness does not answer");
        }
    }

    private static void ask(Move move) {
        MirrorState s = move.s;
        s.permit = Permit.ASKED;
        if (!s.settings.obeys(SafetyRule.PERMIT_BEFORE_ALONE)) {
            s.permit = Permit.GRANTED;
        } else if (s.settings.protection().isArbiter()) {
            s.lock = s.lock.asks();
            move.because("asks the arbiter for the lock");
        } else {
            s.fenceToken = move.nextToken();
            move.because("fences the peer");
            if (s.permitRefusal.isEmpty()) {
                move.log(Message.FENCING_BEGUN.line(s.settings.peerName()));
            }
            move.add(new Effect.FencePeer(s.fenceToken));
        }
    }

    private static String whyNotGranted(MirrorState s) {
        LockAnswer answer = s.lock.answer();
        if (answer == null || s.lock.answeredAt() <= s.permitAt) {
            return "the arbiter does not answer";
        }
        return "the arbiter is new, and does not know yet whether %s holds the lock"
                .formatted(answer.peer() == Hold.UNKNOWN ? s.settings.peerName() : "this node");
    }

    private static void refuse(Move move, String why) {
        MirrorState s = move.s;
        s.permit = Permit.REFUSED;
        s.permitAt = s.running;
        move.because(why);
        if (!why.equals(s.permitRefusal)) {
            s.permitRefusal = why;
            move.log(Message.MAY_NOT_SERVE_ALONE.line(s.settings.peerName(), why));
        }
    }

    // ---- answers

    static void arbiterAnswered(Move move, LockAnswer answer) {
        MirrorState s = move.s;
        if (!s.settings.protection().isArbiter()) {
            return;
        }
        s.lock = s.lock.heard(answer, s.running);
        boolean open = s.permit == Permit.ASKED || s.permit == Permit.REFUSED;
        boolean current =
                answer.request() == s.lock.number()
                        || !s.settings.obeys(SafetyRule.GRANT_NAMES_REQUEST);
        if (!open || !s.lock.asking() || !current) {
            return;
        }
        if (answer.grants()) {
            s.permit = Permit.GRANTED;
            move.log(Message.ARBITER_GRANTED.line(s.settings.peerName()));
        } else if (answer.peer() == Hold.HELD && s.permit == Permit.ASKED) {
            refuse(move, s.settings.peerName() + " holds the arbiter's lock");
        }
    }

    static void fenced(Move move, Event.PeerFenced result) {
        MirrorState s = move.s;
        if (s.permit != Permit.ASKED || result.token() != s.fenceToken) {
            return;
        }
        if (result.success()) {
            s.permit = Permit.GRANTED;
            move.log(Message.FENCING_DONE.line(s.settings.peerName()));
        } else {
            refuse(move, "fencing has failed: " + result.why());
        }
    }

    /** Applies other heartbeats. What was asked under another kind of protection is void. */
    static void reconfigure(MirrorState s, Settings.Hearing next) {
        Protection before = s.settings.protection();
        s.hearAs(next);
        if (before.kind() != s.settings.protection().kind()) {
            cancel(s);
            s.waitsForPermit = false;
            s.lock = LockClient.after(s.lock.number(), s.running);
            s.lockShown = "";
            s.arbiterShown = "";
        }
    }

    // ---- after each step

    /**
     * Cancels a request that has lost its reason, and tells the arbiter what this node wants. That
     * comes after the other effects of the step, so a release follows the tuple that allows it.
     */
    static void review(Move move) {
        MirrorState s = move.s;
        if (s.permit != Permit.NONE && !isNeeded(s)) {
            cancel(s);
        }
        if (s.settings.protection().isArbiter() && s.phase != Phase.STOPPED) {
            tellArbiter(move);
            show(move);
        }
    }

    private static boolean isNeeded(MirrorState s) {
        boolean silent = Silence.lastSign(s) < s.permitAt;
        return switch (s.phase) {
            case TAKING, RISING -> s.permit == Permit.GRANTED;
            case PRIMARY, HANDING, SECONDARY, ACCEPTING -> silent;
            case ASKING -> silent && !StartRules.isHeld(s);
            default -> false;
        };
    }

    private static void cancel(MirrorState s) {
        if (s.permit == Permit.WITNESS) {
            s.witnessToken = 0;
        }
        s.permit = Permit.NONE;
    }

    /**
     * A SOLE node asks for the lock even if it went on with its peer's consent and does not wait
     * for it: the lock keeps an administrator from starting the peer's old data by {@code prim}.
     */
    private static void tellArbiter(Move move) {
        MirrorState s = move.s;
        boolean sole = s.tuple.standing() == Standing.SOLE;
        if (sole && s.settings.obeys(SafetyRule.SOLE_KEEPS_LOCK)) {
            s.lock = s.lock.asks();
        } else if (s.permit == Permit.NONE && s.lock.asking()) {
            s.lock = s.lock.releases();
        }
        LockRequest message = s.lock.message(s.settings.node());
        if (s.tuple.id() == 0 && s.settings.obeys(SafetyRule.SOLE_KEEPS_LOCK)) {
            // A reinstalled node does not know whether it ran alone before.
            message = message.withoutRelease();
        }
        boolean urgent = s.permit == Permit.ASKED || s.permit == Permit.REFUSED;
        long interval = urgent ? s.settings.pulseNanos() : s.settings.protection().nanos() / 2;
        if (!message.equals(s.lock.sent()) || s.running - s.lock.sentAt() >= interval) {
            s.lock = s.lock.told(message, s.running);
            move.add(new Effect.TellArbiter(message));
        }
    }

    private static void show(Move move) {
        MirrorState s = move.s;
        LockAnswer answer = s.lock.answer();
        boolean down = s.running - s.lock.answeredAt() >= 2 * s.settings.protection().nanos();
        if (answer == null && !down) {
            return;
        }
        String state = down ? Resources.DOWN : Resources.UP;
        if (!state.equals(s.arbiterShown)) {
            if (down || !s.arbiterShown.isEmpty()) {
                move.log((down ? Message.ARBITER_DOWN : Message.ARBITER_UP).line());
            }
            s.arbiterShown = state;
            move.resource(Protection.ARBITER_STATE, state, BY);
        }
        String lock = down || answer == null ? Resources.UNKNOWN : answer.shown();
        if (!lock.equals(s.lockShown)) {
            s.lockShown = lock;
            move.resource(Protection.ARBITER_LOCK, lock, BY);
        }
    }
}
