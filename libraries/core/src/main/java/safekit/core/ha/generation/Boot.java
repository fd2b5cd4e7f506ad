package safekit.core.ha.generation;

/**
 * Names the boot of the machine, and for some nodes also the process, during which a node's data
 * was last paired.
 *
 * <p>While that boot lasts, everything that the node received is still in its memory or on its
 * disk. After a power cut some of it may be missing, because it was acknowledged but not synced.
 * With {@code async="second"} the secondary acknowledges on receipt, so there the death of its
 * process has the same effect.
 *
 * @param id the kernel's boot id, or {@link #CLEAN_ID} (always holds) or {@link #VOID_ID} (never
 *     holds)
 * @param incarnation the process that must still run; 0 when any process will do
 */
public record Boot(long id, long incarnation) {
    private static final long CLEAN_ID = 0;
    private static final long VOID_ID = -1;

    /** The module stopped cleanly, so everything is synced. */
    public static final Boot CLEAN = new Boot(CLEAN_ID, 0);

    /** The node was never paired, or its disk failed. */
    public static final Boot VOID = new Boot(VOID_ID, 0);

    /**
     * Whether everything that this node received is still here, given its current boot and process.
     */
    public boolean holds(long currentBoot, long currentIncarnation) {
        if (id == CLEAN_ID) {
            return true;
        }
        return id != VOID_ID
                && id == currentBoot
                && (incarnation == 0 || incarnation == currentIncarnation);
    }
}
