package safekit.core.status;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.service.Mode;

/**
 * What is known of one node of the cluster.
 *
 * @param silence why nothing is known of the node; empty when it is heard
 * @param modules the modules that are configured on the node
 */
public record Member(String node, String silence, List<ConfiguredModule> modules) {
    public Member {
        modules = List.copyOf(modules);
    }

    /**
     * A module that is configured on the node.
     *
     * @param condition null when the node does not tell it, because its version is older
     */
    public record ConfiguredModule(String module, Mode mode, @Nullable Condition condition) {}

    boolean isSilent() {
        return !silence.isEmpty();
    }
}
