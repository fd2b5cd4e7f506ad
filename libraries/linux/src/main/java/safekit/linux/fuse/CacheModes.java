package safekit.linux.fuse;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides which open files bypass the kernel's page cache. The kernel sends several writes to such
 * a file at once, whereas it locks a cached file for the whole round trip of each write.
 *
 * <p>The first program that opens a file decides, by O_DIRECT, for all that open it meanwhile.
 * Modes cannot be mixed: older kernels would keep a page that was read during an uncached write,
 * with the old data. Thread-safe.
 */
final class CacheModes {
    private record Mode(boolean uncached, int openings) {}

    private final Map<Long, Mode> modes = new ConcurrentHashMap<>();
    private volatile boolean possible;

    /** Records that the kernel can map uncached files, as programs expect of every file. */
    void enable() {
        possible = true;
    }

    /** Counts an opening of a regular file, and returns whether it is uncached. */
    boolean opened(long inode, boolean direct) {
        return modes.merge(
                        inode,
                        new Mode(direct && possible, 1),
                        (first, _) -> new Mode(first.uncached, first.openings + 1))
                .uncached;
    }

    void closed(long inode) {
        modes.computeIfPresent(
                inode,
                (_, mode) ->
                        mode.openings == 1 ? null : new Mode(mode.uncached, mode.openings - 1));
    }

    boolean uncached(long inode) {
        Mode mode = modes.get(inode);
        return mode != null && mode.uncached;
    }
}
