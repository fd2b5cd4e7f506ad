package safekit.node.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.ClusterReader;
import safekit.core.config.cluster.Lan;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.address.VirtualIp;
import safekit.core.config.module.network.Farm;
import safekit.core.config.module.network.LanReference;
import safekit.core.protocol.wire.ClusterKey;
import safekit.core.protocol.wire.Header;
import safekit.node.address.ResolvedAddresses;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterFiles;
import safekit.node.cluster.Loopback;
import safekit.node.cluster.OwnNode;
import safekit.node.farm.FarmSetup;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;

/**
 * The cluster that is applied on this node, as module processes need it.
 *
 * @param id stands for its signature in the header of each message
 */
public record ActiveCluster(ClusterConfig config, long id, Cluster.Key keys) {
    /** Reads the applied cluster. Fails with the reason when there is none or it cannot be used. */
    public static ActiveCluster read(Home home) throws IOException {
        Path file = home.cluster().resolve("cluster.xml");
        ClusterFiles.Applied applied = new ClusterFiles(home.cluster()).readApplied();
        if (applied == null) {
            throw new IOException("the cluster is not configured: run safekit cluster config");
        }

        return new ActiveCluster(
                ActiveConfig.usable(file, ClusterReader.read(file.toString(), applied.xml())),
                Header.clusterOf(HexFormat.of().parseHex(applied.signature())),
                applied.key());
    }

    /** The key of the modules' traffic; null when the cluster has none. */
    public @Nullable ClusterKey key() {
        byte[] bytes = keys.bytes();
        return bytes == null ? null : ClusterKey.of(bytes);
    }

    /**
     * Reads the nodes of the cluster with addresses instead of names, as these were found when the
     * cluster was applied.
     */
    public static ClusterConfig resolved(Home home) throws IOException {
        Path file = home.cluster().resolve("cluster_ip.xml");
        return ActiveConfig.usable(
                file, ClusterReader.read(file.toString(), Files.readString(file)));
    }

    /**
     * Fails with the reason when a module cannot run in the cluster that is applied now.
     *
     * @param nodeName name of this node
     */
    public static void check(ModuleHome home, int moduleId, String nodeName) throws IOException {
        ModuleConfig config = ActiveConfig.read(home);
        switch (config.mode()) {
            case MIRROR -> ModuleSetup.read(home, moduleId, nodeName);
            case FARM -> farm(home, config, moduleId, nodeName, 0);
            case LIGHT -> {}
        }
    }

    /**
     * Fails with {@link StartDeferredException} while the other nodes of the lan cannot reach this
     * one.
     */
    static void requireReachable(Lan lan, String own) throws IOException {
        String obstacle = Loopback.obstacle(lan, own);
        if (obstacle != null) {
            throw new StartDeferredException(obstacle);
        }
    }

    /**
     * Collects what the traffic of a farm module needs.
     *
     * @param nodeName name of this node when the process began; it may have another one now
     * @param incarnation of this process
     */
    public static FarmSetup farm(
            ModuleHome home, ModuleConfig config, int moduleId, String nodeName, long incarnation)
            throws IOException {
        ActiveCluster applied = read(home.home());
        VirtualIp vip = config.vip();
        Farm farm = Objects.requireNonNull(config.farm(), "validated");
        String own =
                applied.config().nodes().contains(nodeName)
                        ? nodeName
                        : OwnNode.name(resolved(home.home()), nodeName);
        for (LanReference reference : farm.lans()) {
            Lan lan = reference.in(applied.config());
            if (lan != null) {
                requireReachable(lan, own);
            }
        }
        return FarmSetup.of(
                new FarmSetup.LocalMember(home.name(), moduleId, own, applied.id(), incarnation),
                farm,
                vip,
                vip == null ? Map.of() : ResolvedAddresses.resolve(home, vip),
                applied.config(),
                ModuleKey.of(home, applied.key()));
    }

    /** The key between the pair and its replica on this node. Fails if the cluster has none. */
    public ClusterKey keyOfReplica(String node) throws IOException {
        byte[] bytes = keys.sharedWith(node, config);
        if (bytes == null) {
            throw new IOException(
                    "the cluster has no key: run safekit cluster genkey, then safekit -H '*' -G");
        }
        return ClusterKey.of(bytes);
    }
}
