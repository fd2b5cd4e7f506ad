package safekit.core.replication.replica;

import java.util.List;
import safekit.core.config.module.ModuleContext;
import safekit.core.config.module.network.ModulePorts;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;

/**
 * The settings of a module's replica, which all nodes store.
 *
 * @param directory the parent of the store on that node
 * @param megabits the bandwidth limit per second, or 0
 * @param addresses that replace the module's virtual IP addresses there; empty for the node's own
 *     address
 * @param macros {@code NAME=VALUE} for each macro that differs there
 */
public record ReplicaPlan(
        String module,
        int moduleId,
        String node,
        String directory,
        boolean compression,
        int megabits,
        int keepHours,
        List<String> addresses,
        List<String> macros) {
    public static final String SITE_SUFFIX = ModuleContext.SITE_SUFFIX;

    public static final int DEFAULT_KEEP_HOURS = 48;
    public static final int MAX_KEEP_HOURS = 744;

    /** The module that runs the application on the replica. */
    public String siteModule() {
        return module + SITE_SUFFIX;
    }

    /** It must not be in use on any node, and those cannot be asked after a disaster. */
    public int siteModuleId() {
        return moduleId <= 9800 ? moduleId + 200 : moduleId - 200;
    }

    /** The replica does not run the module, so its port is free there. */
    public int port() {
        return ModulePorts.replication(moduleId);
    }

    /** This plan without the values of its macros, which can be passwords. */
    public ReplicaPlan masked() {
        List<String> names = macros.stream().map(each -> each.split("=", 2)[0] + "=***").toList();
        return new ReplicaPlan(
                module,
                moduleId,
                node,
                directory,
                compression,
                megabits,
                keepHours,
                addresses,
                names);
    }

    /** A problem of the replica's node. */
    public Problem problem(ProblemCode code) {
        return code.on(node).in(module);
    }

    public ReplicaPlan in(String other) {
        return new ReplicaPlan(
                module, moduleId, node, other, compression, megabits, keepHours, addresses, macros);
    }
}
