package safekit.node.cluster;

import java.io.IOException;
import java.net.Inet4Address;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import safekit.core.config.IpAddress;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Node;
import safekit.linux.net.Interface;
import safekit.linux.net.InterfaceAddress;
import safekit.linux.net.Interfaces;
import safekit.linux.sys.ProcFile;

/**
 * Keeps this node's new address from disappearing together with its old one. Linux removes all IPv4
 * addresses of a subnet with the first one, unless {@code promote_secondaries} is on. The node
 * would lose its heartbeats, and both nodes would become primary.
 */
public final class SecondaryAddresses {
    private static final Path SETTINGS = Path.of("/proc/sys/net/ipv4/conf");

    private SecondaryAddresses() {}

    /** An address of the next cluster that depends on an obsolete one. */
    private record Dependent(String link, String first, String own) {}

    /** Turns promote_secondaries on where that is needed and possible. */
    public static void protect(Cluster before, Cluster next) throws IOException {
        for (Dependent each : dependents(before, next.config(), next.ownNode())) {
            if (Files.isWritable(setting(each.link()))) {
                Files.writeString(setting(each.link()), "1");
            }
        }
    }

    /** One warning for each address that {@link #protect} cannot protect, as in a container. */
    public static List<String> warnings(Cluster before, ClusterConfig next, String ownNode)
            throws IOException {
        return dependents(before, next, ownNode).stream()
                .filter(each -> !Files.isWritable(setting(each.link())))
                .map(each ->
                        "Warning: removing %s from %s would also remove %s and cause a split brain. Before you remove it, set net.ipv4.conf.all.promote_secondaries=1 for %s"
                                .formatted(each.first(), each.link(), each.own(), ownNode))
                .toList();
    }

    private static List<Dependent> dependents(Cluster before, ClusterConfig next, String ownNode)
            throws IOException {
        Set<String> needed = addresses(next, ownNode);
        Set<String> obsolete = addresses(before.config(), before.ownNode());
        obsolete.removeAll(needed);
        var found = new ArrayList<Dependent>();
        for (Interface link : obsolete.isEmpty() ? List.<Interface>of() : Interfaces.read().all()) {
            for (InterfaceAddress address : link.addresses()) {
                String own = address.address().getHostAddress();
                String first = firstOfSubnet(link, address).address().getHostAddress();
                boolean depends =
                        address.address() instanceof Inet4Address
                                && needed.contains(own)
                                && obsolete.contains(first);
                if (depends && !promotes("all") && !promotes(link.name())) {
                    found.add(new Dependent(link.name(), first, own));
                }
            }
        }
        return found;
    }

    /** The kernel lists the primary address of a subnet before its secondary ones. */
    private static InterfaceAddress firstOfSubnet(Interface link, InterfaceAddress address) {
        return link.addresses().stream()
                .filter(each -> each.prefixLength() == address.prefixLength())
                .filter(each -> each.sameNetwork(address.address()))
                .findFirst()
                .orElse(address);
    }

    private static boolean promotes(String link) throws IOException {
        return !ProcFile.line(setting(link)).equals("0");
    }

    private static Path setting(String link) {
        return SETTINGS.resolve(link).resolve("promote_secondaries");
    }

    private static Set<String> addresses(ClusterConfig config, String name) {
        var addresses = new HashSet<String>();
        for (Lan lan : config.lans()) {
            Node node = lan.node(name);
            IpAddress address = node == null ? null : OwnNode.resolve(node.ownAddress());
            if (address != null) {
                addresses.add(address.toString());
            }
        }
        return addresses;
    }
}
