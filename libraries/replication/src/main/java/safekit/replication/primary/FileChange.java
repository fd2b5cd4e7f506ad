package safekit.replication.primary;

import org.jspecify.annotations.Nullable;
import safekit.core.replication.Attributes;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.Moment;
import safekit.core.replication.Name;
import safekit.linux.fuse.Change;
import safekit.replication.tree.TreeAccess;

/** A change of the file system, with files and names as the replication knows them. */
public record FileChange(int directory, Change change, TreeAccess tree) {
    /** The file that is changed. A new file has an id only after it was made. */
    public FileId file() {
        return tree.id(directory, change.inode, change.generation);
    }

    /**
     * The file that loses a name, or the new name's file in an exchange; null when there is none.
     */
    @Nullable FileId replaced() {
        return switch (change.kind) {
            case UNLINK, RMDIR -> file();
            case RENAME ->
                    change.replacedInode == 0
                            ? null
                            : tree.id(directory, change.replacedInode, change.replacedGeneration);
            default -> null;
        };
    }

    /** The name that is changed. */
    public Entry entry() {
        return new Entry(parent(), Name.of(change.name));
    }

    /** The directory in which a name is changed. */
    FileId parent() {
        return tree.id(directory, change.parentInode, change.parentGeneration);
    }

    /** The other name of a rename. */
    public Entry newEntry() {
        return new Entry(
                tree.id(directory, change.newParentInode, change.newParentGeneration),
                Name.of(change.newName));
    }

    /** The attributes of a new file; all its times are the same. */
    Attributes newAttributes() {
        var now =
                new Moment(
                        Math.floorDiv(change.mtimeNanos, Moment.NANOS),
                        Math.floorMod(change.mtimeNanos, Moment.NANOS));
        return new Attributes(change.mode, change.uid, change.gid, now, now);
    }

    /** The first byte that the change touches. */
    long from() {
        return change.kind == Change.Kind.WRITE ? change.offset : 0;
    }

    /** The end of the changed range, exclusive. */
    long to() {
        return change.kind == Change.Kind.WRITE ? change.offset + change.length : Long.MAX_VALUE;
    }
}
