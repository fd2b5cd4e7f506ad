package safekit.replication.selection;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.Path;

/**
 * Knows which files and names of one replicated directory belong to this node only. A file is
 * replicated when one of its names is. A file without a name counts as replicated. The answer for a
 * file stays the same while it is used, whatever names it loses. Thread-safe.
 */
final class LocalFiles {
    /** The size of the cache, a power of two. An evicted result is computed again. */
    private static final int CACHE_SIZE = 1 << 15;

    private record Decided(long inode, long generation, boolean local) {}

    private final AtomicReferenceArray<@Nullable Decided> decided =
            new AtomicReferenceArray<>(CACHE_SIZE);
    private final FilteredTree tree;
    private final int directory;

    LocalFiles(FilteredTree tree, int directory) {
        this.tree = tree;
        this.directory = directory;
    }

    /** Whether a name for an entry of this type is not replicated. */
    boolean isLocal(Entry entry, boolean ofDirectory) throws IOException {
        return tree.excludes(entry, ofDirectory);
    }

    /** Whether no name of a file is replicated. Allocates nothing when the answer is remembered. */
    boolean isLocal(long inode, long generation) throws IOException {
        int slot = slot(inode);
        Decided known = decided.get(slot);
        if (known != null && known.inode == inode && known.generation == generation) {
            return known.local;
        }
        FileId file = tree.id(directory, inode, generation);
        boolean local = !file.isRoot() && hasLocalNamesOnly(file);
        decided.set(slot, new Decided(inode, generation, local));
        return local;
    }

    private boolean hasLocalNamesOnly(FileId file) throws IOException {
        Optional<Path> replicated = tree.path(file);
        return replicated.isEmpty() && tree.below.path(file).isPresent();
    }

    private static int slot(long inode) {
        return (int) ((inode * 0x9e3779b97f4a7c15L) >>> 40) & (CACHE_SIZE - 1);
    }
}
