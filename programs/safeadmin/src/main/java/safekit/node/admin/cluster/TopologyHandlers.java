package safekit.node.admin.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.catalog.ClusterOperations;
import safekit.api.catalog.ModuleOperations;
import safekit.api.cluster.InvitationCode;
import safekit.core.config.module.address.LocalAddress;
import safekit.node.admin.platform.firewall.Firewall;
import safekit.node.admin.platform.link.InvitedNode;
import safekit.node.admin.platform.link.LinkListener;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.OwnNode;

/** Changes the cluster on several nodes, and adds nodes to it. */
record TopologyHandlers(
        ClusterFeature topology,
        ClusterCommands clusters,
        LinkListener listener,
        Firewall firewall) {
    void register(Handlers handlers) {
        handlers.add(ClusterOperations.INVITE, this::invite);
        handlers.addAction(
                ClusterOperations.JOIN,
                call ->
                        topology.join(
                                call.get(ClusterOperations.ADDRESS),
                                call.get(ClusterOperations.CODE),
                                call.text(ClusterOperations.NODE_NAME),
                                call));
        handlers.addAction(ClusterOperations.EXPORT, this::export);

        // With a file or a key of its own, each node would be cut off from the others.
        handlers.guardForwarding(
                ClusterOperations.CONFIG,
                call -> {
                    if (!call.text(ClusterOperations.FILE).endsWith(".zip")) {
                        throw CommandFailed.invalid("cluster config is for one node")
                                .because("with -H each would apply its own cluster.xml")
                                .advise("use: %s", "safekit -H NODES -G");
                    }
                });
        handlers.guardForwarding(
                ClusterOperations.GENKEY,
                call -> refuseOwnKeys(call, "safekit cluster genkey", "safekit -H NODES -G"));
        handlers.guardForwarding(
                ModuleOperations.GENKEY,
                call -> refuseOwnKeys(call, "safekit module genkey", "safekit -H NODES -E AM"));
    }

    private static void refuseOwnKeys(Call call, String... instead) throws CommandFailed {
        throw CommandFailed.invalid(call.operation().name() + " is for one node")
                .because("with -H each would get a key of its own")
                .advise("use: %s, then %s", instead);
    }

    private InvitationCode invite(Call call) throws IOException, CommandFailed {
        int seconds = call.get(ClusterOperations.VALIDITY);
        String code = listener.invite(Duration.ofSeconds(seconds), clusters.isEdited());
        firewall.openForInvitation(InvitedNode.PORT, Duration.ofSeconds(seconds), call);
        var reachable = new ArrayList<String>();
        for (LocalAddress own : OwnNode.localAddresses()) {
            InetAddress address = InetAddress.getByName(own.address().toString());
            if (!address.isLoopbackAddress() && !address.isLinkLocalAddress()) {
                reachable.add(own.address().toString());
            }
        }
        return new InvitationCode(code, seconds, reachable);
    }

    private void export(Call call) throws IOException, CommandFailed {
        if (!call.has(Common.NODES)) {
            throw CommandFailed.invalid("-G needs nodes").advise("%s", "safekit -H \"*\" -G");
        }
        topology.export(
                call.get(Common.NODES),
                call.text(ClusterOperations.LOCK),
                call.has(ClusterOperations.STOP_MODULES),
                call);
    }
}
