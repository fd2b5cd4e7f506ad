package safekit.node.admin;

import safekit.node.admin.event.EventBus;
import safekit.node.admin.event.EventHandlers;
import safekit.node.admin.event.HistoryHandlers;
import safekit.node.admin.event.ModuleEvents;
import safekit.node.admin.event.PeerNodes;
import safekit.node.admin.event.TimelineHandlers;
import safekit.node.admin.install.Modules;
import safekit.node.admin.link.NodeClient;
import safekit.node.admin.operation.Handlers;
import safekit.node.admin.supervision.MembershipPublisher;
import safekit.node.admin.table.KnownNodes;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.ClusterMembers;
import safekit.node.home.Home;

/** Connects the event bus with its sources and its operations. */
record EventParts(EventBus bus, ModuleEvents modules, PeerNodes peers) implements AutoCloseable {
    /** Nothing is published for other nodes before {@link #start}. */
    static EventParts of(Home home, MembershipPublisher sight, ClusterMembers members) {
        var bus = new EventBus();
        var modules = new ModuleEvents(home, bus, sight::askNow);
        sight.setListener(modules);
        PeerNodes.Connector connector = (cluster, node) -> NodeClient.connect(home, cluster, node);
        return new EventParts(
                bus, modules, new PeerNodes(bus, connector, members::others, members::silent));
    }

    void register(
            Handlers handlers,
            Modules installed,
            ClusterCommands cluster,
            KnownNodes nodes,
            NodeClient query) {
        new EventHandlers(bus, installed).register(handlers);
        new HistoryHandlers(installed).register(handlers);
        new TimelineHandlers(installed, cluster, nodes, query::ask).register(handlers);
    }

    /** Called when the processes of an earlier safeadmin are adopted. */
    void start() {
        peers.start();
        modules.adoptionDone();
    }

    @Override
    public void close() {
        bus.close();
        modules.close();
        peers.close();
    }
}
