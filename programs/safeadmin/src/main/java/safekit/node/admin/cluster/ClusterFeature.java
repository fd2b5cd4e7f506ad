package safekit.node.admin.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.api.catalog.ClusterOperations;
import safekit.core.config.IpAddress;
import safekit.core.config.cluster.PeerSources;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.health.Fact;
import safekit.linux.concurrent.PeriodicTask;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.Repair;
import safekit.node.admin.platform.firewall.Firewall;
import safekit.node.admin.platform.link.LinkListener;
import safekit.node.admin.platform.link.NodeNames;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterChecks;
import safekit.node.cluster.ClusterCommands;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;

/** Configures the cluster's nodes and networks. */
public final class ClusterFeature implements Feature {
    private static final System.Logger LOG = System.getLogger(ClusterFeature.class.getName());
    private static final Duration FIREWALL_CHECK = Duration.ofSeconds(5);

    private final DaemonContext context;
    private final ProblemBoard board;
    private final LinkListener listener;
    private final SharedEntries store;
    private final UnfinishedCluster unfinished;
    private final FirewallSources sources;
    private final PeriodicTask narrowing;
    private final LocalClusterChange local;
    private final NodeAccess access;

    public ClusterFeature(
            DaemonContext context,
            ProblemBoard board,
            LinkListener listener,
            SharedEntries store,
            Records records) {
        this.context = context;
        this.board = board;
        this.listener = listener;
        this.store = store;
        unfinished = new UnfinishedCluster(context.client());
        sources =
                new FirewallSources(
                        context.home(),
                        records,
                        context.supervisor()::running,
                        context.cluster()::current);
        local = new LocalClusterChange(context, sources);
        access = new NodeAccess(context, unfinished, local);
        narrowing = new PeriodicTask("firewall sources", FIREWALL_CHECK, this::narrowFirewall);
    }

    private void narrowFirewall() {
        try {
            sources.check();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "the firewall still admits former nodes: {0}", e);
        }
    }

    @Override
    public void beforeBootStarts(boolean isNewBoot) throws IOException {
        sources.begin();
    }

    @Override
    public List<Repair> repairs(Call call) throws IOException, CommandFailed {
        return Stream.concat(firewallRepairs().stream(), access.repairs().stream()).toList();
    }

    /** A router may translate a node's address although cluster.xml does not say so. */
    private List<Repair> firewallRepairs() {
        Cluster now = context.cluster().current();
        var firewall = new Firewall(context.home());
        if (now == null || !firewall.isOpenFromEarlierRelease(now)) {
            return List.of();
        }
        List<String> admitted = PeerSources.of(now.config(), now.ownNode());
        for (IpAddress caller : listener.callers()) {
            if (!PeerSources.admit(admitted, caller)) {
                return List.of(
                        Repair.manual(
                                "%s: the ports between nodes stay open to all addresses, because a node connects from %s, which is not in cluster.xml"
                                        .formatted(now.ownNode(), caller),
                                "when that has ended, run there: safekit -r firewallcfg add"));
            }
        }
        return List.of(
                new Repair(
                        now.ownNode()
                                + ": the firewall admits only the cluster's nodes to the ports between nodes",
                        _ -> firewall.limitTo(now)));
    }

    @Override
    public void register(Handlers handlers) {
        new ClusterHandlers(context, local, store).register(handlers);
        access.register(handlers);
        new ClusterDraftHandlers(context).register(handlers);
        new TopologyHandlers(this, context.cluster(), listener, new Firewall(context.home()))
                .register(handlers);
        handlers.guard(ClusterOperations.JOIN, _ -> store.beforeJoin());
    }

    @Override
    public void start() {
        board.addSource(
                "the host names", () -> ClusterChecks.unresolvedNames(context.cluster().current()));
        unfinished.interrupted(); // Continues a change that the previous safeadmin did not finish.
        narrowing.start();
    }

    /** For the health check. */
    public List<Fact> risks(ModuleHome module, ModuleConfig config) throws IOException {
        return access.risks(module, config);
    }

    /**
     * Applies this node's edited cluster.xml on these nodes.
     *
     * @param nodes the value of {@code -H}
     * @param lock {@code lock}, {@code unlock} or empty
     */
    void export(String nodes, String lock, boolean stopModules, Call call)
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
        narrowing.close();
        unfinished.close();
    }
}
