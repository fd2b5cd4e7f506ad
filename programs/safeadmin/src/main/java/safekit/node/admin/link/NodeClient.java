package safekit.node.admin.link;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import safekit.api.CommandFailed;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.home.Home;
import safekit.node.local.Answer;
import safekit.node.local.MessageChannel;

/** Runs a command on one node of the cluster and returns its output. Thread-safe. */
public final class NodeClient {
    private static final System.Logger LOG = System.getLogger(NodeClient.class.getName());

    private final Home home;
    private final ClusterCommands clusters;
    private final Answer.Handler here;

    /**
     * @param here runs a command on this node
     */
    public NodeClient(Home home, ClusterCommands clusters, Answer.Handler here) {
        this.home = home;
        this.clusters = clusters;
        this.here = here;
    }

    /**
     * Returns the standard output; fails with the error output when the exit code is not 0.
     *
     * @param timeout after which the connection to another node is closed
     */
    public String ask(String node, Request request, Duration timeout)
            throws IOException, CommandFailed {
        var expired =
                new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, timeout.toMillis(), TimeUnit.MILLISECONDS);
        return askUntil(node, request, expired);
    }

    /** Like {@link #ask}, but closes the connection to another node when {@code end} completes. */
    public String askUntil(String node, Request request, CompletableFuture<?> end)
            throws IOException, CommandFailed {
        try (NodeSession session = open(node)) {
            var _ = end.thenRun(() -> close(session));
            return session.call(request);
        }
    }

    /** Connects to the safeadmin of another node, for a request whose answer has no end. */
    public static MessageChannel connect(Home home, Cluster cluster, String node)
            throws CommandFailed {
        return new NodeConnector(home, cluster).connect(node);
    }

    private NodeSession open(String node) throws CommandFailed {
        // This node can be asked even if the cluster has no key.
        return node.equals(clusters.required().ownNode())
                ? NodeSession.here(here, "root")
                : new NodeSession.Opener(home, clusters.required(), here, "root").open(node);
    }

    private static void close(NodeSession session) {
        try {
            session.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "closing a connection failed: {0}", e.getMessage());
        }
    }
}
