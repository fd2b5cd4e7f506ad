package safekit.core.health;

import java.util.List;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.service.Mode;
import safekit.core.status.ConfiguredProtection;

/**
 * What the comparison needs to know about a module's configuration.
 *
 * @param replicates whether it has replicated directories
 * @param spareNodes the nodes of the cluster that do not run the module, and could be its arbiter
 * @param userconfig the path of its userconfig.xml, for remedies
 */
public record CheckedModule(
        String name,
        boolean mirror,
        boolean replicates,
        long heartbeatNetworks,
        ConfiguredProtection protection,
        List<String> spareNodes,
        String userconfig) {

    public static CheckedModule of(
            String name, ModuleConfig config, List<String> spareNodes, String userconfig) {
        Heart heart = config.heart();
        return new CheckedModule(
                name,
                config.mode() == Mode.MIRROR,
                !config.directories().isEmpty(),
                heart == null ? 0 : heart.heartbeats().size(),
                ConfiguredProtection.of(config),
                List.copyOf(spareNodes),
                userconfig);
    }
}
