package safekit.core.config.cluster;

import static safekit.core.config.DurationUnit.MILLISECOND;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Check;
import safekit.core.config.xml.Child;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;

/**
 * The content of cluster.xml: the networks (lans) with their nodes, and how the nodes watch each
 * other. {@code port} is a UDP port; {@code mlostCount} and {@code slostCount} are silent pulses
 * after which the leader and any other node count as lost. Immutable.
 */
public record ClusterConfig(
        @Setting(name = "port", byDefault = "4800", max = 65535) int port,
        @Setting(name = "pulse", byDefault = "100", unit = MILLISECOND) Duration pulse,
        @Setting(name = "mlost_count", byDefault = "20", max = 1_000_000) int mlostCount,
        @Setting(name = "slost_count", byDefault = "10", max = 1_000_000) int slostCount,
        @Child(name = "lan") List<Lan> lans,
        Source source) {

    public ClusterConfig {
        lans = List.copyOf(lans);
    }

    /**
     * The names of all nodes in the order in which the file first names them. This is the order of
     * the cluster.
     */
    public List<String> nodes() {
        Set<String> names = new LinkedHashSet<>();
        lans.forEach(lan -> lan.nodes().forEach(node -> names.add(node.name())));
        return List.copyOf(names);
    }

    /** The nodes that have this access in any lan, in the order of the cluster. */
    public List<String> nodesWith(Node.Access access) {
        return nodes().stream()
                .filter(name ->
                        lans.stream()
                                .map(lan -> lan.node(name))
                                .anyMatch(node -> node != null && node.access() == access))
                .toList();
    }

    /** The nodes that lack the cluster key. */
    public List<String> restricted() {
        return nodesWith(Node.Access.RESTRICTED);
    }

    /** The lan with this name, or null. */
    public @Nullable Lan lan(String name) {
        for (Lan lan : lans) {
            if (lan.name().equals(name)) {
                return lan;
            }
        }
        return null;
    }

    /** The names of all lans in the order of the file. */
    public List<String> lanNames() {
        return lans.stream().map(Lan::name).toList();
    }

    /** The lan for commands to other nodes: the one with {@code command="on"}, else the first. */
    public Lan commandLan() {
        Check.that(!lans.isEmpty(), "a usable cluster has at least one lan");
        return lans.stream().filter(Lan::command).findFirst().orElse(lans.getFirst());
    }
}
