package safekit.node.module.replication;

/** Questions about the replicated data whose answers take time. */
public enum DataQuestion {
    /** Does the data of the secondary differ from that of the primary? */
    RFSVERIFY,
    RFSVERIFY_SLOW,
    /** How far has the verification come? The lines are percent and seconds left, or -1. */
    RFSVERIFY_PROGRESS,
    /** How much has changed since the secondary stopped? */
    RFSDIFF
}
