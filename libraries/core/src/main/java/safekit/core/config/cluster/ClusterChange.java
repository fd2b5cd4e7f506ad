package safekit.core.config.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Which machines stay when a cluster gets another configuration. A node with the same name is the
 * same machine, whatever its addresses are. A name that is new belongs to a machine of the cluster
 * when that one has the address and its name is gone: then the node has been renamed.
 *
 * @param staying the name of each node that stays, with the one that it had before
 * @param coming the nodes that were not in the cluster
 * @param leaving the nodes that are no longer in it, by their names before
 */
public record ClusterChange(
        Map<String, String> staying, List<String> coming, List<String> leaving) {
    public ClusterChange {
        staying = Map.copyOf(staying);
        coming = List.copyOf(coming);
        leaving = List.copyOf(leaving);
    }

    /** Compares two configurations. */
    public static ClusterChange of(ClusterConfig before, ClusterConfig next) {
        var staying = new LinkedHashMap<String, String>();
        var coming = new ArrayList<String>();
        var leaving = new ArrayList<>(before.nodes());
        leaving.removeAll(next.nodes());
        for (String node : next.nodes()) {
            if (before.nodes().contains(node)) {
                staying.put(node, node);
                continue;
            }
            List<String> addresses = addresses(next, node);
            String former =
                    leaving.stream()
                            .filter(each -> meets(addresses(before, each), addresses))
                            .findFirst()
                            .orElse("");
            if (former.isEmpty()) {
                coming.add(node);
            } else {
                staying.put(node, former);
                leaving.remove(former);
            }
        }
        return new ClusterChange(staying, coming, leaving);
    }

    /**
     * A node that gets an address which another staying node had before. While the nodes change,
     * nobody can tell by that address which of the two answers.
     *
     * @param node its next name
     * @param former the node that had the address, by its name before
     */
    public record Takeover(String node, String address, String former) {}

    /**
     * Finds the first node that gets the address of another staying node; null when each address
     * stays with its machine or is new.
     */
    public @Nullable Takeover takeover(ClusterConfig before, ClusterConfig next) {
        for (String node : next.nodes()) {
            String itself = staying.get(node);
            if (itself == null) {
                continue;
            }
            List<String> gets = addresses(next, node);
            gets.removeAll(addresses(before, itself));
            for (String former : before.nodes()) {
                if (former.equals(itself) || leaving.contains(former)) {
                    continue;
                }
                for (String address : addresses(before, former)) {
                    if (gets.contains(address)) {
                        return new Takeover(node, address, former);
                    }
                }
            }
        }
        return null;
    }

    private static boolean meets(List<String> some, List<String> others) {
        return some.stream().anyMatch(others::contains);
    }

    private static List<String> addresses(ClusterConfig config, String name) {
        var addresses = new ArrayList<String>();
        for (Lan lan : config.lans()) {
            Node node = lan.node(name);
            if (node != null) {
                addresses.add(node.address().key());
            }
        }
        return addresses;
    }

    /** The name that a node has from now on; empty when it leaves. */
    public String next(String before) {
        return staying.entrySet().stream()
                .filter(each -> each.getValue().equals(before))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("");
    }
}
