package safekit.node.farm;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.Lan;
import safekit.core.config.module.address.VirtualIp;
import safekit.core.config.module.network.Farm;
import safekit.core.config.module.network.LanReference;
import safekit.core.ha.farm.Membership;
import safekit.core.protocol.wire.ClusterKey;
import safekit.core.protocol.wire.Header;
import safekit.core.protocol.wire.Identity;
import safekit.node.member.AddressBook;
import safekit.node.member.LanRoutes;
import safekit.node.member.MembershipTransport;

/**
 * The configuration of a farm's traffic on this node. Immutable, except for addresses that are
 * resolved later.
 *
 * @param nodes the names of the farm's nodes, in the order of cluster.xml
 * @param transport its key is the module's if there is one, otherwise the cluster's
 * @param vip null if the farm uses an external load balancer
 * @param resolved the addresses of the names in {@code vip}
 */
public record FarmSetup(
        String module,
        List<String> nodes,
        MembershipTransport.Setup transport,
        AddressBook addresses,
        @Nullable VirtualIp vip,
        Map<String, InetAddress> resolved) {
    public FarmSetup {
        nodes = List.copyOf(nodes);
        resolved = Map.copyOf(resolved);
    }

    /**
     * Identifies this module process to the other members of the farm.
     *
     * @param cluster id of the cluster, {@link Header#clusterOf} its signature
     */
    public record LocalMember(
            String module, int moduleId, String node, long cluster, long incarnation) {}

    /** Fails if this node is not part of the farm. */
    public static FarmSetup of(
            LocalMember local,
            Farm farm,
            @Nullable VirtualIp vip,
            Map<String, InetAddress> resolved,
            ClusterConfig cluster,
            @Nullable ClusterKey key)
            throws IOException {
        List<Lan> lans = lans(farm, cluster);
        var nodes = new ArrayList<>(cluster.nodes());
        nodes.removeIf(name -> lans.stream().allMatch(lan -> lan.node(name) == null));
        int self = nodes.indexOf(local.node());
        if (self < 0) {
            throw new IOException(
                    "the farm is for the nodes %s, this node is %s".formatted(nodes, local.node()));
        }
        var identity =
                new Identity(
                        local.cluster(),
                        local.moduleId(),
                        Header.nameOf(local.module()),
                        self,
                        nodes.size());
        var membership =
                new Membership.Settings(
                        self,
                        nodes.size(),
                        farm.pulse().toNanos(),
                        farm.mlostCount(),
                        farm.slostCount(),
                        true);
        var members = new LanRoutes.Members(nodes, self);
        int port = farm.port(local.moduleId());
        return new FarmSetup(
                local.module(),
                nodes,
                new MembershipTransport.Setup(identity, key, local.incarnation(), membership),
                new AddressBook(missing -> LanRoutes.of(cluster, lans, members, port, missing)),
                vip,
                resolved);
    }

    private static List<Lan> lans(Farm farm, ClusterConfig cluster) throws IOException {
        var lans = new ArrayList<Lan>();
        for (LanReference reference : farm.lans()) {
            Lan lan = reference.in(cluster);
            if (lan == null) {
                throw new IOException("the cluster has no lan " + reference.name());
            }
            lans.add(lan);
        }
        return lans;
    }

    /**
     * Fails when a node of the farm has no known address. A running module moves to another cluster
     * only when it can communicate with all nodes there; one that starts does not wait for that.
     * Name lookups may take seconds.
     */
    public void requireAddresses() throws UnknownHostException {
        List<String> missing = addresses.resolve();
        if (!missing.isEmpty()) {
            throw new UnknownHostException("nodes of the farm have no address: " + missing);
        }
    }

    Identity identity() {
        return transport.identity();
    }

    int self() {
        return identity().node();
    }

    /** The names of these nodes, bit n = node n. */
    List<String> names(long members) {
        var names = new ArrayList<String>();
        for (int node = 0; node < nodes.size(); node++) {
            if (((members >>> node) & 1) != 0) {
                names.add(nodes.get(node));
            }
        }
        return names;
    }
}
