package safekit.node.admin.platform;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import safekit.api.CommandFailed;
import safekit.core.ha.farm.MemberTable;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.admin.platform.supervision.BootStarts;
import safekit.node.admin.platform.supervision.ModuleCalls;
import safekit.node.admin.platform.supervision.ModuleSettings;
import safekit.node.admin.platform.supervision.ModuleStates;
import safekit.node.admin.platform.supervision.Stops;
import safekit.node.admin.platform.supervision.Supervisor;
import safekit.node.admin.platform.table.KnownNodes;
import safekit.node.admin.platform.table.LocalModules;
import safekit.node.admin.platform.table.MirrorPairs;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.ClusterMembers;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;

/**
 * The parts of safeadmin that most handlers need. Thread-safe.
 *
 * @param records the logs and resources on disk
 * @param nodes what all nodes have last reported about their modules
 * @param local the current conditions of this node's modules
 * @param publish sends this node's module table to the other nodes
 */
public record DaemonContext(
        Home home,
        Modules modules,
        ClusterCommands cluster,
        ClusterMembers members,
        Supervisor supervisor,
        ModuleStates states,
        Stops stops,
        BootStarts boots,
        Records records,
        KnownNodes nodes,
        LocalModules local,
        NodeClient client,
        Handlers handlers,
        ProblemBoard board,
        MirrorPairs pairs,
        Runnable publish) {
    /** The call's module. Fails unless it is installed. */
    public ModuleHome installed(Call call) throws IOException, CommandFailed {
        return modules.required(call.module());
    }

    /** The call's module. Fails unless it is configured. */
    public ModuleHome configured(Call call) throws IOException, CommandFailed {
        return modules.requiredActive(call.module());
    }

    public ModuleSettings settings() {
        return supervisor.settings();
    }

    /** Sends requests to the module processes. */
    public ModuleCalls calls() {
        return supervisor.calls();
    }

    /** The ids that modules have on the other nodes. */
    public Map<String, Integer> idsElsewhere() {
        Map<String, Integer> ids = new TreeMap<>();
        for (MemberTable table : members.others()) {
            ids.putAll(table.installed());
            table.modules().forEach(module -> ids.put(module.name(), module.id()));
        }
        return ids;
    }

    /** Whether the module has a process. */
    public boolean runs(String module) {
        return supervisor.runs(module);
    }

    /** Returns the output of a request to the module's process, or fails with its refusal. */
    public String askModule(Call call, String module, String... words)
            throws IOException, CommandFailed {
        return supervisor.calls().call(module, words).accepted(call);
    }
}
