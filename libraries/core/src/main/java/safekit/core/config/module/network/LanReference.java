package safekit.core.config.module.network;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Node;
import safekit.core.config.xml.Child;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;

/**
 * The network that a heartbeat, the replication or a farm uses. It is the name of a lan in
 * cluster.xml. Files from before SafeKit 7.2 list the addresses of the servers instead; then the
 * name is empty.
 */
public record LanReference(
        @Setting(name = "name") String name,
        @Child(name = "server") List<LegacyServer> servers,
        Source source) {
    /** Whether the file lists servers, as before 7.2. */
    public boolean isLegacy() {
        return name.isEmpty() && !servers.isEmpty();
    }

    /**
     * The lan of the cluster that is meant: the one with the name, or the first one with all the
     * listed addresses.
     */
    public @Nullable Lan in(ClusterConfig cluster) {
        if (!isLegacy()) {
            return cluster.lan(name);
        }
        for (Lan lan : cluster.lans()) {
            Set<String> addresses = new TreeSet<>();
            lan.nodes().forEach(node -> addresses.add(node.address().key()));
            if (servers.stream().allMatch(server -> addresses.contains(server.address().key()))) {
                return lan;
            }
        }
        return null;
    }

    /** Whether this node of the lan takes part. If the file lists servers, only they do. */
    public boolean means(Lan lan, String name) {
        Node node = lan.node(name);
        if (node == null) {
            return false;
        }
        String key = node.address().key();
        return !isLegacy() || servers.stream().anyMatch(each -> each.address().key().equals(key));
    }
}
