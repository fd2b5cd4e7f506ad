package safekit.node.socket;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import safekit.core.config.HostAddress;
import safekit.core.config.IpAddress;

/**
 * Looks up the addresses of nodes in cluster.xml, which may take seconds. A name that cannot be
 * resolved keeps its last known addresses, so that a node can boot while DNS is down.
 */
public final class HostNames {
    /** The directory of the last known addresses, in that of the cluster. */
    public static final String DIRECTORY = "addresses";

    private static volatile KnownAddresses known = new KnownAddresses(null, HostNames::resolve);

    private HostNames() {}

    /** Called once when a program starts. Until then, no addresses are stored. */
    public static void storeIn(Path clusterDirectory) {
        known = new KnownAddresses(clusterDirectory.resolve(DIRECTORY), HostNames::resolve);
    }

    public static InetAddress address(HostAddress host) throws UnknownHostException {
        return all(host).getFirst();
    }

    /**
     * The first address of the host that can be reached from {@code own}: both are IPv4 or IPv6.
     */
    public static InetAddress reachable(HostAddress host, InetAddress own)
            throws UnknownHostException {
        for (InetAddress each : all(host)) {
            if (own.getClass().isInstance(each)) {
                return each;
            }
        }
        throw new UnknownHostException(
                "%s has no address of the family of %s"
                        .formatted(host.host(), own.getHostAddress()));
    }

    /** Whether the last lookup of this name failed. Returns at once. */
    public static boolean isUnresolved(HostAddress host) {
        return known.isUnresolved(host.key());
    }

    /** Whether this name has an address to fall back on. */
    public static boolean hasStoredAddress(HostAddress host) {
        return !known.stored(host.key()).isEmpty();
    }

    /** The addresses of the host; never empty. */
    public static List<InetAddress> all(HostAddress host) throws UnknownHostException {
        return host.isName() ? known.lookUp(host.key()) : resolve(host.host());
    }

    private static List<InetAddress> resolve(String host) throws UnknownHostException {
        return List.of(InetAddress.getAllByName(host));
    }

    /** The address without its IPv6 scope. */
    public static IpAddress literal(InetAddress address) {
        String text = address.getHostAddress();
        return Objects.requireNonNull(IpAddress.parse(text.split("%", 2)[0]), text);
    }
}
