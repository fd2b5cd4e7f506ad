package safekit.core.replication.replica;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a replica that its receiver does not need.
 *
 * @param bootWaitSeconds how long the pair waits for an answer after a boot; {@link #FOR_EVER}
 * @param drill the schedule of its drills, or empty
 * @param scrubDays between two scrubs of its store; 0 for none
 */
public record ReplicaOptions(int bootWaitSeconds, String drill, int scrubDays) {
    public static final int FOR_EVER = -1;
    public static final ReplicaOptions DEFAULTS = new ReplicaOptions(120, "", 7);

    public @Nullable Duration bootWait() {
        return bootWaitSeconds == FOR_EVER ? null : Duration.ofSeconds(bootWaitSeconds);
    }
}
