package safekit.replication.tree;

import java.io.IOException;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.FileId;
import safekit.core.replication.Name;

/**
 * Reads the names of one directory on the secondary in order, with some of them in memory at a
 * time. A name that is made meanwhile may be missing. It came from the primary, so the primary has
 * it.
 */
public final class DirectoryCursor {
    private final TreeAccess tree;
    private final FileId directory;
    private final int limit;
    private final ArrayDeque<Name> ahead = new ArrayDeque<>();
    private @Nullable Name end;
    private boolean more = true;

    public DirectoryCursor(TreeAccess tree, FileId directory, int limit, @Nullable Name after) {
        end = after;
        this.tree = tree;
        this.directory = directory;
        this.limit = limit;
    }

    public boolean of(FileId other) {
        return directory.equals(other);
    }

    /** Takes the next name unless it sorts after {@code last}; null when there is no such name. */
    public @Nullable Name nextUpTo(@Nullable Name last) throws IOException {
        while (ahead.isEmpty() && more) {
            TreeAccess.Names next = tree.list(directory, end, limit);
            ahead.addAll(next.names());
            end = next.end();
            more = end != null;
        }
        Name first = ahead.peek();
        boolean none = first == null || (last != null && first.compareTo(last) > 0);
        return none ? null : ahead.remove();
    }
}
