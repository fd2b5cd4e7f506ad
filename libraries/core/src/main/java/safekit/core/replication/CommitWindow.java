package safekit.core.replication;

/**
 * How far the application may run ahead of the secondary: {@code <rfs commit>}. A change that does
 * not fit into the window waits for the secondary, and so does every fsync.
 *
 * @param bytes the most data that is answered before the secondary has confirmed it
 * @param nanos a change waits for the secondary if an unconfirmed one is at least this much older
 */
public record CommitWindow(long bytes, long nanos) {
    /** {@code commit="write"}: every change waits for the secondary. */
    public static final CommitWindow WRITE = new CommitWindow(0, 0);

    /** {@code commit="sync"}: 16 MiB and one second. */
    public static final CommitWindow SYNC = new CommitWindow(16 << 20, 1_000_000_000L);

    /**
     * {@link #SYNC} with writeback. The kernel keeps a saturated link's queue full, and each step
     * of a commit would wait behind it.
     */
    public static final CommitWindow WRITEBACK = new CommitWindow(2 << 20, SYNC.nanos);

    /** Whether a change may be answered before the secondary has confirmed it. */
    public boolean answersEarly() {
        return nanos > 0;
    }
}
