package safekit.core.diagnostics.firewall;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.config.IpAddress;

/**
 * The first packet of any client of a module.
 *
 * @param protocol tcp or udp
 * @param device the interface on which it arrives; empty if that is unknown
 * @param address the virtual IP address; null if there is none, and then clients use IPv4
 * @param nodes the addresses of the cluster's nodes, which are no clients
 */
public record Connection(
        String protocol, String device, @Nullable IpAddress address, List<IpAddress> nodes) {
    public boolean isSix() {
        return address != null && address.isSix();
    }
}
