package safekit.core.ha.balance;

import org.jspecify.annotations.Nullable;
import safekit.core.config.IpAddress;

/**
 * A farm node's own addresses on the network of the virtual IP addresses.
 *
 * @param mac six pairs of hexadecimal digits; {@link #NO_MAC} if the node has no interface there
 */
public record Neighbour(int node, String mac, @Nullable IpAddress ipv4, @Nullable IpAddress ipv6) {
    public static final String NO_MAC = "00:00:00:00:00:00";

    public boolean reachable() {
        return !mac.equals(NO_MAC);
    }
}
