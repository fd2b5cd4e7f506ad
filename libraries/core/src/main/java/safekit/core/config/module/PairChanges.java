package safekit.core.config.module;

import java.util.ArrayList;
import java.util.List;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.network.HeartbeatConfig;

/**
 * The changes that a mirror applies live only while its other node is stopped. The nodes change one
 * after the other, and meanwhile they must hear each other and agree on when one is lost.
 */
public final class PairChanges {
    public static final String KEY = "the key of the module changes";
    public static final String DIRECTORIES = "the replicated directories change";

    private PairChanges() {}

    /** The reasons, as far as two configurations show them: every heartbeat counts as up. */
    public static List<String> between(Heart before, Heart after, boolean keyChanges) {
        boolean sameTiming =
                before.shortestPulse().equals(after.shortestPulse())
                        && before.longestTimeout().equals(after.longestTimeout());
        var lans = after.heartbeats().stream().map(HeartbeatConfig::lan).toList();
        boolean keepsOne =
                before.heartbeats().stream().map(HeartbeatConfig::lan).anyMatch(lans::contains);
        return reasons(keyChanges, !sameTiming, keepsOne);
    }

    /** Why both nodes cannot keep running; empty if they can. */
    public static List<String> reasons(
            boolean keyChanges, boolean timingChanges, boolean keepsHeartbeat) {
        var reasons = new ArrayList<String>();
        if (keyChanges) {
            reasons.add(KEY);
        }
        if (timingChanges) {
            reasons.add("pulse or timeout of the heartbeats change");
        }
        if (!keepsHeartbeat) {
            reasons.add("every working heartbeat changes");
        }
        return reasons;
    }
}
