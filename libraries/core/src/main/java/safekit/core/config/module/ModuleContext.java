package safekit.core.config.module;

import java.util.List;
import safekit.core.config.cluster.ClusterConfig;

/**
 * Where a module is configured: the cluster, this node, the other modules of this node, and the
 * paths of SafeKit.
 */
public record ModuleContext(
        ClusterConfig cluster,
        String ownNode,
        int moduleId,
        String moduleName,
        List<OtherModule> otherModules,
        String safe,
        String safeVar) {
    /** Ends the name of the module that a promoted replica runs. */
    public static final String SITE_SUFFIX = "-replica";

    public ModuleContext {
        otherModules = List.copyOf(otherModules);
    }
}
