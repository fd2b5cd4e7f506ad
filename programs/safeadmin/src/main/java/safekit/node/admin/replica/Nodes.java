package safekit.node.admin.replica;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.Result;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.HistoryOperations;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.monitoring.NodeStatus;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Node;
import safekit.core.config.module.network.ModulePorts;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.Member;
import safekit.core.diagnostics.status.MemberText;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.admin.platform.operation.Call;
import safekit.node.cluster.Cluster;
import safekit.node.setup.ActiveCluster;
import safekit.node.socket.HostNames;

/** Reaches the nodes of both sites. They use the lan that has all nodes. */
public record Nodes(DaemonContext context) {
    public static final Duration QUERY_TIMEOUT = Duration.ofSeconds(15);

    public String own() throws CommandFailed {
        return context.cluster().required().ownNode();
    }

    Lan lan() throws CommandFailed {
        return context.cluster().required().config().commandLan();
    }

    private Node node(String name) throws CommandFailed {
        Node node = lan().node(name);
        if (node == null) {
            throw new CommandFailed(Code.NOT_FOUND, "the cluster has no node '%s'".formatted(name))
                    .advise("to add a server, run %s on it", "safekit cluster invite");
        }
        return node;
    }

    String address(String name) throws IOException, CommandFailed {
        return HostNames.address(node(name).address()).getHostAddress();
    }

    /** Where clients find the promoted application. It resolves no name, because status uses it. */
    List<String> clientAddresses(ReplicaPlan plan) {
        if (!plan.addresses().isEmpty()) {
            return plan.addresses();
        }
        Cluster cluster = context.cluster().current();
        Node node = cluster == null ? null : cluster.config().commandLan().node(plan.node());
        return List.of(node == null ? plan.node() : node.address().host());
    }

    String localAddress() throws IOException, CommandFailed {
        return HostNames.address(node(own()).ownAddress()).getHostAddress();
    }

    public int keyId(ReplicaPlan plan) throws IOException, CommandFailed {
        Cluster cluster = context.cluster().required();
        return new ActiveCluster(cluster.config(), 0, cluster.key()).keyOfReplica(plan.node()).id();
    }

    /**
     * The module's replication port on a node that has it. A new server may have given it another
     * id.
     */
    int port(String node, String module) throws IOException, CommandFailed {
        return context.nodes().tables().stream()
                .filter(table -> table.confinfo().node().equals(node))
                .flatMap(table -> table.modules().stream())
                .filter(each -> each.name().equals(module))
                .map(each -> ModulePorts.replication(each.id()))
                .findFirst()
                .orElseThrow(() ->
                        new CommandFailed(
                                Code.NOT_FOUND,
                                "%s is not configured on %s".formatted(module, node)));
    }

    /** The module's condition on each reachable node that has it. */
    Map<String, Condition> conditions(String module) throws CommandFailed {
        List<String> names = context.cluster().required().config().nodes();
        List<NodeStatus> answers =
                context.client()
                        .askAll(
                                names,
                                MonitoringOperations.STATUS_NODE.arguments(),
                                QUERY_TIMEOUT,
                                (_, _) -> new NodeStatus(List.of()))
                        .get();
        var conditions = new LinkedHashMap<String, Condition>();
        for (int i = 0; i < names.size(); i++) {
            String node = names.get(i);
            MemberText.parse(node, answers.get(i).lines())
                    .condition(module)
                    .ifPresent(each -> conditions.put(node, each));
        }
        return conditions;
    }

    Member member(String node, Duration timeout) throws IOException, CommandFailed {
        return context.client().member(node, timeout);
    }

    Optional<Condition> condition(String node, String module) throws IOException, CommandFailed {
        return member(node, QUERY_TIMEOUT).condition(module);
    }

    public boolean isOnline(String node) {
        return !context.members().unreachable().containsKey(node);
    }

    public <R extends Record & Result> R ask(String node, Arguments<R> query, Duration timeout)
            throws IOException, CommandFailed {
        return context.client().ask(node, query, timeout);
    }

    /**
     * Runs a step that must not end when the administrator's connection does. It takes as long as
     * the module's scripts do; TCP keepalive ends it if the node is lost.
     */
    public void run(String node, Arguments<?> step) throws IOException, CommandFailed {
        try {
            String _ = context.client().run(node, step);
        } catch (CommandFailed failed) {
            throw new CommandFailed(failed.problem().code(), node + ": " + failed.sentence());
        }
    }

    public void stop(String node, String module) throws IOException, CommandFailed {
        run(node, ControlOperations.STOP.forModule(module));
        run(node, ControlOperations.WAITSTOP.forModule(module));
    }

    /** Another node may be in another time zone. */
    public static <R extends Result> Arguments<R> withAbsoluteTimes(Arguments<R> arguments)
            throws CommandFailed {
        Arguments<R> absolute = arguments;
        for (var time :
                List.of(ReplicaOperations.AT, ReplicaOperations.BEFORE, HistoryOperations.SINCE)) {
            if (arguments.operation().parameters().stream()
                            .anyMatch(each -> each.key().equals(time.key()))
                    && arguments.has(time)) {
                absolute = absolute.with(time, PointChoice.past(arguments.get(time)).toString());
            }
        }
        return absolute;
    }

    /** Runs the call on another node, with its output. */
    public void forward(String node, Call call) throws IOException, CommandFailed {
        try (NodeSession session = context.client().sessions(call).open(node)) {
            var error = new StringBuilder();
            Arguments<?> plain =
                    withAbsoluteTimes(call.arguments())
                            .with(Common.OUTPUT, null)
                            .with(Common.DETACH, null)
                            .with(Common.TERMINAL, null);
            int code =
                    session.ask(
                            call.request(plain),
                            output -> {
                                if (output.text().startsWith("Error: ")) {
                                    error.append(output.text().substring("Error: ".length()));
                                } else {
                                    NodeSession.relay(call).accept(output);
                                }
                            });
            if (code != 0) {
                throw new CommandFailed(Code.FAILED, node + ": " + error.toString().strip())
                        .withExitCode(code);
            }
        }
    }
}
