package safekit.replication.primary;

import safekit.linux.fuse.Change;
import safekit.linux.fuse.ChangeSink;
import safekit.linux.fuse.Reply;
import safekit.replication.settings.FatalErrors;
import safekit.replication.tree.TreeAccess;

/**
 * Passes the changes in one replicated directory from its mount to {@link Primary}. A bug on a
 * thread of the mount ends the process.
 */
record PrimarySink(Primary primary, int directory, TreeAccess tree) implements ChangeSink {
    @Override
    public int before(Change change) {
        try {
            return primary.before(new FileChange(directory, change, tree));
        } catch (RuntimeException | Error bug) {
            FatalErrors.report(bug);
            throw bug;
        }
    }

    @Override
    public void after(Change change, int errno, Reply reply) {
        try {
            primary.after(new FileChange(directory, change, tree), errno, reply);
        } catch (RuntimeException | Error bug) {
            FatalErrors.report(bug);
            throw bug;
        }
    }

    @Override
    public void gone(long inode, long generation) {
        try {
            primary.gone(tree.id(directory, inode, generation));
        } catch (RuntimeException | Error bug) {
            FatalErrors.report(bug);
            throw bug;
        }
    }
}
