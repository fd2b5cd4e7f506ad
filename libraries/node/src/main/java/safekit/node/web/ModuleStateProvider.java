package safekit.node.web;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import safekit.core.base.DisplayState;

/**
 * Gives the public pages the name of this node and the states of its modules. Any thread may call
 * it.
 */
public interface ModuleStateProvider {
    /** The name of this node in the cluster; empty without a cluster. */
    String node();

    /** The position of this node in the cluster; 0 without a cluster. */
    int nodeIndex();

    /**
     * What users see of a module.
     *
     * @param startEpoch changes with each start or restart of the application; 0 before the first
     * @param failing whether its checks show that clients get no useful answer
     */
    record PublicState(DisplayState state, long startEpoch, boolean failing) {}

    /** What users see of this module now; null when no module has this name. */
    @Nullable PublicState publicState(String module) throws IOException;
}
