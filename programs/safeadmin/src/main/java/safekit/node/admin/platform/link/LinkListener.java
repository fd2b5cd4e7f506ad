package safekit.node.admin.platform.link;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.IpAddress;
import safekit.core.protocol.wire.ClusterKey;
import safekit.node.cluster.Cluster;
import safekit.node.local.Answer;

/**
 * Owns the port on which other daemons reach this one: with the cluster's key, or with an
 * invitation code while this node is in no cluster. Thread-safe.
 */
public final class LinkListener implements AutoCloseable {
    /** The name of a caller that has shown only the key of all members. */
    public static final String ANY_RESTRICTED_NODE = "a restricted node";

    private final Answer.Handler here;
    private final Function<String, Answer.Handler> restricted;
    private boolean inCluster;
    private @Nullable LinkServer server;

    /**
     * @param here runs a request on this node
     * @param restricted does so for the restricted node with this name
     */
    public LinkListener(Answer.Handler here, Function<String, Answer.Handler> restricted) {
        this.restricted = restricted;
        this.here = here;
    }

    /** From now on this is the cluster; null when there is none. */
    public synchronized void apply(@Nullable Cluster next) throws IOException {
        inCluster = next != null;
        listen(next);
    }

    /** Accepts the nodes of this cluster, also while this machine has none of its addresses. */
    public synchronized void listen(@Nullable Cluster to) throws IOException {
        close();
        byte[] key = to == null ? null : to.key().bytes();
        if (to != null && key != null) {
            var handlers = new LinkedHashMap<ClusterKey, Answer.Handler>();
            handlers.put(ClusterKey.of(key), here);
            for (String node : to.config().restricted()) {
                handlers.put(
                        Objects.requireNonNull(to.key().toCall(node, to.config())),
                        restricted.apply(to.key().isRestricted() ? ANY_RESTRICTED_NODE : node));
            }
            server = new LinkServer(to.config().port(), handlers);
        }
    }

    /**
     * Begins to wait for a node that knows a new code, and returns the code.
     *
     * @param hasClusterFile whether a cluster.xml exists, even if it is not applied
     */
    public synchronized String invite(Duration validity, boolean hasClusterFile)
            throws IOException, CommandFailed {
        if (inCluster || hasClusterFile) {
            throw new CommandFailed(Code.CONFLICT, "this node has a cluster.xml already")
                    .advise("run this command on the new node");
        }
        close();
        var invitation = new Invitation(here, validity);
        server = new LinkServer(Invitation.PORT, Invitation.key(invitation.code()), invitation);
        return invitation.code();
    }

    /** The addresses from which other nodes have connected, as this node sees them. */
    public synchronized Set<IpAddress> callers() {
        return server == null ? Set.of() : server.callers();
    }

    @Override
    public synchronized void close() {
        if (server != null) {
            server.close();
            server = null;
        }
    }
}
