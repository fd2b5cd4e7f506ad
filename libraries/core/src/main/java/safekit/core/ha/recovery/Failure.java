package safekit.core.ha.recovery;

/**
 * A part of the application that does not work.
 *
 * @param subject the resource of a process or checker, a failover rule, or a start script
 */
public record Failure(String subject, Remedy remedy) {
    /** What may help. */
    public enum Remedy {
        /** Clients are served without this part, so it is never worth a failover. */
        RESTART_ONLY,
        RESTART_FIRST,
        FAILOVER_FIRST,
        /** A restart would only interrupt what still works, or repeat a start that hangs. */
        FAILOVER_ONLY
    }

    public boolean affectsClients() {
        return remedy != Remedy.RESTART_ONLY;
    }
}
