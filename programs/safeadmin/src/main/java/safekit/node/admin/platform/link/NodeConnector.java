package safekit.node.admin.platform.link;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Node;
import safekit.core.protocol.bytes.Mismatch;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.ClusterKey;
import safekit.node.cluster.Cluster;
import safekit.node.home.Home;
import safekit.node.local.LinkConnection;
import safekit.node.socket.HostNames;

/** Reaches the daemons of the other nodes of a cluster. Immutable. */
public final class NodeConnector {
    /** How long the daemon at one address may take to accept a connection. */
    static final Duration TO_CONNECT = Duration.ofSeconds(4);

    private final Home home;
    private final ClusterConfig config;
    private final Cluster cluster;

    /** Fails if the cluster has no key, because requests could not be authenticated. */
    public NodeConnector(Home home, Cluster cluster) throws CommandFailed {
        this.home = home;
        if (cluster.key().bytes() == null) {
            throw new CommandFailed(
                    Code.CONFLICT,
                    "the cluster has no key, so nodes accept no remote commands: run safekit cluster"
                            + " genkey and follow its instructions");
        }
        config = cluster.config();
        this.cluster = cluster;
    }

    /** The key with which a node is called. */
    ClusterKey key(String node) {
        return Objects.requireNonNull(cluster.key().toCall(node, config));
    }

    /** Where a node is reached, in the order of the lans. */
    List<String> addresses(String node) {
        return config.lans().stream()
                .map(lan -> lan.node(node))
                .filter(Objects::nonNull)
                .map(there -> there.address().key())
                .toList();
    }

    /**
     * Connects to a node on the first lan on which it answers. The lan for commands comes first.
     * The sentence of a failure names each address and what went wrong there.
     */
    public LinkConnection connect(String node) throws CommandFailed {
        return connect(node, TO_CONNECT, LinkConnection.PATIENCE);
    }

    /** Like {@link #connect}, but the lans share this time, so that a dead one hides no other. */
    public LinkConnection connectWithin(String node, Duration limit) throws CommandFailed {
        return connect(node, limit.dividedBy(Math.max(1, addresses(node).size())), limit);
    }

    private LinkConnection connect(String node, Duration toConnect, Duration toGreet)
            throws CommandFailed {
        var lans = new ArrayList<>(List.of(config.commandLan()));
        lans.addAll(config.lans());
        var failures = new ArrayList<String>();
        for (Lan lan : lans.stream().distinct().toList()) {
            Node there = lan.node(node);
            if (there == null) {
                continue;
            }
            String host = there.address().host();
            try {
                var address =
                        new InetSocketAddress(HostNames.address(there.address()), config.port());
                return open(node, address, toConnect, toGreet);
            } catch (UnknownHostException e) {
                failures.add(host + " cannot be resolved");
            } catch (IOException e) {
                failures.add("%s, TCP port %d: %s".formatted(host, config.port(), e.getMessage()));
            } catch (Refused e) {
                String zip = home.cluster().resolve("cluster.zip").toString();
                throw new CommandFailed(
                        e.reason() == Refusal.Reason.TOO_OLD ? Code.UNSUPPORTED : Code.FORBIDDEN,
                        Mismatch.ofRemoteCommand(node, e.refusal(), zip));
            }
        }
        throw new CommandFailed(
                Code.UNREACHABLE,
                "%s does not answer (%s). Does safeadmin run there? With a firewall, run there: %s add"
                        .formatted(
                                node,
                                String.join("; ", failures),
                                home.bin().resolve("firewallcfg")));
    }

    /**
     * Connects with the cluster's key, or else with the former one: a node that was off when the
     * key changed still has that.
     */
    private LinkConnection open(
            String node, InetSocketAddress address, Duration toConnect, Duration toGreet)
            throws IOException, Refused {
        try {
            return LinkConnection.to(address, key(node), toConnect, toGreet);
        } catch (Refused refused) {
            ClusterKey formerKey = cluster.formerKey().toCall(node, config);
            if (refused.reason() == Refusal.Reason.WRONG_KEY && formerKey != null) {
                return LinkConnection.to(address, formerKey, toConnect, toGreet);
            }
            throw refused;
        }
    }
}
