package safekit.replication.primary;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.Entry;
import safekit.core.replication.ExtentTracker;
import safekit.core.replication.FileId;
import safekit.core.replication.LogRecord;
import safekit.linux.fuse.Change;
import safekit.replication.log.LoggedFiles;
import safekit.replication.tree.TreeAccess;

/** Finds out what must be in the extent log before a change is made. */
record ChangeRecords(TreeAccess tree) {
    /**
     * The records that the log lacks for this change. A write to an extent that is in the log needs
     * none.
     */
    List<LogRecord> missing(FileChange changed, ExtentTracker tracker) throws IOException {
        Change change = changed.change();
        FileId file = changed.file();
        boolean write = change.kind == Change.Kind.WRITE;
        if (change.kind == Change.Kind.SYNC
                || (write
                        && tracker.covers(
                                file.number(), file.generation(), change.offset, change.length))
                || (!ChangeLocks.changesNames(change.kind) && tracker.isFresh(file))) {
            return List.of();
        }
        var records = new ArrayList<LogRecord>();
        if (write) {
            addPath(records, file, tracker);
            records.addAll(tracker.missing(file, change.offset, change.length));
        } else {
            addRequired(records, changed, tracker);
        }
        return tracker.missing(records);
    }

    private void addRequired(List<LogRecord> records, FileChange changed, ExtentTracker tracker)
            throws IOException {
        Change change = changed.change();
        FileId file = changed.file();
        switch (change.kind) {
            case TRUNCATE, ALLOCATE -> {
                addPath(records, file, tracker);
                long from = Math.min(change.offset, tree.stat(file).size());
                records.add(new LogRecord.Tail(file, from / tracker.extentSize()));
            }
            case ATTRIBUTES, SET_XATTR, REMOVE_XATTR -> {
                addPath(records, file, tracker);
                records.add(new LogRecord.AttributesOf(file));
            }
            case RENAME -> {
                addName(records, changed.entry(), tracker);
                addName(records, changed.newEntry(), tracker);
                addOldName(records, changed.file(), changed.entry(), tracker);
                addNewName(records, changed.file(), changed.newEntry(), tracker);
                addNewName(records, changed.replaced(), changed.entry(), tracker);
            }
            case LINK -> {
                addName(records, changed.entry(), tracker);
                if (tree.path(file).isEmpty()) {
                    // The file gets its first name, under which its earlier writes are found.
                    records.add(new LogRecord.Node(file, changed.entry()));
                }
            }
            case CREATE, MKDIR, MKNOD, SYMLINK, UNLINK, RMDIR ->
                    addName(records, changed.entry(), tracker);
            case WRITE, SYNC, TMPFILE -> {}
        }
    }

    /**
     * Adds a record of the old name of a file that is about to move, because the other node may
     * have it there.
     */
    private static void addOldName(
            List<LogRecord> records, FileId file, Entry from, ExtentTracker tracker) {
        if (!tracker.isFresh(file) && !tracker.hasPathTo(file)) {
            records.add(new LogRecord.Node(file, from));
        }
    }

    /** The records after a rename that failed. They say that the files have their old names. */
    List<LogRecord> afterFailedRename(FileChange changed, ExtentTracker tracker)
            throws IOException {
        var records = new ArrayList<LogRecord>();
        addNewName(records, changed.file(), changed.entry(), tracker);
        addNewName(records, changed.replaced(), changed.newEntry(), tracker);
        return records;
    }

    private void addNewName(
            List<LogRecord> records, @Nullable FileId file, Entry to, ExtentTracker tracker)
            throws IOException {
        // A fresh file is found below its logged name, so it needs a record only if a logged path
        // leads through it.
        if (file != null && (!tracker.isFresh(file) || tracker.hasPathTo(file))) {
            addPath(records, to.parent(), tracker);
            records.add(new LogRecord.Node(file, to));
        }
    }

    private void addName(List<LogRecord> records, Entry entry, ExtentTracker tracker)
            throws IOException {
        var name = new LogRecord.NameOf(entry);
        if (!tracker.covers(name)) {
            addPath(records, entry.parent(), tracker);
            records.add(name);
        }
    }

    /**
     * Adds a record for each directory on the path of the file, and one for the file. Adds nothing
     * when the log has the path already, or the file has no name.
     */
    private void addPath(List<LogRecord> records, FileId file, ExtentTracker tracker)
            throws IOException {
        if (!tracker.hasPathTo(file)) { // Every rename is logged, so a logged path is still valid.
            records.addAll(LoggedFiles.pathRecords(tree, file));
        }
    }
}
