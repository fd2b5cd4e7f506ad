package safekit.node.setup;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Node;
import safekit.core.config.module.MirrorPair;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.network.HeartbeatConfig;
import safekit.core.config.module.network.LanReference;
import safekit.core.config.module.network.ModulePorts;
import safekit.core.ha.mirror.Settings;
import safekit.core.protocol.bytes.Mismatch;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.wire.ClusterKey;
import safekit.core.protocol.wire.Header;
import safekit.core.protocol.wire.Identity;
import safekit.node.heartbeat.Route;
import safekit.node.home.ModuleHome;
import safekit.node.socket.HostNames;

/**
 * What the active configuration says about a mirror module on this node. Immutable.
 *
 * @param home the files of the module
 * @param moduleId number of the module
 * @param config the active userconfig.xml
 * @param cluster the applied cluster.xml
 * @param nodeName name of this node
 * @param peerName name of the other node
 * @param settings of the state machine
 * @param identity the header of each message must agree with it
 * @param key of the module, else of the cluster; null when neither has one
 * @param routes addresses of the heartbeats
 */
public record ModuleSetup(
        ModuleHome home,
        int moduleId,
        ModuleConfig config,
        ClusterConfig cluster,
        String nodeName,
        String peerName,
        Settings settings,
        Identity identity,
        @Nullable ClusterKey key,
        List<Route> routes) {

    /**
     * Reads the module's active configuration and the applied cluster.
     *
     * @param nodeName when the cluster has no such node, as after another name, the addresses of
     *     this machine determine which node it is
     * @throws StartDeferredException while a name in cluster.xml has no address, or that of the
     *     loopback
     * @throws IOException with the reason when one of them cannot be used
     */
    public static ModuleSetup read(ModuleHome home, int moduleId, String nodeName)
            throws IOException {
        try {
            return resolve(home, moduleId, nodeName);
        } catch (UnknownHostException unknown) {
            throw new StartDeferredException(
                    "a name in cluster.xml has no address (%s): check the name server, or write the name into /etc/hosts"
                            .formatted(unknown.getMessage()));
        }
    }

    private static ModuleSetup resolve(ModuleHome home, int moduleId, String nodeName)
            throws IOException {
        ActiveCluster applied = ActiveCluster.read(home.home());
        ClusterConfig cluster = applied.config();
        Path file = home.safeconf();
        ModuleConfig config = ActiveConfig.complete(home);
        Heart heart = config.heart();
        if (heart == null) {
            throw new IOException(file + ": a mirror module has a <heart>");
        }
        List<String> pair = pair(home, heart, cluster);
        String own = cluster.nodes().contains(nodeName) ? nodeName : ownName(heart, cluster, pair);
        if (!pair.contains(own)) {
            throw new IOException(
                    "%s: the module is for the nodes %s, this node is %s"
                            .formatted(file, pair, own));
        }
        int node = pair.indexOf(own);
        String peer = pair.get(1 - node);
        var identity =
                new Identity(applied.id(), moduleId, Header.nameOf(home.name()), node, pair.size());
        return new ModuleSetup(
                home,
                moduleId,
                config,
                cluster,
                own,
                peer,
                MirrorSettings.of(config, heart, pair, node),
                identity,
                ModuleKey.of(home, applied.key()),
                routes(heart, cluster, moduleId, own, peer));
    }

    /** Explains why the peer's heartbeats are refused, and how to fix that. */
    public String explainRefusedPeer(Refusal refusal) {
        return Mismatch.ofMirrorPeer(
                peerName(),
                refusal,
                home.name(),
                home.home().safe().resolve("modules").toString(),
                home.home().cluster().resolve("cluster.zip").toString());
    }

    /** Whether both setups have the same key, or none. */
    public boolean hasKeyOf(ModuleSetup other) {
        return key == null ? other.key == null : other.key != null && key.id() == other.key.id();
    }

    /** Whether the module has a key of its own. */
    public boolean hasOwnKey() {
        return key != null && key.isOfModule();
    }

    /**
     * A number that stands for the set of replicated directories in generation records; 0 without
     * any.
     */
    public long directories() {
        return directories(config);
    }

    public static long directories(ModuleConfig config) {
        String part = config.replicatedPart();
        return part.isEmpty() ? 0 : Header.nameOf(part);
    }

    /** The addresses of the replication stream. Its port follows from the module's number. */
    public Route flow() throws IOException {
        LanReference reference = config.replicationLan();
        Lan lan = reference == null ? null : reference.in(cluster);
        Node own = lan == null ? null : lan.node(nodeName);
        Node other = lan == null ? null : lan.node(peerName);
        if (own == null || other == null) {
            throw new IOException("the cluster has no lan for the replication");
        }
        int port = ModulePorts.replication(moduleId);
        InetAddress local = HostNames.address(own.ownAddress());
        return new Route(
                HeartbeatConfig.FLOW,
                new InetSocketAddress(local, port),
                new InetSocketAddress(HostNames.reachable(other.address(), local), port));
    }

    private static Lan lan(HeartbeatConfig heartbeat, ClusterConfig cluster) throws IOException {
        Lan lan = heartbeat.lan().in(cluster);
        if (lan == null) {
            throw new IOException("the cluster has no lan for heartbeat " + heartbeat.ident());
        }
        return lan;
    }

    /** The two nodes of the module, in the order of cluster.xml: see {@link MirrorPair}. */
    private static List<String> pair(ModuleHome home, Heart heart, ClusterConfig cluster)
            throws IOException {
        for (HeartbeatConfig heartbeat : heart.heartbeats()) {
            Lan _ = lan(heartbeat, cluster);
        }
        List<String> reached = MirrorPair.reached(heart, cluster);
        if (reached.size() < 2) {
            throw new IOException(MirrorPair.tooFew(home.name(), MirrorPair.lans(heart, cluster)));
        }
        if (reached.size() == 2) {
            return reached;
        }
        PairFile stored = PairFile.read(home);
        if (!stored.obstacle().isEmpty()) {
            throw new StartDeferredException(stored.obstacle());
        }
        if (stored.nodes().size() != 2 || !reached.containsAll(stored.nodes())) {
            throw new StartDeferredException(
                    "its other node is not known yet: run safekit config -m %s on both"
                            .formatted(home.name()));
        }
        return reached.stream().filter(stored.nodes()::contains).toList();
    }

    private static String ownName(Heart heart, ClusterConfig cluster, List<String> pair)
            throws IOException {
        for (HeartbeatConfig heartbeat : heart.heartbeats()) {
            for (String name : pair) {
                if (isHere(HostNames.address(node(heartbeat, cluster, name).ownAddress()))) {
                    return name;
                }
            }
        }
        throw new IOException("no address of the nodes " + pair + " is on this machine");
    }

    private static boolean isHere(InetAddress address) {
        try (var socket = new DatagramSocket(new InetSocketAddress(address, 0))) {
            return socket.isBound();
        } catch (SocketException elsewhere) {
            return false;
        }
    }

    private static Node node(HeartbeatConfig heartbeat, ClusterConfig cluster, String name)
            throws IOException {
        Node node = lan(heartbeat, cluster).node(name);
        if (node == null) {
            throw new IOException("node %s has no lan %s".formatted(name, heartbeat.ident()));
        }
        return node;
    }

    private static List<Route> routes(
            Heart heart, ClusterConfig cluster, int moduleId, String own, String peer)
            throws IOException {
        int port = heart.port(moduleId);
        var routes = new ArrayList<Route>();
        for (HeartbeatConfig heartbeat : heart.heartbeats()) {
            InetAddress local = HostNames.address(node(heartbeat, cluster, own).ownAddress());
            Node other = node(heartbeat, cluster, peer);
            InetAddress remote = HostNames.reachable(other.address(), local);
            if (local.isLoopbackAddress() && !remote.isLoopbackAddress()) {
                ActiveCluster.requireReachable(lan(heartbeat, cluster), own);
            }
            routes.add(
                    new Route(
                            heartbeat.ident(),
                            new InetSocketAddress(local, port),
                            new InetSocketAddress(remote, port),
                            strangers(lan(heartbeat, cluster), own, peer)));
        }
        return List.copyOf(routes);
    }

    /**
     * The addresses of nodes that do not belong to the module. Those given by name are left out,
     * because looking them up could hold up the start.
     */
    private static Set<InetAddress> strangers(Lan lan, String own, String peer) throws IOException {
        var addresses = new HashSet<InetAddress>();
        for (Node node : lan.nodes()) {
            boolean inPair = node.name().equals(own) || node.name().equals(peer);
            if (!inPair && !node.address().isName()) {
                addresses.add(HostNames.address(node.address()));
            }
        }
        return addresses;
    }
}
