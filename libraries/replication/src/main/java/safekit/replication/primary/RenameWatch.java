package safekit.replication.primary;

import java.io.IOException;
import java.util.Optional;
import safekit.core.replication.Entry;
import safekit.replication.tree.TreeAccess;

/**
 * Detects when a directory or a hard-linked file gains or loses a name during a search for hard
 * links, which invalidates the result. Guarded by the sender's lock.
 */
public final class RenameWatch {
    private boolean watched;
    private boolean seen;

    /** Begins to watch. The search may begin when the changes in progress have ended. */
    public void start() {
        watched = true;
        seen = false;
    }

    /**
     * Ends the watch. Returns whether no directory or hard-linked file has gained or lost a name
     * meanwhile.
     */
    public boolean stopUndisturbed() {
        boolean none = watched && !seen;
        watched = false;
        return none;
    }

    /** Called when a change begins. */
    void changeBegins(FileChange changed, TreeAccess tree) throws IOException {
        if (watched && !seen) {
            seen =
                    switch (changed.change().kind) {
                        case LINK -> true;
                        case UNLINK -> isDirectoryOrHardLinked(tree, changed.entry());
                        case RENAME ->
                                isDirectoryOrHardLinked(tree, changed.entry())
                                        || isDirectoryOrHardLinked(tree, changed.newEntry());
                        case CREATE, MKDIR, MKNOD, SYMLINK, TMPFILE, RMDIR -> false;
                        case WRITE, TRUNCATE, ALLOCATE, ATTRIBUTES, SET_XATTR, REMOVE_XATTR, SYNC ->
                                false;
                    };
        }
    }

    private static boolean isDirectoryOrHardLinked(TreeAccess tree, Entry entry)
            throws IOException {
        Optional<TreeAccess.Node> node = tree.lookup(entry.parent(), entry.name());
        return node.isPresent() && (node.get().directory() || node.get().links() > 1);
    }
}
