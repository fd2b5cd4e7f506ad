package safekit.node.admin.platform.proxy;

/**
 * Sends the heartbeats of configured modules that have no process, so that their peers need not
 * wait for a timeout. Calls for one module come from one thread at a time.
 */
public interface HeartbeatProxies {
    /**
     * Starts the module's proxy, or restarts it after a configuration change. All incarnations up
     * to this one are gone.
     */
    void begin(String module, long deadIncarnation);

    /**
     * Write-protects the directories of a stopped module that were mounted after {@link #begin}.
     * Does nothing while the module runs.
     */
    default void protect(String module) {}

    /** Stops the proxy, because a process starts next or the module is no longer configured. */
    LastState end(String module);

    /**
     * What the next process must know.
     *
     * @param reservedNanos for so long the peer was promised that this node decides nothing
     * @param diedAsPrimary whether the last process was a primary and died
     */
    record LastState(long reservedNanos, boolean diedAsPrimary) {}
}
