package safekit.core.config.module.network;

import static safekit.core.config.DurationUnit.MILLISECOND;

import java.time.Duration;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;

/**
 * One heartbeat, with its network. Its resource is {@code heartbeat.<ident>}. Without values of its
 * own it has the pulse and timeout of {@code <heart>}.
 */
public record HeartbeatConfig(
        LanReference lan,
        @Setting(name = "ident") String ident,
        @Setting(name = "pulse", unit = MILLISECOND) Duration pulse,
        @Setting(name = "timeout", unit = MILLISECOND) Duration timeout,
        Source source) {

    /** The ident of the heartbeat whose network carries the replication. */
    public static final String FLOW = "flow";

    /** Whether replication uses the network of this heartbeat. */
    public boolean isFlow() {
        return ident.equals(FLOW);
    }
}
