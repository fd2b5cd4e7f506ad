package safekit.linux.fuse;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.Scratch;

/**
 * Registers files that are not replicated with the kernel, which then reads, writes and maps them
 * without asking us (FUSE passthrough). The kernel demands one backing file for all openings of an
 * inode, so the first opening decides. Thread-safe.
 */
final class Backings {
    /**
     * The ioctl that registers a backing file: _IOW(229, 1, struct fuse_backing_map {fd s32, flags
     * u32, padding u64}).
     */
    private static final long OPEN = 0x4010E501L;

    /** The ioctl that releases a backing file: _IOW(229, 2, uint32_t). */
    private static final long CLOSE = 0x4004E502L;

    static final int NONE = 0;

    private static final class Backing {
        final int id;
        int openings;

        Backing(int id) {
            this.id = id;
        }
    }

    private final Map<Long, Backing> backings = new HashMap<>();
    private final Map<Integer, Long> inodes = new HashMap<>();
    private int device = -1;
    private volatile boolean possible;

    /** Takes the descriptor of /dev/fuse, through which backings are registered. */
    synchronized void device(int descriptor) {
        device = descriptor;
    }

    /** Records that the kernel can do passthrough. */
    void enable() {
        possible = true;
    }

    boolean possible() {
        return possible;
    }

    /**
     * Returns the backing for this opening, or {@link #NONE} when the kernel refuses, as over a
     * file system that is stacked itself. Then every read and write comes to us.
     */
    synchronized int open(long inode, int descriptor) {
        @Nullable Backing backing = backings.get(inode);
        if (backing == null) {
            long map = Scratch.mine().structure();
            Memory.putInt(map, descriptor);
            Memory.putInt(map + 4, 0);
            Memory.putLong(map + 8, 0);
            int id = Files.control(device, OPEN, map);
            if (id <= 0) {
                return NONE;
            }
            backing = new Backing(id);
            backings.put(inode, backing);
        }
        backing.openings++;
        inodes.put(descriptor, inode);
        return backing.id;
    }

    /** Forgets the backing of a descriptor that is about to be closed, if it had one. */
    void close(int descriptor) {
        if (possible) {
            release(descriptor);
        }
    }

    private synchronized void release(int descriptor) {
        Long inode = inodes.remove(descriptor);
        Backing backing = inode == null ? null : backings.get(inode);
        if (backing != null && --backing.openings == 0) {
            backings.remove(inode);
            long number = Scratch.mine().structure();
            Memory.putInt(number, backing.id);
            Files.control(device, CLOSE, number);
        }
    }
}
