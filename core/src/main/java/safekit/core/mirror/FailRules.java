package safekit.core.mirror;

import safekit.core.message.Message;
import safekit.core.script.Action;

/**
 * Handles failures on this node that do not pass by themselves: of its extent log, of its disk, or
 * of a change that it must apply (docs/generations.md, section 7).
 */
final class FailRules {
    private FailRules() {}

    /**
     * Handles a failure of replication on this node. If the node serves, it goes on without
     * replication once its secondary has noted that on its disk. If it does not serve, it may lack
     * data that it has confirmed, so it must receive the data again.
     */
    static void replicationFailed(Move move, String why) {
        MirrorState s = move.s;
        String failure = "replication failed: " + why;
        move.because(failure);
        switch (s.phase) {
            case PRIMARY, HANDING, ALONE -> {
                degrade(move);
                switch (s.phase) {
                    case PRIMARY -> ServeRules.drop(move, failure);
                    case HANDING -> SwapRules.giveUp(move, failure);
                    default -> degradedAlone(move, failure);
                }
            }
            case RECEIVING, SECONDARY, ACCEPTING, TAKING -> {
                RetryRules.failed(move, why);
                move.persist(s.tuple.stale().doubtful());
                LeaveRules.restart(move, failure, Action.stopwait);
            }
            case RESIGNING, CLOSING, ASKING -> doubt(move);
            case STARTING, RISING, LEAVING, STOPPED -> {}
        }
    }

    /**
     * Handles a failure of the disk that holds the data. The secondary still has what a primary's
     * disk lost, so the primary stops serving and the node whose disk is sound serves
     * (docs/decisions/022). A node that serves alone can ask nobody and goes on, as any file system
     * does.
     */
    static void diskFailed(Move move, String why) {
        switch (move.s.phase) {
            case PRIMARY, HANDING -> {
                move.log(Message.DISK_FAILED.line(why));
                doubt(move);
                LeaveRules.stopServing(move, why);
            }
            case ALONE -> move.because(why);
            default -> replicationFailed(move, why);
        }
    }

    private static void degrade(Move move) {
        if (move.s.degraded) {
            return;
        }
        // If the disk refuses the tuple too, the process ends here, while the secondary may still
        // take over.
        move.persist(move.s.tuple.logInvalid());
        move.s.degraded = true;
        move.log(Message.REPLICATION_DEGRADED.line());
        move.resource("rfs.degraded", "up", "nfsadmin");
    }

    /**
     * Goes on alone without replication. If the other node may already have this node's id, the
     * data gets a new id first.
     */
    private static void degradedAlone(Move move, String failure) {
        MirrorState s = move.s;
        SendRules.loseReceiver(move, failure);
        if (s.pending != MirrorState.Pending.MINT_REINTEGRATION) {
            move.persist(s.tuple.logInvalid());
            move.acknowledge(Effect.AckRule.ALONE);
        }
    }

    /**
     * Handles a failed {@link Effect.Settle} or {@link Effect.Drain}: the disk refused what a
     * decision relies on.
     */
    static void settleFailed(Move move, Event.SettleFailed failed) {
        MirrorState s = move.s;
        if (failed.token() == s.settleToken) {
            var pending = s.pending;
            move.forgetPending();
            decisionFailed(move, pending, failed.why());
        } else if (failed.token() == s.drainToken) {
            drainFailed(move, failed.why());
        }
    }

    private static void decisionFailed(Move move, MirrorState.Pending pending, String why) {
        MirrorState s = move.s;
        switch (pending) {
            case NONE -> {}
            case CAPTURE -> PolicyRules.captureFailed(move, why);
            case STEP0 -> SendRules.loseReceiver(move, why);
            case RISE -> {
                doubt(move);
                ObstacleRules.diskFailed(move, why);
            }
            case TAKE, STEP1 -> {
                RetryRules.failed(move, why);
                move.persist(s.tuple.stale().doubtful());
                LeaveRules.restart(move, why, Action.stopwait);
            }
            case MINT_SILENT, MINT_RELEASED -> {
                doubt(move);
                LeaveRules.stopServing(move, why);
            }
            case MINT_REINTEGRATION, RESIGN, CLOSE -> {
                doubt(move);
                Mirror.goOn(move, pending);
            }
        }
    }

    private static void drainFailed(Move move, String why) {
        MirrorState s = move.s;
        switch (s.phase) {
            case LEAVING -> {
                doubt(move);
                LeaveRules.stopServing(move, why);
            }
            case HANDING -> SwapRules.giveUp(move, why);
            case ALONE -> {
                if (s.ending != null) {
                    doubt(move);
                    LeaveRules.close(move, s.ending);
                }
            }
            default -> {}
        }
    }

    /**
     * Notes that this node may lack data that it has confirmed. Its standing stays, because the
     * peer may have lost more.
     */
    private static void doubt(Move move) {
        move.persist(move.s.tuple.doubtful());
    }
}
