package safekit.node.admin.platform.module;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleContext;
import safekit.core.config.module.OtherModule;
import safekit.node.errd.ServiceOwners;
import safekit.node.errd.Systemctl;
import safekit.node.home.ModuleHome;

/** Collects what a module's configuration is checked against: cluster, other modules, paths. */
public final class ModuleContexts {
    private ModuleContexts() {}

    /** The context of this module in a cluster where this node has the name {@code ownNode}. */
    public static ModuleContext of(
            Modules modules, ModuleHome module, ClusterConfig cluster, String ownNode)
            throws IOException {
        return of(modules, module.name(), modules.id(module), cluster, ownNode);
    }

    /** The same for a module that need not be installed. */
    public static ModuleContext of(
            Modules modules, String name, int id, ClusterConfig cluster, String ownNode)
            throws IOException {
        return new ModuleContext(
                cluster,
                ownNode,
                id,
                name,
                others(modules, name),
                modules.home().safe().toRealPath().toString(),
                modules.home().var().toRealPath().toString());
    }

    /** The configured module, other than {@code except}, that starts and stops a service. */
    public static @Nullable String ownerOf(Modules modules, String service, String except)
            throws IOException {
        return new ServiceOwners(Systemctl.SYSTEM, others(modules, except)).ofService(service);
    }

    /** What the configured modules use, except the one with this name. */
    public static List<OtherModule> others(Modules modules, String name) throws IOException {
        List<OtherModule> others = new ArrayList<>();
        for (String other : modules.configured()) {
            ModuleConfig config = modules.readable(other);
            if (!other.equals(name) && config != null) {
                others.add(OtherModule.of(other, config));
            }
        }
        return others;
    }
}
