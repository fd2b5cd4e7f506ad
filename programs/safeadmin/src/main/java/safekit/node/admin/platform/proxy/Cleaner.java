package safekit.node.admin.platform.proxy;

import java.util.List;

/** Removes the mounts, addresses, scripts and kernel rules that a dead module process left. */
@FunctionalInterface
public interface Cleaner {
    /** Cuts clients off from a killed process without waiting. {@link #clean} follows its exit. */
    default void cutOff(String module) {}

    /**
     * Cleans up; on return a new process may start. It is called once for each death.
     *
     * @param death how the process ended, in lines for the log of the module
     */
    void clean(String module, List<String> death);
}
