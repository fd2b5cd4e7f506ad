package safekit.node.admin.command;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import safekit.api.CommandFailed;
import safekit.core.compare.Difference;
import safekit.core.farm.MemberTable;
import safekit.core.status.Condition;
import safekit.core.status.Judgement;
import safekit.core.status.Matter;
import safekit.core.status.Member;
import safekit.core.status.MemberText;
import safekit.core.status.StatusJson;
import safekit.core.status.StatusReport;
import safekit.node.admin.health.CurrentMembers;
import safekit.node.admin.install.Modules;
import safekit.node.admin.table.KnownNodes;
import safekit.node.admin.table.LocalModules;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.home.Home;
import safekit.node.local.Answer;

/**
 * The command {@code safekit status}: says who serves, whether the data is safe, what is wrong and
 * what to do next (docs/status.md).
 */
public final class StatusVerb {
    private final Home home;
    private final Modules modules;
    private final ClusterCommands cluster;
    private final KnownNodes nodes;
    private final LocalModules local;
    private final CurrentMembers current;

    public StatusVerb(
            Home home,
            Modules modules,
            ClusterCommands cluster,
            KnownNodes nodes,
            LocalModules local,
            CurrentMembers current) {
        this.current = current;
        this.home = home;
        this.modules = modules;
        this.cluster = cluster;
        this.nodes = nodes;
        this.local = local;
    }

    public void register(Commands commands) {
        commands.query("status", this::status);
        commands.look(
                CurrentMembers.REQUEST,
                (_, answer) -> MemberText.print(local.asMember("")).forEach(answer::line));
    }

    private int status(Invocation call, Answer answer) throws IOException, CommandFailed {
        Cluster applied = cluster.current();
        StatusReport report =
                applied == null ? Judgement.withoutCluster(cluster.isEdited()) : report(applied);
        if (call.text("output").equals("json")) {
            answer.line(StatusJson.of(report));
        } else {
            report.text().forEach(answer::line);
        }
        return report.exitCode();
    }

    /** Before it reports that all is well, it has the other nodes confirm that. */
    private StatusReport report(Cluster applied) throws IOException, CommandFailed {
        var checked = new TreeMap<String, Member>();
        checked.put(applied.ownNode(), local.asMember(applied.ownNode()));
        StatusReport report = report(applied, checked);
        var others = new ArrayList<>(applied.config().nodes());
        others.remove(applied.ownNode());
        if (report.level() != Matter.Level.WELL || others.isEmpty()) {
            return report;
        }
        checked.putAll(current.ask(others));
        return report(applied, checked);
    }

    /**
     * @param checked nodes that have just checked themselves; the others are known from their
     *     tables
     */
    private StatusReport report(Cluster applied, Map<String, Member> checked)
            throws IOException, CommandFailed {
        Map<String, String> silent = nodes.silent();
        var tables = new TreeMap<String, MemberTable>();
        nodes.tables().forEach(table -> tables.put(table.confinfo().node(), table));
        var all = new ArrayList<Member>();
        for (String node : applied.config().nodes()) {
            MemberTable table = tables.get(node);
            if (checked.containsKey(node)) {
                all.add(checked.get(node));
            } else if (table == null) {
                String why = silent.getOrDefault(node, "nothing is heard of it");
                all.add(new Member(node, why, List.of()));
            } else {
                all.add(new Member(node, "", told(table), table.problems()));
            }
        }
        List<Matter> others = unconfigured();
        nodes.differences().forEach(each -> others.add(differs(each)));
        return Judgement.of(applied.ownNode(), all, others);
    }

    private static List<Member.ConfiguredModule> told(MemberTable table) {
        var known = new ArrayList<Member.ConfiguredModule>();
        for (MemberTable.Module module : table.modules()) {
            String words = table.conditions().getOrDefault(module.name(), "");
            known.add(
                    new Member.ConfiguredModule(
                            module.name(), module.mode(), Condition.parse(words)));
        }
        return known;
    }

    /**
     * Turns a difference between nodes into a matter of the status. Its advice ends with a command,
     * which becomes a step for each node that should change.
     */
    private static Matter differs(Difference difference) {
        String advice = difference.advice();
        int command = advice.lastIndexOf(": safekit ");
        var steps = new ArrayList<Matter.Step>();
        for (String node : command < 0 ? List.<String>of() : difference.nodes()) {
            steps.add(new Matter.Step("", node, advice.substring(command + 2)));
        }
        return new Matter(
                Matter.Level.ATTENTION,
                difference.module(),
                difference.sentence(),
                steps.isEmpty() ? advice : advice.substring(0, command + 1),
                steps);
    }

    /** The modules that are installed on this node and were never configured. */
    private List<Matter> unconfigured() throws IOException {
        var matters = new ArrayList<Matter>();
        for (String name : modules.installed().keySet()) {
            if (!modules.isConfigured(name)) {
                matters.add(
                        new Matter(
                                Matter.Level.ATTENTION,
                                name,
                                "it is installed here and not configured",
                                "Edit %s, then apply it.".formatted(home.module(name).userconfig()),
                                List.of(new Matter.Step("", "", "safekit config -m " + name))));
            }
        }
        return matters;
    }
}
