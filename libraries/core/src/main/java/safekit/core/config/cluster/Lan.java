package safekit.core.config.cluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.core.config.xml.Child;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;

/**
 * A network of the cluster. {@code command} is true when the file wants commands to other nodes to
 * use it.
 */
public record Lan(
        @Setting(name = "name", required = true) String name,
        @Setting(name = "command", byDefault = "off") boolean command,
        @Child(name = "node") List<Node> nodes,
        Source source) {
    /** The node with this name on this lan, or null. */
    public @Nullable Node node(String node) {
        for (Node candidate : nodes) {
            if (candidate.name().equals(node)) {
                return candidate;
            }
        }
        return null;
    }

    /** Omits each lan that gives these nodes the same addresses as an earlier one. */
    public static List<Lan> distinctFor(List<String> nodes, List<Lan> lans) {
        var byAddresses = new LinkedHashMap<Set<String>, Lan>();
        for (Lan lan : lans) {
            byAddresses.putIfAbsent(
                    lan.nodes.stream()
                            .filter(node -> nodes.contains(node.name()))
                            .map(node -> node.address().key())
                            .collect(Collectors.toSet()),
                    lan);
        }
        return List.copyOf(byAddresses.values());
    }
}
