package safekit.linux.fuse;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides which open files bypass the kernel's page cache. The kernel sends several writes to such
 * a file at once, whereas it locks a cached file for the whole round trip of each write.
 *
 * <p>The first program that opens a file decides, by O_DIRECT, for all that open it meanwhile.
 * Modes cannot be mixed: older kernels would keep a page that was read during an uncached write,
 * with the old data. They also do that for {@code sendfile} and {@code splice}, which use the cache
 * in any mode, so the cache is dropped when an uncached file becomes a cached one. Thread-safe.
 */
final class CacheModes {
    /**
     * @param stale whether the kernel may have pages from a time when the file was uncached
     */
    private record Mode(boolean uncached, boolean stale, int openings) {}

    private final Map<Long, Mode> modes = new ConcurrentHashMap<>();
    private volatile boolean possible;

    /** Records that the kernel can map uncached files, as programs expect of every file. */
    void enable() {
        possible = true;
    }

    /** Counts an opening of a regular file, and returns whether it is uncached. */
    boolean opened(long inode, boolean direct) {
        boolean uncached = direct && possible;
        return modes.merge(
                        inode,
                        new Mode(uncached, uncached, 1),
                        (old, _) ->
                                new Mode(
                                        old.openings == 0 ? uncached : old.uncached,
                                        old.stale,
                                        old.openings + 1))
                .uncached;
    }

    /** Whether an opening must make the kernel drop its pages of this file. */
    boolean isStale(long inode) {
        Mode mode = modes.get(inode);
        return mode != null && mode.stale;
    }

    /** A read proves that an opening has completed, and so has dropped the old pages. */
    void read(long inode) {
        Mode seen = modes.get(inode);
        if (seen != null && seen.stale && !seen.uncached) {
            modes.computeIfPresent(
                    inode, (_, mode) -> new Mode(mode.uncached, mode.uncached, mode.openings));
        }
    }

    void closed(long inode) {
        modes.computeIfPresent(
                inode,
                (_, mode) ->
                        mode.openings == 1 && !mode.uncached
                                ? null
                                : new Mode(mode.uncached, mode.uncached, mode.openings - 1));
    }

    /** The kernel has dropped the inode, with its pages. */
    void forgotten(long inode) {
        modes.computeIfPresent(inode, (_, mode) -> mode.openings == 0 ? null : mode);
    }

    boolean uncached(long inode) {
        Mode mode = modes.get(inode);
        return mode != null && mode.uncached;
    }
}
