package safekit.core.config.module.network;

import static safekit.core.config.DurationUnit.MILLISECOND;

import java.time.Duration;
import java.util.List;
import safekit.core.config.xml.Child;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;

/**
 * {@code <farm>}: the network of a farm and how its nodes watch each other. If {@code
 * configuredPort} is 0, the port follows from the module's id. {@code mlostCount} and {@code
 * slostCount} are silent pulses after which the leader and any other node count as lost.
 */
public record Farm(
        @Setting(name = "port", max = 65535) int configuredPort,
        @Setting(name = "pulse", byDefault = "100", unit = MILLISECOND) Duration pulse,
        @Setting(name = "mlost_count", byDefault = "20", max = 1_000_000) int mlostCount,
        @Setting(name = "slost_count", byDefault = "10", max = 1_000_000) int slostCount,
        @Child(name = "lan") List<LanReference> lans,
        Source source) {
    /** The UDP port on which the nodes watch each other. */
    public int port(int moduleId) {
        return configuredPort == 0 ? ModulePorts.farm(moduleId) : configuredPort;
    }
}
