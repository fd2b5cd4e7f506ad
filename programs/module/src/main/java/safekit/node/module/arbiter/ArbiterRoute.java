package safekit.node.module.arbiter;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Node;
import safekit.core.protocol.wire.ClusterKey;
import safekit.node.home.Home;
import safekit.node.setup.ActiveCluster;
import safekit.node.socket.HostNames;

/** Finds the arbiter on one lan. It is asked again before each new connection. */
@FunctionalInterface
public interface ArbiterRoute {
    /** Where the arbiter's safeadmin listens, and the key that it expects. */
    record Endpoint(InetSocketAddress address, ClusterKey key) {}

    /** Fails with the reason. Looking up a name may take seconds. */
    Endpoint find() throws IOException;

    /**
     * The routes on all lans that this node shares with the arbiter. Without such a lan, the only
     * route fails with that reason.
     */
    static List<ArbiterRoute> all(Home home, ClusterConfig cluster, String own, String arbiter) {
        var routes = new ArrayList<ArbiterRoute>();
        for (Lan lan : cluster.lans()) {
            Node there = lan.node(arbiter);
            if (there != null && lan.node(own) != null) {
                routes.add(() -> find(home, lan.name(), there));
            }
        }
        if (routes.isEmpty()) {
            routes.add(() -> {
                throw new IOException(
                        "cluster.xml has no lan with both %s and %s".formatted(own, arbiter));
            });
        }
        return routes;
    }

    /**
     * Uses the cluster that is applied now: the arbiter's safeadmin changes to it at once, while a
     * running module may keep the previous one for some time.
     */
    private static Endpoint find(Home home, String lanName, Node known) throws IOException {
        ActiveCluster applied = ActiveCluster.read(home);
        ClusterKey key = applied.keys().toCall(known.name(), applied.config());
        if (key == null) {
            throw new IOException("the cluster has no key: run safekit cluster genkey");
        }
        Lan lan = applied.config().lan(lanName);
        Node moved = lan == null ? null : lan.node(known.name());
        Node node = moved == null ? known : moved;
        return new Endpoint(
                new InetSocketAddress(HostNames.address(node.address()), applied.config().port()),
                key);
    }
}
