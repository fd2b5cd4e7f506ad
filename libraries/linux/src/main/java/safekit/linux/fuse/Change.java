package safekit.linux.fuse;

import java.lang.foreign.MemorySegment;

/**
 * One change of the served tree, as {@link ChangeSink} is notified of it. Each worker thread has
 * one and uses it for every request, so a sink copies what it wants to keep. Which fields have a
 * meaning depends on the kind.
 */
public final class Change {
    /** The kinds of changes. */
    public enum Kind {
        /** Writes {@code data} at {@code offset} of the file {@code inode}. */
        WRITE,
        /** Gives the file {@code inode} the size {@code offset}. */
        TRUNCATE,
        /** Calls fallocate(2) with {@code offset}, {@code length} and the mode in {@code flags}. */
        ALLOCATE,
        /** Sets attributes of the file {@code inode}: {@code mask} says which. */
        ATTRIBUTES,
        SET_XATTR,
        REMOVE_XATTR,
        /**
         * Makes a regular file {@code name} in {@code parentInode}; MKDIR, MKNOD and SYMLINK make a
         * directory, node or symlink there.
         */
        CREATE,
        MKDIR,
        MKNOD,
        SYMLINK,
        /** Makes a file without a name. */
        TMPFILE,
        /** Gives the file {@code inode} the further name {@code name} in {@code parentInode}. */
        LINK,
        UNLINK,
        RMDIR,
        /**
         * Renames {@code name} in {@code parentInode} to {@code newName} in {@code newParentInode},
         * with the {@code flags} of renameat2(2). With RENAME_WHITEOUT (4) a new node has the old
         * name afterwards.
         */
        RENAME,
        /**
         * Calls fsync for the file {@code inode}. {@code flags} is 0, {@link #DATA_ONLY} or {@link
         * #COVERED}.
         */
        SYNC
    }

    /** An fdatasync. */
    public static final int DATA_ONLY = 1;

    /** An fdatasync that needs no disk, because an earlier SYNC has followed the last change. */
    public static final int COVERED = 2;

    /** Bits of {@code mask} for {@link Kind#ATTRIBUTES}. */
    public static final int MODE = 1;

    public static final int UID = 2;
    public static final int GID = 4;
    public static final int ATIME = 8;
    public static final int MTIME = 16;

    public Kind kind = Kind.WRITE;

    public Change() {}

    /**
     * The file that is changed or that has {@code name}. The inode of a new file is known in {@link
     * ChangeSink#after} only.
     */
    public long inode;

    public long generation;

    public long parentInode;
    public long parentGeneration;
    public byte[] name = {};
    public long newParentInode;
    public long newParentGeneration;

    /** The file that had {@code newName} before the change; 0 when there was none. */
    public long replacedInode;

    public long replacedGeneration;

    /** Whether the file that is removed or replaced has no other name left. */
    public boolean last;

    public byte[] newName = {};

    public long offset;
    public long length;

    /** Bytes of a write; valid until {@link ChangeSink#after} returns. */
    public MemorySegment data = MemorySegment.NULL;

    /** How many bytes of a write reached the file. Known in {@link ChangeSink#after} only. */
    long written;

    public int flags;
    public int mask;
    public int mode;
    public int uid;
    public int gid;
    public int device;

    /**
     * Whether the change failed after a part of it was made, so that nobody knows what is on the
     * disk. Known in {@link ChangeSink#after} only.
     */
    public boolean uncertain;

    /** Target of a symlink. */
    public byte[] target = {};

    public byte[] xattrName = {};
    public byte[] xattrValue = {};

    /**
     * Nanoseconds since the epoch, as the local file system has them after the change; as {@code
     * mode}, {@code uid} and {@code gid} for new files and changed attributes. Known in {@link
     * ChangeSink#after} only.
     */
    public long atimeNanos;

    public long mtimeNanos;
}
