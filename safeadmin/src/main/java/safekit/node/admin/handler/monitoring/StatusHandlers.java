package safekit.node.admin.handler.monitoring;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.catalog.SuggestedCommands;
import safekit.api.monitoring.ClusterStatus;
import safekit.api.monitoring.NodeStatus;
import safekit.core.compare.Difference;
import safekit.core.farm.MemberTable;
import safekit.core.status.Condition;
import safekit.core.status.Judgement;
import safekit.core.status.Matter;
import safekit.core.status.Member;
import safekit.core.status.StatusReport;
import safekit.node.admin.health.CurrentMembers;
import safekit.node.admin.install.Modules;
import safekit.node.admin.operation.Call;
import safekit.node.admin.operation.Handlers;
import safekit.node.admin.table.KnownNodes;
import safekit.node.admin.table.LocalModules;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.home.Home;

/**
 * Reports where modules run, whether their data is safe, and what to fix (docs/manual/status.md).
 */
public record StatusHandlers(
        Home home,
        Modules modules,
        ClusterCommands cluster,
        KnownNodes nodes,
        LocalModules local,
        CurrentMembers current) {

    public void register(Handlers handlers) {
        handlers.add(
                MonitoringOperations.STATUS,
                call -> ClusterStatus.of(status(call), SuggestedCommands::parse));
        handlers.add(MonitoringOperations.STATUS_NODE, _ -> new NodeStatus(local.asMember("")));
    }

    /** Before it reports that all is well, it has the other nodes confirm that. */
    private StatusReport status(Call call) throws IOException, CommandFailed {
        String module = call.has(Common.MODULE) ? Modules.valid(call.module()) : null;
        Cluster applied = cluster.current();
        if (applied == null) {
            return cluster.statusWithoutCluster();
        }
        var checked = new TreeMap<String, Member>();
        checked.put(applied.ownNode(), local.asMember(applied.ownNode()));
        StatusReport report = limited(report(applied, checked), module);
        var others = new ArrayList<>(applied.config().nodes());
        others.remove(applied.ownNode());
        if (report.level() != Matter.Level.WELL || others.isEmpty()) {
            return report;
        }
        checked.putAll(current.ask(others));
        return limited(report(applied, checked), module);
    }

    /**
     * The status according to what the other nodes last sent, without asking them.
     *
     * @param own this node, under any name
     */
    public StatusReport lastKnown(Member own) throws IOException, CommandFailed {
        Cluster applied = cluster.current();
        if (applied == null) {
            return cluster.statusWithoutCluster();
        }
        String node = applied.ownNode();
        return report(applied, Map.of(node, new Member(node, "", own.modules(), own.problems())));
    }

    private static StatusReport limited(StatusReport all, @Nullable String module)
            throws CommandFailed {
        if (module == null) {
            return all;
        }
        StatusReport report = Judgement.limitedTo(module, all);
        if (report.modules().isEmpty()
                && report.matters().stream().noneMatch(each -> each.module().equals(module))) {
            throw new CommandFailed(
                            Problem.Code.NOT_FOUND,
                            "the module %s is not configured on any reachable node"
                                    .formatted(module))
                    .advise("%s lists the modules", "safekit status");
        }
        return report;
    }

    /**
     * @param checked the nodes that have just checked themselves; for the others, the tables that
     *     they last sent are used
     */
    private StatusReport report(Cluster applied, Map<String, Member> checked)
            throws IOException, CommandFailed {
        Map<String, String> unreachable = nodes.silent();
        var tables = new TreeMap<String, MemberTable>();
        nodes.tables().forEach(table -> tables.put(table.confinfo().node(), table));
        var members = new ArrayList<Member>();
        for (String node : applied.config().nodes()) {
            MemberTable table = tables.get(node);
            if (checked.containsKey(node)) {
                members.add(checked.get(node));
            } else if (table == null) {
                String reason = unreachable.getOrDefault(node, Member.NO_HEARTBEAT);
                members.add(new Member(node, reason, List.of()));
            } else {
                members.add(new Member(node, "", modulesOf(table), table.problems()));
            }
        }
        List<Matter> problems = unconfiguredModules();
        nodes.differences().forEach(each -> problems.add(problem(each)));
        return Judgement.of(applied.ownNode(), members, problems);
    }

    private static List<Member.ConfiguredModule> modulesOf(MemberTable table) {
        var configured = new ArrayList<Member.ConfiguredModule>();
        for (MemberTable.Module module : table.modules()) {
            Condition condition =
                    Condition.parse(table.conditions().getOrDefault(module.name(), ""));
            configured.add(new Member.ConfiguredModule(module.name(), module.mode(), condition));
        }
        return configured;
    }

    private static Matter problem(Difference difference) {
        return new Matter(
                Matter.Level.ATTENTION,
                difference.module(),
                difference.sentence(),
                difference.advice() + ":",
                difference.nodes().stream()
                        .map(node -> new Matter.Step("", node, difference.command()))
                        .toList());
    }

    /** The modules that are installed on this node and were never configured. */
    private List<Matter> unconfiguredModules() throws IOException {
        var problems = new ArrayList<Matter>();
        for (String name : modules.installed().keySet()) {
            if (!modules.isConfigured(name)) {
                problems.add(
                        new Matter(
                                Matter.Level.ATTENTION,
                                name,
                                "it is installed here and not configured",
                                "Edit %s, then apply it.".formatted(home.module(name).userconfig()),
                                List.of(new Matter.Step("", "", "safekit config -m " + name))));
            }
        }
        return problems;
    }
}
