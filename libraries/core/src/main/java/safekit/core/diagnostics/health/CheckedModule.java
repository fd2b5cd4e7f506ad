package safekit.core.diagnostics.health;

import java.util.List;
import java.util.Objects;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.Lan;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.ApplicationKind;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.status.ConfiguredProtection;

/**
 * What the comparison needs to know about a module's configuration.
 *
 * @param replicates whether it has replicated directories
 * @param heartbeatNetworks lans with the same addresses count as one
 * @param spareNodes the nodes of the cluster that do not run the module, and could be its arbiter
 * @param userconfig the path of its userconfig.xml, for remedies
 */
public record CheckedModule(
        String name,
        boolean mirror,
        boolean replicates,
        ApplicationKind kind,
        long heartbeatNetworks,
        ConfiguredProtection protection,
        List<String> spareNodes,
        String userconfig) {

    public static CheckedModule of(
            String name,
            ModuleConfig config,
            ClusterConfig cluster,
            List<String> nodes,
            String userconfig) {
        Heart heart = config.heart();
        List<Lan> lans =
                heart == null
                        ? List.of()
                        : heart.heartbeats().stream()
                                .map(each -> each.lan().in(cluster))
                                .filter(Objects::nonNull)
                                .toList();
        return new CheckedModule(
                name,
                config.mode() == Mode.MIRROR,
                !config.directories().isEmpty(),
                config.kind(),
                Lan.distinctFor(nodes, lans).size(),
                ConfiguredProtection.of(config),
                cluster.nodes().stream().filter(node -> !nodes.contains(node)).toList(),
                userconfig);
    }
}
