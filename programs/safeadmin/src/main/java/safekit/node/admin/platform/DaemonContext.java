package safekit.node.admin.platform;

import java.io.IOException;
import safekit.api.CommandFailed;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.supervision.ModuleCalls;
import safekit.node.admin.platform.supervision.ModuleSettings;
import safekit.node.admin.platform.supervision.ModuleStates;
import safekit.node.admin.platform.supervision.Stops;
import safekit.node.admin.platform.supervision.Supervisor;
import safekit.node.admin.platform.table.KnownNodes;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.ClusterMembers;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;

/**
 * What nearly every operation needs: this node's modules, their processes, and the other nodes. A
 * feature gets any other service as a separate argument. Thread-safe.
 *
 * @param nodes what all nodes have last reported about their modules
 * @param handlers runs one operation as a step of another
 */
public record DaemonContext(
        Home home,
        Modules modules,
        ClusterCommands cluster,
        ClusterMembers members,
        Supervisor supervisor,
        ModuleStates states,
        Stops stops,
        KnownNodes nodes,
        NodeClient client,
        Handlers handlers) {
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
