package safekit.core.health;

import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.service.Mode;

/**
 * What the comparison needs to know about a module's configuration.
 *
 * @param replicates whether it has replicated directories
 * @param userconfig the path of its userconfig.xml, for remedies
 */
public record CheckedModule(
        String name,
        boolean mirror,
        boolean replicates,
        long heartbeatNetworks,
        boolean witness,
        String userconfig) {

    public static CheckedModule of(String name, ModuleConfig config, String userconfig) {
        Heart heart = config.heart();
        return new CheckedModule(
                name,
                config.mode() == Mode.MIRROR,
                !config.directories().isEmpty(),
                heart == null ? 0 : heart.heartbeats().size(),
                config.checkers().stream().anyMatch(Checker.Splitbrain.class::isInstance),
                userconfig);
    }
}
