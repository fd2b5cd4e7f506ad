package safekit.core.ha.balance;

import org.jspecify.annotations.Nullable;
import safekit.core.config.IpAddress;

/**
 * A node of the farm as the other nodes see it on the network of the virtual IP addresses.
 *
 * @param node its number in the order of the cluster
 * @param mac six pairs of hexadecimal digits; {@link #NOWHERE} while the node has no interface
 *     there
 * @param four its own IPv4 address, or null
 * @param six its own IPv6 address, or null
 */
public record Neighbour(int node, String mac, @Nullable IpAddress four, @Nullable IpAddress six) {
    /** The MAC address of a node without an interface on this network. */
    public static final String NOWHERE = "00:00:00:00:00:00";

    /** Whether other nodes can send frames to this node. */
    public boolean reachable() {
        return !mac.equals(NOWHERE);
    }
}
