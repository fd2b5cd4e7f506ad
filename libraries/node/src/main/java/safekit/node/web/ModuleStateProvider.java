package safekit.node.web;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import safekit.core.base.DisplayState;

/** Provides the node name and the module states for the public pages. Thread-safe. */
public interface ModuleStateProvider {
    /** The name of this node in the cluster; empty without a cluster. */
    String node();

    /** The position of this node in the cluster; 0 without a cluster. */
    int nodeIndex();

    /**
     * The state of a module as clients see it.
     *
     * @param startEpoch changes with each start or restart of the application; 0 before the first
     * @param failing whether its checks show that clients get no useful answer
     */
    record PublicState(DisplayState state, long startEpoch, boolean failing) {}

    /** Returns null for an unknown module. */
    @Nullable PublicState publicState(String module) throws IOException;
}
