package safekit.node.admin.install;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.config.Ports;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.network.Farm;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.network.ModulePorts;

/** The list of ports that {@code safekit module getports} prints. */
public final class PortList {
    private static final int WEB_CONSOLE = 9010;

    private PortList() {}

    /** A module's ports. Without a configuration, those of a mirror with replication. */
    public static Ports of(int clusterPort, int moduleId, @Nullable ModuleConfig config) {
        List<Ports.Port> ports = new ArrayList<>();
        ports.add(new Ports.Port("safeadmin", "port", "UDP", clusterPort));
        ports.add(new Ports.Port("webconsole", "port", "TCP", WEB_CONSOLE));
        Heart heart = config == null ? null : config.heart();
        Farm farm = config == null ? null : config.farm();
        if (heart != null || config == null) {
            int port = heart == null ? ModulePorts.heartbeat(moduleId) : heart.port(moduleId);
            ports.add(new Ports.Port("heart", "port", "UDP", port));
        }
        if (farm != null) {
            ports.add(new Ports.Port("farm", "port", "UDP", farm.port(moduleId)));
        }
        if (heart != null || config == null) {
            int port = ModulePorts.replication(moduleId);
            ports.add(new Ports.Port("rfs", "safenfs_port", "TCP", port));
        }
        return new Ports(ports);
    }
}
