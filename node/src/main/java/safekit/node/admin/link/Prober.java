package safekit.node.admin.link;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.cluster.NodeProbe;
import safekit.api.cluster.NodeProbe.Outcome;
import safekit.core.bytes.Refusal;
import safekit.core.bytes.Refused;
import safekit.core.config.HostAddress;
import safekit.core.config.IpAddress;
import safekit.core.wire.ClusterKey;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.OwnNode;

/**
 * Finds out what answers at an address, with the greeting that every connection between daemons
 * begins with.
 */
public final class Prober {
    private Prober() {}

    /**
     * @param code an invitation code; empty for none
     * @param cluster null if this node is in none
     */
    public static NodeProbe probe(String address, String code, @Nullable Cluster cluster)
            throws IOException, CommandFailed {
        HostAddress host = HostAddress.parse(address.strip());
        if (host == null) {
            throw new CommandFailed(
                    Code.INVALID_ARGUMENT,
                    "'%s' is neither an IP address nor a host name".formatted(address));
        }
        IpAddress resolved = OwnNode.resolve(host);
        if (resolved == null) {
            return NodeProbe.of(Outcome.UNKNOWN_HOST, host.host() + " cannot be resolved");
        }
        String ip = resolved.toString();
        byte[] key = cluster == null ? null : cluster.key().bytes();
        if (cluster != null && key != null) {
            int port = cluster.config().port();
            NodeProbe found = greet(ip, port, ClusterKey.of(key));
            boolean mayInvite =
                    port == Invitation.PORT
                            ? found.outcome() == Outcome.SAFEADMIN
                            : found.outcome() != Outcome.MEMBER;
            if (!mayInvite) {
                return found;
            }
        }
        NodeProbe found = greet(ip, Invitation.PORT, Invitation.key(code));
        return found.outcome() == Outcome.MEMBER ? invited(ip, code) : found;
    }

    private static NodeProbe invited(String ip, String code) throws IOException {
        try (InvitedNode node = InvitedNode.connect(ip, code)) {
            return new NodeProbe(
                    Outcome.INVITED,
                    "%s at %s accepts the code".formatted(node.hostName(), ip),
                    node.hostName(),
                    node.addresses());
        } catch (CommandFailed expired) {
            return NodeProbe.of(Outcome.SAFEADMIN, expired.sentence());
        }
    }

    /** The outcome is MEMBER if the other side has this key. */
    static NodeProbe greet(String ip, int port, ClusterKey key) {
        String where = "%s, TCP port %d".formatted(ip, port);
        try (var _ =
                LinkConnection.to(
                        new InetSocketAddress(ip, port),
                        key,
                        OtherNodes.TO_CONNECT,
                        OtherNodes.TO_CONNECT)) {
            return NodeProbe.of(Outcome.MEMBER, ip + " is a node of this cluster");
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
