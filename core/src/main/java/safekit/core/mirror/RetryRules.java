package safekit.core.mirror;

import safekit.core.message.Message;

/**
 * Makes a secondary pause before the next resync when it has failed, for example because its disk
 * is full, or when a resync broke off for any other reason. The pause begins with an eighth of
 * {@code timeout} and doubles with each failure, up to twice the {@code timeout}. It is short again
 * after the node has been SECOND for the longest pause.
 */
final class RetryRules {
    private static final int FIRST_PART = 8;
    private static final int DOUBLINGS = 4;
    private static final long SECOND = 1_000_000_000L;

    private RetryRules() {}

    /** The secondary failed: no copy to it begins before the pause is over. */
    static void failed(Move move, String why) {
        MirrorState s = move.s;
        long pause = (s.settings.timeoutNanos() / FIRST_PART) << s.failures;
        s.failures = Math.min(s.failures + 1, DOUBLINGS);
        s.receivesFrom = s.running + pause;
        long seconds = (pause + SECOND - 1) / SECOND;
        move.log(
                Message.PRINT_EVENT
                        .line("%s: %s; next try in %d s".formatted(s.settings.name(), why, seconds))
                        .from("reintegre"));
        move.resource("rfs.reintegre_failed", "true", "reintegre");
    }

    /** A resync broke off. Unless this node has just reported a failure, that counts as one. */
    static void brokeOff(Move move) {
        if (mayTry(move.s)) {
            failed(move, "the resync is not complete");
        }
    }

    /** Whether a copy to this node may begin. */
    static boolean mayTry(MirrorState s) {
        return s.failures == 0 || s.running >= s.receivesFrom;
    }

    /**
     * Notes that the node is SECOND again. The failures are forgotten when that has lasted for a
     * while.
     */
    static void granted(Move move) {
        MirrorState s = move.s;
        s.receivesFrom = s.running + ((s.settings.timeoutNanos() / FIRST_PART) << DOUBLINGS);
        move.resource("rfs.reintegre_failed", "false", "reintegre");
    }

    /** Forgets the failures when the node has been SECOND long enough. Called in each turn. */
    static void forgetWhenStable(MirrorState s) {
        if (mayTry(s)) {
            s.failures = 0;
        }
    }
}
