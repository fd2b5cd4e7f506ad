package safekit.linux.file;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.linux.sys.Files;

/**
 * Keeps the directories open in which names were used last, because the next name is mostly in the
 * same directory. A descriptor goes on meaning its directory when that is renamed, and finds and
 * makes nothing in one that was removed. Thread-safe.
 */
final class OpenDirectories {
    /**
     * A directory that is kept open. Its descriptor is closed once the directory was dropped and
     * nobody uses it any more.
     */
    static final class Directory {
        final int descriptor;
        private int users = 1;
        private boolean dropped;

        private Directory(int descriptor) {
            this.descriptor = descriptor;
        }
    }

    private final int capacity;
    private final Map<InodeId, Directory> cache = new LinkedHashMap<>(16, 0.75f, true);

    /** Keeps at most {@code capacity} directories open. */
    OpenDirectories(int capacity) {
        this.capacity = capacity;
    }

    /**
     * Returns this directory if it is open, else null. The caller gives it back with {@link
     * #release}.
     */
    synchronized @Nullable Directory take(InodeId file) {
        Directory directory = cache.get(file);
        if (directory != null) {
            directory.users++;
        }
        return directory;
    }

    /**
     * Keeps a descriptor that the caller has just opened. The caller gives it back with {@link
     * #release}.
     */
    synchronized Directory keep(InodeId file, int descriptor) {
        var directory = new Directory(descriptor);
        Directory former = cache.put(file, directory);
        if (former != null) { // Another thread opened the same directory meanwhile.
            drop(former);
        }
        if (cache.size() > capacity) {
            var eldest = cache.values().iterator();
            drop(eldest.next());
            eldest.remove();
        }
        return directory;
    }

    synchronized void release(Directory directory) {
        directory.users--;
        closeUnused(directory);
    }

    /**
     * Closes all directories; one that is in use is closed when it is released. More may be kept
     * afterwards.
     */
    synchronized void close() {
        cache.values().forEach(this::drop);
        cache.clear();
    }

    private void drop(Directory directory) {
        directory.dropped = true;
        closeUnused(directory);
    }

    private static void closeUnused(Directory directory) {
        if (directory.dropped && directory.users == 0) {
            Files.close(directory.descriptor);
        }
    }
}
