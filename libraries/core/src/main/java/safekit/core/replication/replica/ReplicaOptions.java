package safekit.core.replication.replica;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a replica that its receiver does not need.
 *
 * @param bootWaitSeconds how long the pair waits for an answer after a boot; {@link #FOR_EVER}
 * @param drill the schedule of its drills; empty if they are off
 * @param scrubDays between two scrubs of its store; 0 for none
 * @param drillChosen whether an administrator has set that schedule, or turned the drills off
 */
public record ReplicaOptions(
        int bootWaitSeconds, String drill, int scrubDays, boolean drillChosen) {
    public static final int FOR_EVER = -1;
    private static final String WEEKLY = "30 3 * * 0";
    public static final ReplicaOptions DEFAULTS = new ReplicaOptions(120, WEEKLY, 7, false);

    public ReplicaOptions {
        // Earlier versions stored a schedule only if it was chosen.
        drill = drill.isEmpty() && !drillChosen ? WEEKLY : drill;
        drillChosen = drillChosen || !drill.equals(WEEKLY);
    }

    public @Nullable Duration bootWait() {
        return bootWaitSeconds == FOR_EVER ? null : Duration.ofSeconds(bootWaitSeconds);
    }
}
