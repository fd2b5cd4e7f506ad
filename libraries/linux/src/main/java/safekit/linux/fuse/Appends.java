package safekit.linux.fuse;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Saves one request in three for programs that seek to the end of a file before each append, as
 * PostgreSQL does.
 *
 * <p>Such a seek asks for the file's attributes. When the kernel stores them, it forgets that the
 * file has no capabilities, and asks for those before the next write. It does not store attributes
 * that were invalidated while it waited for them, and it knows the size from the append anyway.
 *
 * <p>Files share slots, and a wrong guess only makes the kernel ask again. Thread-safe.
 */
final class Appends {
    private static final int SLOTS = 256;

    private final AtomicLongArray writeEnds = new AtomicLongArray(SLOTS);

    void written(long node, long end) {
        writeEnds.set(slot(node), end);
    }

    /**
     * Whether the last write ended at this size. True only once, so that later answers are cached.
     */
    boolean consume(long node, long size) {
        return size > 0 && writeEnds.compareAndSet(slot(node), size, 0);
    }

    private static int slot(long node) {
        return (int) (node & (SLOTS - 1));
    }
}
