package safekit.node.admin.link;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.bytes.Refusal;
import safekit.core.bytes.Refused;
import safekit.core.config.IpAddress;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.ClusterText;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Names;
import safekit.core.config.cluster.Node;
import safekit.core.local.LocalMessage.Output;
import safekit.core.local.LocalMessage.Request;
import safekit.node.cluster.OwnNode;

/**
 * Speaks with a node that has shown a code to its administrator, and finds out how it fits into the
 * cluster.
 */
final class NewNode implements AutoCloseable {
    private final LinkConnection connection;
    private final String address;
    private final String hostName;
    private final List<String> addresses;

    private NewNode(LinkConnection connection, String address, List<String> said) {
        this.connection = connection;
        this.address = address;
        hostName = said.getFirst();
        addresses = said.stream().skip(1).filter(each -> each.matches("[^/]+/[0-9]{1,3}")).toList();
    }

    /** Connects to the node at this address, which waits for this code. */
    static NewNode with(String address, String code) throws IOException, CommandFailed {
        LinkConnection connection;
        try {
            InetAddress host = InetAddress.getByName(address);
            connection =
                    LinkConnection.to(
                            new InetSocketAddress(host, Invitation.PORT),
                            Invitation.key(code),
                            OtherNodes.TO_CONNECT);
        } catch (Refused refused) {
            throw new CommandFailed(
                    refused.reason() == Refusal.Reason.WRONG_KEY
                            ? ("%s does not wait for this code: run there safekit cluster invite, and"
                                            + " type the code that it shows")
                                    .formatted(address)
                            : address + ": " + refused.refusal().sentence());
        } catch (IOException e) {
            throw doesNotAnswer(address, e);
        }
        var said = new StringBuilder();
        int exit =
                connection.ask(
                        Request.of("root", Invitation.WHO), output -> said.append(output.text()));
        if (exit != 0 || said.isEmpty()) {
            connection.close();
            throw new CommandFailed(address + ": " + said.toString().strip());
        }
        return new NewNode(connection, address, said.toString().lines().toList());
    }

    static CommandFailed doesNotAnswer(String address, IOException cause) {
        return new CommandFailed(
                "%s, TCP port %d does not answer (%s): run there safekit cluster invite"
                        .formatted(address, Invitation.PORT, cause.getMessage()));
    }

    /** Gives commands to the node. */
    NodeSession session() {
        return new Invited(connection);
    }

    private record Invited(LinkConnection connection) implements NodeSession {
        @Override
        public int ask(Request request, Consumer<Output> sink) throws IOException {
            return connection.ask(request, sink);
        }

        @Override
        public void close() throws IOException {
            connection.close();
        }
    }

    /** The name in a first cluster: the one that was asked for, else the name of its machine. */
    String name(String asked) throws CommandFailed {
        return valid(asked.isEmpty() ? hostName : asked);
    }

    /**
     * The name in a cluster. A machine with the address of one of its nodes takes the place of that
     * node: it is the same machine with an empty disk, or another one that got its address.
     */
    String name(String asked, ClusterConfig config) throws CommandFailed {
        String same = sameAddress(config);
        if (!same.isEmpty()) {
            if (!asked.isEmpty() && !asked.equals(same)) {
                throw new CommandFailed(
                        "this node has the address of %s in cluster.xml: leave its name '%s' out"
                                .formatted(same, asked));
            }
            return same;
        }
        String name = name(asked);
        if (config.nodes().contains(name)) {
            throw new CommandFailed(
                    ("a node is called %1$s, and has another address in cluster.xml. Give the new one"
                                    + " another name behind the code; or, if it takes the place of %1$s, its"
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
                        && addresses.stream()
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
            throw new CommandFailed(
                    "'%s' cannot be the name of the new node (expected %s): give another one behind the code"
                            .formatted(name, Names.EXPECTED));
        }
        return name;
    }

    /** The cluster.xml of a first cluster: this machine and the node. */
    String firstCluster(String node) throws IOException, CommandFailed {
        String own = Invitation.shortName();
        if (own.equals(node)) {
            throw new CommandFailed(
                    "both machines are called '%s': give another name behind the code"
                            .formatted(node));
        }
        return ClusterText.ofTwo(own, connection.ownAddress(), node, address);
    }

    /**
     * The cluster.xml with the node in each lan in whose network it has an address; as it is when
     * the node is in it.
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
        if (!missing.isEmpty()) {
            throw new CommandFailed(
                    "%s has no address in the network of the lan %s: write it into cluster.xml by hand"
                            .formatted(node, String.join(", ", missing)));
        }
        return ClusterText.withNode(xml, config, node, Map.copyOf(found));
    }

    private @Nullable String addressIn(Lan lan) {
        for (String each : addresses) {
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

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
