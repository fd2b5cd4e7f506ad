package safekit.linux.fuse;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Knows the files that were made without a name (O_TMPFILE) while they are open. When one is closed
 * for the last time and has got no name, it is gone. Thread-safe.
 */
final class UnnamedFiles {
    private static final class Open {
        final long generation;
        int times;

        Open(long generation) {
            this.generation = generation;
        }
    }

    private final Map<Long, Open> files = new HashMap<>();
    private volatile boolean any;

    /** Records that a file without a name was made, and is open. */
    synchronized void made(long inode, long generation) {
        var open = new Open(generation);
        open.times = 1;
        files.put(inode, open);
        any = true;
    }

    /** Counts an opening, if the file was made without a name. */
    void opened(long inode) {
        if (any) {
            count(inode);
        }
    }

    private synchronized void count(long inode) {
        @Nullable Open open = files.get(inode);
        if (open != null) {
            open.times++;
        }
    }

    /**
     * Counts a closing, which may be of any file. Returns the generation of a file that is now
     * closed for the last time, else -1.
     */
    long closed(long inode) {
        return any ? discount(inode) : -1;
    }

    private synchronized long discount(long inode) {
        @Nullable Open open = files.get(inode);
        if (open == null || --open.times > 0) {
            return -1;
        }
        files.remove(inode);
        any = !files.isEmpty();
        return open.generation;
    }
}
