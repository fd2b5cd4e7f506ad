package safekit.node.admin.platform.link;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import safekit.api.Arguments;
import safekit.api.Caller;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Operation.Trait;
import safekit.api.Role;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.network.Arbiter;
import safekit.core.config.module.network.Heart;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Dispatcher;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.table.KnownNodes;
import safekit.node.cluster.Cluster;
import safekit.node.local.Answer;

/** Forwards a call to the nodes that its {@code -H} option names. */
public record NodeForwarder(NodeClient client, Handlers handlers, KnownNodes known)
        implements Dispatcher.Forwarder {

    /** Whether a web request is for one named node, and gets its JSON without a wrapper. */
    public static boolean wantsPlainAnswer(Arguments<?> arguments) {
        String nodes = arguments.text(Common.NODES).strip();
        return arguments.get(Common.OUTPUT).equals("json")
                && !nodes.isEmpty()
                && !nodes.equals("*")
                && !nodes.contains(",");
    }

    @Override
    public int forward(Call call, Answer answer) throws IOException, CommandFailed {
        Cluster cluster = client.clusters().required();
        List<String> nodes = nodes(call, cluster);
        String name = call.operation().name();
        boolean stream = call.operation().kind() == Operation.Kind.STREAM;
        if (stream && nodes.size() > 1) {
            throw CommandFailed.invalid(name + " does not end, so it follows one node only")
                    .advise("%s", "safekit -H %s %s".formatted(nodes.getFirst(), name));
        }
        if (call.operation().is(Trait.CHANGES_BOTH_NODES) && nodes.size() > 1) {
            throw CommandFailed.invalid(name + " changes both nodes of the mirror by itself")
                    .advise("run it on one of them, without -H");
        }
        boolean json = call.get(Common.OUTPUT).equals("json");
        Role role = call.caller().role();
        Arguments<?> forwarded =
                call.arguments()
                        .with(Common.NODES, null)
                        .with(Common.CALLER_ROLE, role == Role.ADMIN ? null : role.name())
                        .with(
                                Common.TERMINAL,
                                call.has(Common.TERMINAL) && nodes.size() == 1 && !json);
        var sessions = client.sessions(cluster, call.caller().user());
        if (call.caller().origin() == Caller.Origin.WEB && wantsPlainAnswer(call.arguments())) {
            return new SingleNode(sessions, nodes.getFirst(), answer)
                    .run(forwarded, call.request(forwarded));
        }
        var several = new SeveralNodes(sessions);
        var format =
                !json
                        ? SeveralNodes.Format.BANNERS
                        : stream ? SeveralNodes.Format.UNCHANGED : SeveralNodes.Format.JSON;
        return several.run(nodes, call.request(forwarded), format, answer);
    }

    /**
     * For a command about one module, {@code "*"} omits the nodes that work for it without having
     * it, such as its arbiter.
     */
    private List<String> nodes(Call call, Cluster cluster) throws IOException, CommandFailed {
        String named = call.get(Common.NODES);
        var nodes = new ArrayList<>(NodeNames.parse(named, cluster.config()));
        String module = call.arguments().moduleName();
        var modules = new Modules(client.home());
        if (named.strip().equals("*") && modules.configured().contains(module)) {
            nodes.removeAll(known.without(module));
            ModuleConfig config = modules.readable(module);
            Heart heart = config == null ? null : config.heart();
            Arbiter arbiter = heart == null ? null : heart.arbiter();
            if (arbiter != null) {
                nodes.remove(arbiter.name());
            }
        }
        return nodes;
    }
}
