package safekit.linux.file;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.OpenFlags;
import safekit.linux.sys.ResourceLimits;

/**
 * Reads from the disk with direct I/O what the page cache below a mount does not have. That saves
 * filling pages that would be evicted at once. Thread-safe.
 */
public final class DirectReads {
    /** Of buffers, offsets and lengths. */
    public static final int ALIGNMENT = 4096;

    /** Smaller files are not worth a second descriptor. */
    private static final long LARGE_BYTES = 128 << 10;

    private final LowerTree tree;
    private final long maxDescriptors = ResourceLimits.openFiles() / 16;

    /** For each ordinary descriptor, a direct one or a negated errno. */
    private final Map<Integer, Integer> direct = new ConcurrentHashMap<>();

    public DirectReads(LowerTree tree) {
        this.tree = tree;
    }

    /** Returns the count, or a negated errno if the caller should read through the cache. */
    public int read(InodeId file, int descriptor, long buffer, int size, long offset) {
        if (offset < LARGE_BYTES
                || (buffer | size | offset) % ALIGNMENT != 0
                || Files.cachedPages(descriptor, offset, size) != 0) {
            return -Errno.EAGAIN;
        }
        Integer own =
                direct.computeIfAbsent(
                        descriptor,
                        _ ->
                                direct.size() < maxDescriptors
                                        ? tree.open(
                                                file, OpenFlags.DIRECT | OpenFlags.CLOSE_ON_EXEC)
                                        : null);
        return own == null || own < 0 ? -Errno.EAGAIN : LowerFile.read(own, buffer, size, offset);
    }

    /** Call this before the ordinary descriptor is closed. */
    public void closed(int descriptor) {
        Integer own = direct.remove(descriptor);
        if (own != null && own >= 0) {
            Files.close(own);
        }
    }

    public void closeAll() {
        direct.keySet().forEach(this::closed);
    }
}
