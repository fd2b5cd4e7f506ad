package safekit.node.member;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import safekit.core.config.HostAddress;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Node;
import safekit.node.socket.HostNames;

/**
 * The addresses that this node uses on one network. Immutable.
 *
 * @param number position of the {@code <lan>} in cluster.xml, from 0
 * @param local own address and port
 * @param peers addresses of the other nodes on it, by node
 */
public record LanRoutes(
        int number, InetSocketAddress local, Map<Integer, InetSocketAddress> peers) {
    public LanRoutes {
        peers = Map.copyOf(peers);
    }

    /**
     * The nodes that communicate with each other, in the order of cluster.xml.
     *
     * @param self position of this node
     */
    public record Members(List<String> nodes, int self) {
        public Members {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * Resolves the addresses on this node's lans, which may take seconds. Omits peers without an
     * address of this node's family, and lans on which this node has no address.
     *
     * @param missing receives a description of what was omitted or has only a last known address
     */
    public static List<LanRoutes> of(
            ClusterConfig cluster,
            List<Lan> lans,
            Members members,
            int port,
            Collection<String> missing) {
        var all = new ArrayList<LanRoutes>();
        for (Lan lan : lans) {
            Node own = lan.node(members.nodes().get(members.self()));
            if (own != null) {
                try {
                    InetAddress local = HostNames.address(own.ownAddress());
                    noteFallback(own.ownAddress(), missing);
                    all.add(
                            new LanRoutes(
                                    cluster.lanNames().indexOf(lan.name()),
                                    new InetSocketAddress(local, port),
                                    peers(lan, members, local, port, missing)));
                } catch (UnknownHostException unknown) {
                    missing.add(own.name() + ": " + unknown.getMessage());
                }
            }
        }
        return all;
    }

    /** The latest addresses take precedence. */
    static List<LanRoutes> merge(List<LanRoutes> previous, List<LanRoutes> latest) {
        var lans = new TreeMap<Integer, LanRoutes>();
        previous.forEach(lan -> lans.put(lan.number, lan));
        latest.forEach(lan -> lans.merge(lan.number, lan, LanRoutes::mergedWith));
        return List.copyOf(lans.values());
    }

    private LanRoutes mergedWith(LanRoutes newer) {
        var both = new TreeMap<>(peers);
        both.putAll(newer.peers);
        return new LanRoutes(number, newer.local, both);
    }

    private static Map<Integer, InetSocketAddress> peers(
            Lan lan, Members members, InetAddress local, int port, Collection<String> missing) {
        var peers = new TreeMap<Integer, InetSocketAddress>();
        for (int node = 0; node < members.nodes().size(); node++) {
            Node peer = lan.node(members.nodes().get(node));
            if (peer != null && node != members.self()) {
                try {
                    InetAddress address = HostNames.reachable(peer.address(), local);
                    noteFallback(peer.address(), missing);
                    peers.put(node, new InetSocketAddress(address, port));
                } catch (UnknownHostException unknown) {
                    missing.add(peer.name() + ": " + unknown.getMessage());
                }
            }
        }
        return peers;
    }

    /** Keeps the search running, because the name may resolve to a different address later. */
    private static void noteFallback(HostAddress host, Collection<String> missing) {
        if (HostNames.isUnresolved(host)) {
            missing.add(host.host() + ": its last known address is used");
        }
    }
}
