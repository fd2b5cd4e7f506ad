package safekit.linux.fuse;

import safekit.linux.file.LowerTree;
import safekit.linux.sys.AttributeCalls;
import safekit.linux.sys.Memory;
import safekit.linux.sys.Scratch;

/**
 * Tells a worker when it must write in the name of the caller: some file systems keep their last
 * blocks for root (ext4), and an ordinary user must not get them through us. Writing so costs
 * several system calls, so it is done only while space is short. Each worker has one.
 */
final class FreeSpace {
    /**
     * Space counts as short below this many free bytes: much more than all workers write between
     * two checks.
     */
    private static final long SHORT = 1L << 30;

    private static final long CHECK_INTERVAL_BYTES = 16 << 20;

    private final LowerTree tree;
    private long untilCheck;
    private boolean isShort;

    FreeSpace(LowerTree tree) {
        this.tree = tree;
    }

    /** Whether space is short for a write of this size. */
    boolean isShort(long bytes) {
        untilCheck -= bytes;
        if (untilCheck < 0) {
            untilCheck = CHECK_INTERVAL_BYTES;
            isShort = bytes > CHECK_INTERVAL_BYTES || available() < SHORT;
        }
        return isShort;
    }

    /**
     * The bytes that others than root may use, from struct statfs; 0 when the file system cannot be
     * asked.
     */
    private long available() {
        long space = Scratch.mine().structure();
        int result = AttributeCalls.space(tree.descriptor(), space);
        return result < 0 ? 0 : Memory.longAt(space + 8) * Memory.longAt(space + 32);
    }
}
