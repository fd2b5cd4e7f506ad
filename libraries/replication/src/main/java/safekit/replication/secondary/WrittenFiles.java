package safekit.replication.secondary;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import safekit.core.replication.Attributes;
import safekit.core.replication.FileId;
import safekit.core.replication.Moment;
import safekit.core.replication.Operation;
import safekit.replication.tree.TreeAccess;

/**
 * Keeps the files open that the secondary is writing, so that many writes need only one opening.
 * The files get the primary's times only at the end, because a sync after setting a time costs a
 * commit of the journal. Used by the applier thread.
 */
final class WrittenFiles {
    private static final int MAX_OPEN_FILES = 32;

    private final Map<FileId, Written> files = new HashMap<>();

    private static final class Written {
        final TreeAccess.OpenFile file;
        Moment at = new Moment(0, 0);

        Written(TreeAccess.OpenFile file) {
            this.file = file;
        }

        void closeAll() throws IOException {
            try (file) {
                var attributes = new Attributes(0, 0, 0, at, at);
                file.setAttributes(Operation.Mask.MODIFIED, attributes, at);
            }
        }
    }

    /** Writes to the file if it is open. Returns whether it was. */
    boolean write(FileId file, long offset, ByteBuffer data, Moment modified) throws IOException {
        Written to = files.get(file);
        if (to != null) {
            to.at = modified;
            to.file.write(offset, data);
        }
        return to != null;
    }

    /** Adds a file that was just opened. A write follows. */
    void open(FileId id, TreeAccess.OpenFile file) throws IOException {
        if (files.size() == MAX_OPEN_FILES) {
            closeAll();
        }
        files.put(id, new Written(file));
    }

    /** Closes all files as they are. */
    void abandon() {
        files.values().forEach(written -> written.file.close());
        files.clear();
    }

    /** Sets the modification times of all open files, and closes them. */
    void closeAll() throws IOException {
        for (Iterator<Written> each = files.values().iterator(); each.hasNext(); ) {
            Written written = each.next();
            each.remove();
            written.closeAll();
        }
    }
}
