package safekit.node.admin.cluster;

import java.io.IOException;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.NodeNames;
import safekit.node.admin.platform.operation.Call;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;

/** The entry to the changes that concern several nodes of the cluster. Thread-safe. */
public final class Topology implements AutoCloseable {
    private final DaemonContext context;
    private final UnfinishedCluster unfinished;

    public Topology(DaemonContext context) {
        this.context = context;
        unfinished = new UnfinishedCluster(context.client());
    }

    /** Continues a change that the previous safeadmin did not finish. */
    public void recover() {
        unfinished.interrupted();
    }

    /**
     * Applies this node's edited cluster.xml on these nodes.
     *
     * @param nodes the value of {@code -H}
     * @param lock {@code lock}, {@code unlock} or empty
     */
    public void export(String nodes, String lock, boolean stopModules, Call call)
            throws IOException, CommandFailed {
        Cluster now = context.cluster().required();
        List<String> named = NodeNames.parse(nodes, now.config());
        ClusterCommands.Content content = context.cluster().pack(call);
        String user = call.caller().user();
        var sessions =
                new NextSessions(context.client(), now, content, user, context.members()::isDown);
        new ClusterDelivery(call, ClusterDelivery.options(lock, stopModules), unfinished)
                .run(named, sessions, content);
    }

    /**
     * Adds the node that shows this invitation code, or creates a cluster with it.
     *
     * @param name empty for its host name
     */
    public void join(String address, String code, String name, Call call)
            throws IOException, CommandFailed {
        var delivery = new ClusterDelivery(call, ClusterDelivery.options("", false), unfinished);
        new ClusterJoin(context, call, context.cluster().current())
                .run(address, code, name, delivery);
    }

    @Override
    public void close() {
        unfinished.close();
    }
}
