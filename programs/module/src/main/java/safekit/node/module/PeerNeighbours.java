package safekit.node.module;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import safekit.core.config.IpAddress;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Node;
import safekit.linux.net.MacAddress;
import safekit.linux.net.NeighbourTable;
import safekit.node.heartbeat.Route;
import safekit.node.setup.ActiveCluster;
import safekit.node.setup.ModuleSetup;

/**
 * Knows the MAC addresses of the peer: those that it reported, and those that the kernel knows for
 * its addresses in the cluster. A peer that has just lost a virtual address or died with it may
 * still answer for it. That must not keep this node from taking the address.
 */
final class PeerNeighbours {
    private PeerNeighbours() {}

    /**
     * Finds the MAC addresses of the peer. Those that cannot be read are left out, because that
     * must not fail a takeover. No name server is asked, because it may have died with the peer.
     */
    static List<MacAddress> of(ModuleSetup setup) {
        var found = new ArrayList<MacAddress>(PeerHardware.stored(setup.home()));
        try {
            found.addAll(among(addresses(setup), NeighbourTable.all()));
        } catch (IOException unreadable) {
            return found;
        }
        return found;
    }

    /** The peer's addresses on all networks of the cluster, also on those without a heartbeat. */
    static Set<String> addresses(ModuleSetup setup) throws IOException {
        var addresses = new TreeSet<String>();
        for (Route route : setup.routes()) {
            addresses.add(literal(route.peer().getAddress().getHostAddress()));
        }
        // The cluster may have changed since the start.
        ClusterConfig resolved = ActiveCluster.resolved(setup.home().home());
        for (Lan lan : resolved.lans()) {
            Node peer = lan.node(setup.peerName());
            if (peer != null) {
                addresses.add(literal(peer.address().host()));
            }
        }
        return addresses;
    }

    static List<MacAddress> among(Set<String> addresses, List<NeighbourTable.Entry> neighbours) {
        return neighbours.stream()
                .filter(each -> addresses.contains(literal(each.address().getHostAddress())))
                .map(NeighbourTable.Entry::mac)
                .toList();
    }

    /** Writes an IPv6 address always in the same way, without the interface. */
    private static String literal(String host) {
        int scope = host.indexOf('%');
        String plain = scope < 0 ? host : host.substring(0, scope);
        IpAddress address = IpAddress.parse(plain);
        return address == null ? plain : address.toString();
    }
}
