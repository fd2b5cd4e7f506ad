package safekit.core.config.module.network;

import static safekit.core.config.DurationUnit.MILLISECOND;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.config.xml.Child;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;

/**
 * {@code <fencing>}: how each node of a mirror is powered off by the other one.
 *
 * @param heartbeatTimeout how long the primary waits for a heartbeat before it fences; null for the
 *     timeout of the heartbeats
 * @param delay how much longer than the primary the secondary waits before it fences
 * @param timeout how long a fence agent may run; null for {@link FenceMetadata#defaultTimeout}
 */
public record Fencing(
        @Setting(name = "delay", byDefault = "15") Duration delay,
        @Setting(name = "heartbeat_timeout", unit = MILLISECOND)
                @Nullable Duration heartbeatTimeout,
        @Setting(name = "timeout") @Nullable Duration timeout,
        @Child(name = "device") List<Device> devices,
        Source source) {
    /** The resource that says whether this node can reach its peer's fence device. */
    public static final String STATE = "fencing.state";

    /** The default timeout of an agent whose own waits are short. */
    public static final Duration MIN_DEFAULT_TIMEOUT = Duration.ofSeconds(60);

    /** {@code <device>}: the fence agent that powers {@code node} off, and its parameters. */
    public record Device(
            @Setting(name = "node", required = true) String node,
            @Setting(name = "agent", required = true) String agent,
            @Child(name = "param") List<Parameter> parameters,
            Source source) {}

    /**
     * {@code <param>}: either {@code value} or {@code file} is empty.
     *
     * @param file holds the value, which is a secret
     */
    public record Parameter(
            @Setting(name = "name", required = true) String name,
            @Setting(name = "value") String value,
            @Setting(name = "file") String file,
            Source source) {}

    /** The device that powers this node off, or null. */
    public @Nullable Device device(String node) {
        return devices.stream().filter(each -> each.node().equals(node)).findFirst().orElse(null);
    }
}
