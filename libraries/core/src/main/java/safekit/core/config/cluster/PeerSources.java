package safekit.core.config.cluster;

import java.util.List;
import java.util.TreeSet;
import safekit.core.config.IpAddress;

/** Determines from which addresses a node's firewall must accept the other nodes. */
public final class PeerSources {
    /** Stands for every address. */
    public static final String ANY = "any";

    /** An IPv6 host may send from any address of its network, such as a temporary one. */
    private static final int SIX_PREFIX = 64;

    private PeerSources() {}

    /**
     * Returns networks in CIDR notation, or only {@link #ANY} if cluster.xml does not determine the
     * sources: a host name may get another address at any time, and NAT may change the source.
     */
    public static List<String> of(ClusterConfig config, String ownNode) {
        var sources = new TreeSet<String>();
        for (Lan lan : config.lans()) {
            for (Node node : lan.nodes()) {
                IpAddress address = node.address().literal();
                if (address == null || node.localAddress() != null) {
                    return List.of(ANY);
                }
                if (!node.name().equals(ownNode)) {
                    sources.add(networkOf(address));
                }
            }
        }
        return List.copyOf(sources);
    }

    /** Whether a result of {@link #of} includes this address. */
    public static boolean admit(List<String> sources, IpAddress address) {
        return sources.contains(ANY) || sources.contains(networkOf(address));
    }

    private static String networkOf(IpAddress address) {
        int prefix = address.isSix() ? SIX_PREFIX : address.bits();
        return address.network(prefix) + "/" + prefix;
    }
}
