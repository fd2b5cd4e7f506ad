package safekit.node.admin.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.IpAddress;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.ClusterText;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Names;
import safekit.core.config.cluster.Node;
import safekit.node.admin.platform.link.InvitedNode;
import safekit.node.cluster.OwnNode;

/**
 * Works out how an invited node fits into the cluster: its name and its lines in cluster.xml.
 *
 * @param address at which it was reached
 */
public record NewNode(InvitedNode invited, String address) {
    /** The name in a first cluster: the one that was asked for, else the name of its machine. */
    public String name(String asked) throws CommandFailed {
        return valid(asked.isEmpty() ? invited.hostName() : asked);
    }

    /**
     * The name in a cluster. A machine with the address of one of its nodes takes the place of that
     * node: it is the same machine with an empty disk, or another one that got its address.
     */
    String name(String asked, ClusterConfig config) throws CommandFailed {
        String same = sameAddress(config);
        if (!same.isEmpty()) {
            if (!asked.isEmpty() && !asked.equals(same)) {
                throw CommandFailed.invalid(
                        "this node has the address of %s in cluster.xml: leave its name '%s' out"
                                .formatted(same, asked));
            }
            return same;
        }
        String name = name(asked);
        if (config.nodes().contains(name)) {
            throw new CommandFailed(
                    Code.CONFLICT,
                    ("a node is called %1$s, and has another address in cluster.xml. Give the new one"
                                    + " another name after the code; or, if it replaces %1$s, put its"
                                    + " address in cluster.xml first")
                            .formatted(name));
        }
        return name;
    }

    private String sameAddress(ClusterConfig config) {
        for (Lan lan : config.lans()) {
            for (Node node : lan.nodes()) {
                IpAddress address = OwnNode.resolve(node.ownAddress());
                if (address != null
                        && invited.addresses().stream()
                                .map(each -> IpAddress.parse(each.split("/", 2)[0]))
                                .anyMatch(address::equals)) {
                    return node.name();
                }
            }
        }
        return "";
    }

    private static String valid(String name) throws CommandFailed {
        if (!Names.isValid(name)) {
            throw CommandFailed.invalid(
                    "'%s' cannot be the name of the new node (expected %s): give another one after the code"
                            .formatted(name, Names.EXPECTED));
        }
        return name;
    }

    /** The cluster.xml of a first cluster: this machine and the node. */
    String firstCluster(String node) throws IOException, CommandFailed {
        String own = OwnNode.shortName();
        if (own.equals(node)) {
            throw new CommandFailed(
                    Code.CONFLICT,
                    "both machines are called '%s': give another name after the code"
                            .formatted(node));
        }
        return ClusterText.ofTwo(own, invited.ownAddress(), node, address);
    }

    /**
     * The cluster.xml with the node in each lan in whose network it has an address; as it is when
     * the node is in it. A node at another site is in none of those networks, and joins only the
     * lan for commands.
     */
    String joined(String xml, ClusterConfig config, String node) throws CommandFailed {
        if (config.nodes().contains(node)) {
            return xml;
        }
        var found = new LinkedHashMap<String, String>();
        var missing = new ArrayList<String>();
        for (Lan lan : config.lans()) {
            String there = addressIn(lan);
            if (there == null) {
                missing.add(lan.name());
            } else {
                found.put(lan.name(), there);
            }
        }
        if (found.isEmpty()) {
            found.put(config.commandLan().name(), address);
        } else if (!missing.isEmpty()) {
            throw new CommandFailed(
                    Code.INVALID_CONFIGURATION,
                    "%s has no address in the network of the lan %s: write it into cluster.xml by hand"
                            .formatted(node, String.join(", ", missing)));
        }
        return ClusterText.withNode(xml, config, node, Map.copyOf(found));
    }

    private @Nullable String addressIn(Lan lan) {
        for (String each : invited.addresses()) {
            String[] parts = each.split("/", 2);
            IpAddress there = IpAddress.parse(parts[0]);
            int prefix = Integer.parseInt(parts[1]);
            for (Node node : lan.nodes()) {
                IpAddress other = OwnNode.resolve(node.address());
                boolean near =
                        there != null
                                && other != null
                                && there.bits() == other.bits()
                                && there.network(prefix).equals(other.network(prefix));
                if (near) {
                    return parts[0];
                }
            }
        }
        return null;
    }
}
