package safekit.node.admin.proxy;

/**
 * Speaks on the heartbeats of a configured module while no process of it runs, so that the peer
 * need not wait for silence. safeadmin calls it by one thread for each module.
 */
public interface HeartbeatProxies {

    /**
     * Begins to stand in for the module, because no process of it runs. All incarnations up to this
     * one are gone. It is called again when the configuration has changed.
     */
    void begin(String module, long deadIncarnation);

    /**
     * Write-protects the directories of a stopped module that were mounted after {@link #begin}.
     * Does nothing while the module runs.
     */
    default void protect(String module) {}

    /** Ends standing in, because a process starts next or the module is no longer configured. */
    Handover end(String module);

    /**
     * What the next process must know.
     *
     * @param reservedNanos for so long the peer was promised that this node decides nothing
     * @param diedAsPrimary whether the last process was a primary and died
     */
    record Handover(long reservedNanos, boolean diedAsPrimary) {}
}
