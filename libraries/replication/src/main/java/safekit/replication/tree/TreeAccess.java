package safekit.replication.tree;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Attributes;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.Moment;
import safekit.core.replication.Name;
import safekit.core.replication.Operation;
import safekit.core.replication.Path;

/**
 * The replicated directories below mount and write protection, by this node's own file ids.
 * Thread-safe. Every failure is an {@link IOException}; a file or name that is not there is a
 * {@link java.nio.file.NoSuchFileException}.
 */
public interface TreeAccess {
    /**
     * A file as it is now.
     *
     * @param id its id on this node; a root is {@link FileId#root}
     * @param size bytes, 0 for what has no data
     * @param device device number of a device node, else 0
     * @param links number of names
     * @param accessed access time
     * @param locks the flags of chattr(1) that forbid changes, or 0
     */
    record Node(
            FileId id,
            Attributes attributes,
            long size,
            long device,
            int links,
            Moment accessed,
            int locks) {
        /** Whether it is a directory. */
        public boolean directory() {
            return (attributes.mode() & Modes.TYPE) == Modes.DIRECTORY;
        }

        /** Whether it holds data. */
        public boolean regular() {
            return (attributes.mode() & Modes.TYPE) == Modes.REGULAR;
        }

        /** Whether it is a symbolic link. */
        public boolean symlink() {
            return (attributes.mode() & Modes.TYPE) == Modes.SYMLINK;
        }
    }

    /** Type bits of {@code st_mode}. */
    final class Modes {
        public static final int TYPE = 0170000;
        public static final int DIRECTORY = 0040000;
        public static final int REGULAR = 0100000;
        public static final int SYMLINK = 0120000;
        public static final int PERMISSIONS = 07777;

        private Modes() {}
    }

    /** Whether a file may have names that are excluded from replication. */
    default boolean hidesNames() {
        return false;
    }

    /**
     * A file without a name.
     *
     * @param kept closing it deletes the file, unless the file has a name by then
     */
    record Unnamed(FileId id, Closeable kept) {}

    /** How many replicated directories there are. */
    int directories();

    /** The id of a file that the file system names by inode number and generation. */
    FileId id(int directory, long inode, long generation);

    /** Reads the file's current attributes. */
    Node stat(FileId file) throws IOException;

    /** The file when it is still there and has a name. */
    default Optional<Node> find(FileId file) throws IOException {
        try {
            Node node = stat(file);
            return node.links() == 0 ? Optional.empty() : Optional.of(node);
        } catch (NoSuchFileException gone) {
            return Optional.empty();
        }
    }

    /**
     * Finds the file that has this name; empty when none has it, or when the parent is no directory
     * any more.
     */
    Optional<Node> lookup(FileId parent, Name name) throws IOException;

    /**
     * One page of a directory listing.
     *
     * @param names sorted
     * @param end the last name that the page covers; null on the last page
     */
    record Names(List<Name> names, @Nullable Name end) {}

    /**
     * Lists at most {@code limit} names of a directory in order, after {@code after} or from the
     * beginning.
     */
    Names list(FileId directory, @Nullable Name after, int limit) throws IOException;

    /** Like {@link #list(FileId, Name, int)}, but a directory that was removed is empty. */
    static Names listIfExists(TreeAccess tree, FileId directory, @Nullable Name after, int limit)
            throws IOException {
        try {
            return tree.list(directory, after, limit);
        } catch (NoSuchFileException gone) {
            return new Names(List.of(), null);
        }
    }

    /** Receives each name of a directory, and returns whether to continue. */
    interface Visitor {
        boolean name(Name name) throws IOException;
    }

    /**
     * Visits the names of all directories, and of the files with a wanted number, in any order. The
     * files themselves are not examined, so there may be names that {@link #lookup} does not know.
     */
    void visit(FileId directory, LongPredicate wanted, Visitor visit) throws IOException;

    /** All names in a directory, sorted. */
    default List<Name> list(FileId directory) throws IOException {
        return list(directory, null, Integer.MAX_VALUE).names();
    }

    /** A regular file that is open. Not thread-safe. */
    interface OpenFile extends AutoCloseable {
        /** The file as it is now. */
        Node stat() throws IOException;

        /** Reads up to the buffer's limit; fewer bytes only at the end of the file. */
        int read(long offset, ByteBuffer into) throws IOException;

        /** Writes all bytes between position and limit. */
        void write(long offset, ByteBuffer from) throws IOException;

        /** Sets the size. */
        void truncate(long size) throws IOException;

        /** All extended attributes but ours. */
        List<Operation.ExtendedAttribute> extended() throws IOException;

        /** Replaces the extended attributes with these; SafeKit's own stay. */
        void replaceExtended(List<Operation.ExtendedAttribute> all) throws IOException;

        /** Sets what the mask names, as {@link TreeAccess#setAttributes}. */
        void setAttributes(int mask, Attributes attributes, Moment accessed) throws IOException;

        /**
         * The first offset with data at or after {@code from}; {@link Long#MAX_VALUE} when there is
         * none.
         */
        long data(long from) throws IOException;

        /** The offset of the first hole at or after {@code from}; the end of the file is a hole. */
        long hole(long from) throws IOException;

        /** Makes this range a hole; the size stays. */
        void punch(long offset, long length) throws IOException;

        /**
         * Forgets that the disk has lost a write, before a resync repairs the file. The kernel
         * would otherwise report it to the application after a failover. A new loss still fails
         * {@link TreeAccess#syncAll}.
         */
        void forgetWriteError();

        @Override
        void close();
    }

    /** Lets a file be changed although a flag of chattr(1) forbids it, until this is closed. */
    LiftedFlags unlock(FileId file) throws IOException;

    /** Opens a regular file. */
    OpenFile open(FileId file, boolean writing) throws IOException;

    /** A path of the file; empty when it has no name any more. */
    Optional<Path> path(FileId file) throws IOException;

    /** What a symbolic link points to. */
    Bytes target(FileId link) throws IOException;

    /** Reads up to the buffer's limit; the bytes read, fewer only at the end of the file. */
    int read(FileId file, long offset, ByteBuffer into) throws IOException;

    /** Writes all bytes between position and limit. */
    void write(FileId file, long offset, ByteBuffer from) throws IOException;

    /** Starts writing a range to the disk. Only a later sync waits for it, and reports errors. */
    void startWriteback(FileId file, long offset, long length) throws IOException;

    /** Sets the size. */
    void truncate(FileId file, long size) throws IOException;

    /** Creates a file of the type in the mode, with owner, permissions and modification time. */
    Node create(Entry at, Attributes attributes, long device, Bytes target) throws IOException;

    /**
     * Creates a file as {@link #create} does, but only the owner of this process may use it until
     * it gets its attributes.
     */
    Node make(Entry at, int mode, long device, Bytes target) throws IOException;

    /** Creates a regular file without a name in the file system of this directory. */
    Unnamed createUnnamed(FileId directory, Attributes attributes) throws IOException;

    /** Gives a file one more name. */
    void link(FileId file, Entry at) throws IOException;

    /** Removes a name that is no directory. */
    void unlink(Entry at) throws IOException;

    /** Removes an empty directory. */
    void removeDirectory(Entry at) throws IOException;

    /** Renames within one replicated directory. */
    void rename(Entry from, Entry to, Operation.Rename.How how) throws IOException;

    /** Sets what the mask names (bits of {@link Operation.Mask}); permissions after the owner. */
    void setAttributes(FileId file, int mask, Attributes attributes, Moment accessed)
            throws IOException;

    /** fallocate(2). */
    void allocate(FileId file, int mode, long offset, long length) throws IOException;

    /** Sets an extended attribute. */
    void setExtended(FileId file, Bytes name, Bytes value, int flags) throws IOException;

    /** Removes an extended attribute. */
    void removeExtended(FileId file, Bytes name) throws IOException;

    /** All extended attributes but ours. */
    List<Operation.ExtendedAttribute> extended(FileId file) throws IOException;

    /** Replaces the file's extended attributes with these; SafeKit's own stay. */
    void replaceExtended(FileId file, List<Operation.ExtendedAttribute> all) throws IOException;

    /** fsync(2) or fdatasync(2). */
    void sync(FileId file, boolean dataOnly) throws IOException;

    /** What is free on the file system of a replicated directory. */
    Space space(int directory) throws IOException;

    /**
     * What is free on a file system.
     *
     * @param inodes false if all inodes are used
     */
    record Space(long bytes, boolean inodes) {}

    /** Everything written so far is on the disk when this returns. */
    void syncAll() throws IOException;
}
