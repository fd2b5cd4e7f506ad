package safekit.linux.file;

import java.util.HashMap;
import java.util.Map;

/**
 * Remembers failed writes of a mount's cached pages for the {@code close} of each writer. The
 * kernel reports such an error only to the first process that closes the file, even a reader.
 * Thread-safe.
 */
public final class CloseErrors {
    /** By inode, the descriptors that are open for writing, each with its errno or 0. */
    private final Map<Long, Map<Integer, Integer>> writers = new HashMap<>();

    public CloseErrors() {}

    public synchronized void openedForWriting(long inode, int descriptor) {
        writers.computeIfAbsent(inode, _ -> new HashMap<>()).put(descriptor, 0);
    }

    /** The kernel does not say whose data a page holds, so all writers get the error. */
    public synchronized void writeFailed(long inode, int errno) {
        Map<Integer, Integer> open = writers.get(inode);
        if (open != null) {
            open.replaceAll((_, first) -> first == 0 ? errno : first);
        }
    }

    /**
     * The errno for a {@code close}, or 0. It is kept, because a child process may be closing only
     * its copy of the descriptor.
     */
    public synchronized int of(long inode, int descriptor) {
        return writers.getOrDefault(inode, Map.of()).getOrDefault(descriptor, 0);
    }

    /** The kernel passes a sync on only after an earlier one has reported the error. */
    public synchronized void synced(long inode, int descriptor) {
        Map<Integer, Integer> open = writers.get(inode);
        if (open != null) {
            open.replace(descriptor, 0);
        }
    }

    public synchronized void closed(long inode, int descriptor) {
        Map<Integer, Integer> open = writers.get(inode);
        if (open != null && open.remove(descriptor) != null && open.isEmpty()) {
            writers.remove(inode);
        }
    }
}
