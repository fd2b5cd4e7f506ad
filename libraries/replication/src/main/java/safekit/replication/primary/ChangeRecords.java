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
                || (!ChangeLocks.ofNames(change.kind) && tracker.fresh(file))) {
            return List.of();
        }
        var facts = new ArrayList<LogRecord>();
        if (write) {
            way(facts, file, tracker);
            facts.addAll(tracker.missing(file, change.offset, change.length));
        } else {
            wanted(facts, changed, tracker);
        }
        return tracker.missing(facts);
    }

    private void wanted(List<LogRecord> facts, FileChange changed, ExtentTracker tracker)
            throws IOException {
        Change change = changed.change();
        FileId file = changed.file();
        switch (change.kind) {
            case TRUNCATE, ALLOCATE -> {
                way(facts, file, tracker);
                long from = Math.min(change.offset, tree.stat(file).size());
                facts.add(new LogRecord.Tail(file, from / tracker.extentSize()));
            }
            case ATTRIBUTES, SET_XATTR, REMOVE_XATTR -> {
                way(facts, file, tracker);
                facts.add(new LogRecord.AttributesOf(file));
            }
            case RENAME -> {
                name(facts, changed.entry(), tracker);
                name(facts, changed.newEntry(), tracker);
                place(facts, changed.file(), changed.entry(), tracker);
                moved(facts, changed.file(), changed.newEntry(), tracker);
                moved(facts, changed.replaced(), changed.entry(), tracker);
            }
            case LINK -> {
                name(facts, changed.entry(), tracker);
                if (tree.path(file)
                        .isEmpty()) { // The file gets its first name, under which its earlier
                                      // writes are found.
                    facts.add(new LogRecord.Node(file, changed.entry()));
                }
            }
            case CREATE, MKDIR, MKNOD, SYMLINK, UNLINK, RMDIR ->
                    name(facts, changed.entry(), tracker);
            case WRITE, SYNC, TMPFILE -> {}
        }
    }

    /**
     * Adds a record of the old name of a file that is about to move, because the other node may
     * have it there.
     */
    private static void place(
            List<LogRecord> facts, FileId file, Entry from, ExtentTracker tracker) {
        if (!tracker.fresh(file) && !tracker.leadsTo(file)) {
            facts.add(new LogRecord.Node(file, from));
        }
    }

    /** The records after a rename that failed. They say that the files have their old names. */
    List<LogRecord> undone(FileChange changed, ExtentTracker tracker) throws IOException {
        var facts = new ArrayList<LogRecord>();
        moved(facts, changed.file(), changed.entry(), tracker);
        moved(facts, changed.replaced(), changed.newEntry(), tracker);
        return facts;
    }

    private void moved(
            List<LogRecord> facts, @Nullable FileId file, Entry to, ExtentTracker tracker)
            throws IOException {
        // A fresh file is found below its logged name, so it needs a record only if a logged path
        // leads through it.
        if (file != null && (!tracker.fresh(file) || tracker.leadsTo(file))) {
            way(facts, to.parent(), tracker);
            facts.add(new LogRecord.Node(file, to));
        }
    }

    private void name(List<LogRecord> facts, Entry entry, ExtentTracker tracker)
            throws IOException {
        var name = new LogRecord.NameOf(entry);
        if (!tracker.covers(name)) {
            way(facts, entry.parent(), tracker);
            facts.add(name);
        }
    }

    /**
     * Adds a record for each directory on the path of the file, and one for the file. Adds nothing
     * when the log has the path already, or the file has no name.
     */
    private void way(List<LogRecord> facts, FileId file, ExtentTracker tracker) throws IOException {
        if (!tracker.leadsTo(file)) { // Every rename is logged, so a logged path is still valid.
            facts.addAll(LoggedFiles.way(tree, file));
        }
    }
}
