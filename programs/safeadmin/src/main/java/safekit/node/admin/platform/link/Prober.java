package safekit.node.admin.platform.link;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.cluster.NodeProbe;
import safekit.api.cluster.NodeProbe.Outcome;
import safekit.core.config.HostAddress;
import safekit.core.config.IpAddress;
import safekit.core.config.cluster.Node;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.core.protocol.wire.ClusterKey;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.OwnNode;
import safekit.node.local.LinkConnection;

/**
 * Finds out what answers at an address, with the handshake of every connection between daemons. It
 * sends neither the cluster key nor the invitation code, only the id of the key.
 */
public final class Prober {
    private Prober() {}

    /**
     * Asks the other side something. Anyone can repeat a key's id, so only an encrypted answer
     * proves that it has the key.
     */
    private interface Question {
        NodeProbe ask(LinkConnection connection) throws IOException;
    }

    /**
     * @param code an invitation code; empty for none
     * @param cluster null if this node is in none
     */
    public static NodeProbe probe(String address, String code, @Nullable Cluster cluster)
            throws CommandFailed {
        HostAddress host = HostAddress.parse(address.strip());
        if (host == null) {
            throw CommandFailed.invalid(
                    "'%s' is neither an IP address nor a host name".formatted(address));
        }
        IpAddress resolved = OwnNode.resolve(host);
        if (resolved == null) {
            return NodeProbe.of(Outcome.UNKNOWN_HOST, host.host() + " cannot be resolved");
        }
        String ip = resolved.toString();
        ClusterKey key =
                cluster == null
                        ? null
                        : cluster.key().toCall(nodeAt(host, cluster), cluster.config());
        if (cluster != null && key != null) {
            int port = cluster.config().port();
            NodeProbe found = asMember(ip, port, key);
            boolean mayBeInvited =
                    port == Invitation.PORT
                            ? found.outcome() == Outcome.SAFEADMIN
                            : found.outcome() != Outcome.MEMBER
                                    && found.outcome() != Outcome.SAFEADMIN;
            if (!mayBeInvited) {
                return found;
            }
        }
        return asInvited(ip, Invitation.PORT, code);
    }

    /** Empty if no node has this address. */
    private static String nodeAt(HostAddress address, Cluster cluster) {
        return cluster.config().lans().stream()
                .flatMap(lan -> lan.nodes().stream())
                .filter(node -> node.address().key().equals(address.key()))
                .map(Node::name)
                .findFirst()
                .orElse("");
    }

    static NodeProbe asMember(String ip, int port, ClusterKey key) {
        return connect(
                ip,
                port,
                key,
                connection -> {
                    // A member refuses this request, which is an answer too.
                    int _ = connection.ask(Request.of("root", Invitation.WHO), _ -> {});
                    return NodeProbe.of(Outcome.MEMBER, ip + " is a node of this cluster");
                });
    }

    static NodeProbe asInvited(String ip, int port, String code) {
        // Anyone could derive the key of an empty code.
        ClusterKey key = Invitation.key(code.isBlank() ? UUID.randomUUID().toString() : code);
        return connect(
                ip,
                port,
                key,
                connection -> {
                    try (InvitedNode node = InvitedNode.identify(connection, ip)) {
                        return new NodeProbe(
                                Outcome.INVITED,
                                "%s at %s accepts the code".formatted(node.hostName(), ip),
                                node.hostName(),
                                node.addresses());
                    } catch (CommandFailed expired) {
                        return NodeProbe.of(Outcome.SAFEADMIN, expired.sentence());
                    }
                });
    }

    private static NodeProbe connect(String ip, int port, ClusterKey key, Question question) {
        String where = "%s, TCP port %d".formatted(ip, port);
        var target = new InetSocketAddress(ip, port);
        try (LinkConnection connection =
                LinkConnection.to(
                        target, key, NodeConnector.TO_CONNECT, NodeConnector.TO_CONNECT)) {
            return question.ask(connection);
        } catch (Refused refused) {
            return refused.reason() == Refusal.Reason.WRONG_KEY
                    ? NodeProbe.of(
                            Outcome.SAFEADMIN,
                            "a safeadmin answers at %s; it is in another cluster, or waits for the code that it has shown"
                                    .formatted(ip))
                    : NodeProbe.of(
                            Outcome.INCOMPATIBLE, where + ": " + refused.refusal().sentence());
        } catch (ConnectException refused) {
            return NodeProbe.of(
                    Outcome.NOT_LISTENING,
                    "%s refuses the connection (%s); on a new node, run safekit cluster invite"
                            .formatted(where, refused.getMessage()));
        } catch (IOException e) {
            return NodeProbe.of(
                    Outcome.UNREACHABLE,
                    "%s does not answer (%s)".formatted(where, e.getMessage()));
        }
    }
}
