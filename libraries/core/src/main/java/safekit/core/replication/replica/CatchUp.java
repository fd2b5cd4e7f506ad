package safekit.core.replication.replica;

/** How a replica prepares its working copy when a primary connects. */
public enum CatchUp {
    /** Only this primary has changed the copy since its base, so its log covers all differences. */
    CONTINUE,
    /** The copy may have changes that this primary never saw, so it is replaced with the base. */
    ROLL_BACK,
    /** All files are compared. The copy stays as it is, with the progress of earlier attempts. */
    FULL;

    /**
     * @param hasBase whether the replica still has the base of the primary's {@link ReplicaLog}
     * @param isSameSource whether that process was the last to write to the copy, as far as is
     *     known
     */
    public static CatchUp of(boolean hasBase, boolean isSameSource) {
        if (!hasBase) {
            return FULL;
        }
        return isSameSource ? CONTINUE : ROLL_BACK;
    }
}
