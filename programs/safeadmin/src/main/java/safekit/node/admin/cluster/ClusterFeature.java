package safekit.node.admin.cluster;

import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.link.LinkListener;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.cluster.ClusterChecks;
import safekit.node.problem.ProblemBoard;

/** Configures the cluster's nodes and networks. */
public final class ClusterFeature implements Feature {
    private final DaemonContext context;
    private final ProblemBoard board;
    private final LinkListener listener;
    private final Topology topology;

    public ClusterFeature(DaemonContext context, ProblemBoard board, LinkListener listener) {
        this.context = context;
        this.board = board;
        this.listener = listener;
        topology = new Topology(context);
    }

    public Topology topology() {
        return topology;
    }

    @Override
    public void register(Handlers handlers) {
        new ClusterHandlers(context, new LocalClusterChange(context)).register(handlers);
        new ClusterDraftHandlers(context).register(handlers);
        new TopologyHandlers(topology, context.cluster(), listener).register(handlers);
    }

    @Override
    public void start() {
        board.addSource(
                "the host names", () -> ClusterChecks.unresolvedNames(context.cluster().current()));
        topology.recover();
    }

    @Override
    public void close() {
        topology.close();
    }
}
