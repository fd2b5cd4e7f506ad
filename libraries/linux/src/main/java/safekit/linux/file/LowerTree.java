package safekit.linux.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.IntUnaryOperator;
import safekit.linux.concurrent.Poll;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.Directories;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.OpenFlags;
import safekit.linux.sys.ResourceLimits;
import safekit.linux.sys.Scratch;

/**
 * A directory and everything below it on the same mount, reached through a descriptor: a mount over
 * the directory does not hide it from here. Needs root and a file system with file handles.
 *
 * <p>Methods return 0 or a new descriptor, or the negated errno: EXDEV for what is on another
 * mount, EINVAL and ENAMETOOLONG for a name that cannot be one, ESTALE for a file that is gone.
 * Thread-safe.
 */
public final class LowerTree implements Closeable {
    static final byte[] EMPTY = {};
    private static final byte[] DOT = {'.'};
    private static final int NAME_BYTES = 255;
    private static final int BASE = OpenFlags.NO_FOLLOW | OpenFlags.CLOSE_ON_EXEC;
    private static final int REFERENCE = OpenFlags.PATH | BASE;
    private static final int PARENT = OpenFlags.PATH | OpenFlags.DIRECTORY | BASE;
    private static final int CACHED_DIRECTORIES = 64;

    /** Directories that are kept open use at most 1 / CACHE_DIVISOR of the limit of open files. */
    private static final int CACHE_DIVISOR = 32;

    // While a new file gets the inode number of a removed one, the kernel says ENOMEM where it
    // means ESTALE (iget_locked of 6.18): it is asked again until the new file is made.
    private static final int OPENINGS = 10_000;
    private static final long PAUSE_NS = 100_000;

    private final int top;
    private final int mount;
    private final HandleFormat format;
    private final InodeId root;
    private volatile boolean cacheLies;
    private final OpenDirectories directories =
            new OpenDirectories(
                    (int) Math.min(CACHED_DIRECTORIES, ResourceLimits.openFiles() / CACHE_DIVISOR));

    private LowerTree(int top, int mount, HandleFormat format, InodeId root) {
        this.top = top;
        this.mount = mount;
        this.format = format;
        this.root = root;
    }

    /** Opens this directory, by the rules of {@link PinnedPath}. */
    public static LowerTree open(Path directory) throws IOException {
        return open(directory, directory);
    }

    /**
     * Opens a directory that messages call by another path, the one that an administrator knows.
     */
    public static LowerTree open(Path directory, Path called) throws IOException {
        return open(directory, called, false);
    }

    /** Also accepts the FUSE mount of a snapshot, which can be read but not replicated. */
    public static LowerTree openSnapshot(Path directory, Path called) throws IOException {
        return open(directory, called, true);
    }

    private static LowerTree open(Path directory, Path called, boolean acceptsFuse)
            throws IOException {
        int top;
        try (PinnedPath pinned = PinnedPath.open(directory)) {
            top = PathWalk.reopen(pinned.descriptor(), OpenFlags.DIRECTORY, called);
        }
        Scratch scratch = Scratch.mine();
        try {
            boolean fuse = acceptsFuse && FileSystem.FUSE.holds(top);
            String problem = fuse ? "" : FileSystem.problem(top);
            if (!problem.isEmpty()) {
                throw new IOException(called + " cannot be replicated: " + problem);
            }
            long handle = scratch.structure();
            int mount = handleOf(top, scratch, handle);
            if (mount < 0) {
                throw new CallFailed(called + ": its file system has no file handles", -mount);
            }
            HandleFormat format = fuse ? HandleFormat.FUSE : HandleFormat.of(handle);
            var root = new InodeId(format.inode(handle), format.generation(handle));
            return new LowerTree(top, mount, format, root);
        } catch (IOException e) {
            Files.close(top);
            throw e;
        }
    }

    /** The id of the directory at the top of this tree. */
    public InodeId root() {
        return root;
    }

    /** A descriptor of the directory itself, open as long as this tree. */
    public int descriptor() {
        return top;
    }

    /** Opens a file by its inode number and generation, with the flags of open(2). */
    public int open(long inode, long generation, int flags) {
        long handle = Scratch.mine().structure();
        format.write(handle, inode, generation);
        int result = Directories.openHandle(top, handle, flags | OpenFlags.CLOSE_ON_EXEC);
        for (int i = 0; result == -Errno.ENOMEM && i < OPENINGS; i++) {
            Poll.pause(Duration.ofNanos(PAUSE_NS));
            result = Directories.openHandle(top, handle, flags | OpenFlags.CLOSE_ON_EXEC);
        }
        return result;
    }

    public int open(InodeId file, int flags) {
        return open(file.inode(), file.generation(), flags);
    }

    /**
     * Opens a descriptor that only refers to the file, which is enough for attributes and names.
     */
    public int reference(InodeId file) {
        return open(file.inode(), file.generation(), REFERENCE);
    }

    /**
     * Opens a descriptor that only refers to the file and passes it to {@code use}. Returns what
     * {@code use} gives, or the negated errno when the file cannot be opened.
     */
    public int by(InodeId file, IntUnaryOperator use) {
        OpenDirectories.Directory directory = directories.take(file);
        if (directory != null) {
            return used(directory, use);
        }
        int descriptor = reference(file);
        if (descriptor < 0) {
            return descriptor;
        }
        try {
            return use.applyAsInt(descriptor);
        } finally {
            Files.close(descriptor);
        }
    }

    /** Fills identity and attributes of the file that this descriptor has open. */
    public int identify(int descriptor, FileStatus into) {
        Scratch scratch = Scratch.mine();
        long handle = scratch.structure();
        int on = handleOf(descriptor, scratch, handle);
        if (on < 0 && on != -Errno.EOPNOTSUPP) {
            return on;
        }
        if (on != mount || !format.fits(handle)) {
            return -Errno.EXDEV;
        }
        into.generation = format.generation(handle);
        long inode = format.inode(handle);
        int result = LowerFile.status(descriptor, into);
        if (format == HandleFormat.FUSE) {
            into.inode =
                    inode; // Its server may show another number than the one that opens the file.
        }
        return result;
    }

    /** Fills identity and attributes of the file that has this name. */
    public int lookup(InodeId parent, byte[] name, FileStatus into) {
        int descriptor = openName(parent, name, REFERENCE, 0);
        return descriptor < 0 ? descriptor : identifyAndClose(descriptor, into);
    }

    /**
     * Fills identity and attributes of the file at this path below the root; symlinks are not
     * followed.
     */
    public int lookup(List<byte[]> path, FileStatus into) {
        int result = identify(top, into);
        for (byte[] name : path) {
            if (result < 0) {
                return result;
            }
            result = lookup(into.id(), name, into);
        }
        return result;
    }

    /** Opens the file of this name; {@link OpenFlags#CREATE} makes it with this mode. */
    public int openName(InodeId parent, byte[] name, int flags, int mode) {
        return in(
                parent, name, (directory, path) -> Files.open(directory, path, flags | BASE, mode));
    }

    /**
     * Opens the file of this name in a directory that is open already, as it is while somebody
     * lists it.
     */
    public int openName(int directory, byte[] name, int flags) {
        return Files.open(directory, Scratch.mine().path(name), flags | BASE, 0);
    }

    /** Opens a descriptor that only refers to the file of this name, see {@link #reference}. */
    public int referenceName(InodeId parent, byte[] name) {
        return openName(parent, name, REFERENCE, 0);
    }

    /** Makes and opens a file without a name, in the file system of this directory. */
    public int temporaryFile(InodeId parent, int flags, int mode) {
        int all = flags | OpenFlags.TEMPORARY | OpenFlags.CLOSE_ON_EXEC;
        return in(
                parent,
                directory ->
                        Files.open(
                                directory,
                                Scratch.mine().path(DOT),
                                all & ~OpenFlags.NO_FOLLOW,
                                mode));
    }

    public int makeDirectory(InodeId parent, byte[] name, int mode) {
        return in(
                parent,
                name,
                (directory, path) -> Directories.makeDirectory(directory, path, mode));
    }

    /**
     * Makes a device node, pipe or socket: the type is in {@code mode}, the device number has the
     * form of the kernel's 32 bits.
     */
    public int makeNode(InodeId parent, byte[] name, int mode, int device) {
        return in(
                parent,
                name,
                (directory, path) -> Directories.makeNode(directory, path, mode, device));
    }

    public int makeSymlink(InodeId parent, byte[] name, byte[] target) {
        if (target.length >= Scratch.PATH_BYTES) {
            return -Errno.ENAMETOOLONG;
        }
        return in(
                parent,
                name,
                (directory, path) -> {
                    long to = Scratch.mine().secondPath(target);
                    return Directories.makeSymlink(to, directory, path);
                });
    }

    /** Gives an open file (O_PATH is enough) a further name. */
    public int link(int descriptor, InodeId parent, byte[] name) {
        return in(
                parent,
                name,
                (directory, path) -> {
                    long empty = Scratch.mine().secondPath(EMPTY);
                    return Directories.link(
                            descriptor, empty, directory, path, Directories.EMPTY_PATH);
                });
    }

    public int unlink(InodeId parent, byte[] name) {
        return in(parent, name, Directories::unlink);
    }

    public int removeDirectory(InodeId parent, byte[] name) {
        int result = in(parent, name, Directories::removeDirectory);
        if (result == 0) { // Which one it was is not known here, and it has to go from the disk.
            directories.close();
        }
        return result;
    }

    /** Renames with the {@code flags} of renameat2(2). */
    public int rename(InodeId parent, byte[] name, InodeId newParent, byte[] newName, int flags) {
        int wrong = wrongName(newName);
        if (wrong != 0) {
            return wrong;
        }
        return in(
                newParent,
                to ->
                        in(
                                parent,
                                name,
                                (directory, path) -> {
                                    long newPath = Scratch.mine().secondPath(newName);
                                    return Directories.rename(directory, path, to, newPath, flags);
                                }));
    }

    /** Makes everything durable that was written to the file system of this tree. */
    public int sync() {
        int result = Files.syncFileSystem(top);
        cacheLies |= result < 0;
        return result;
    }

    /**
     * Makes the kernel read this file from the disk again. After a failed sync that is necessary:
     * the kernel counts the pages that it could not write as written.
     */
    public void distrustCache(int descriptor) {
        if (cacheLies) {
            int _ = Files.forgetCached(descriptor);
        }
    }

    /** Identifies the file of this descriptor and closes it. Returns the result of identifying. */
    public int identifyAndClose(int descriptor, FileStatus into) {
        int result = identify(descriptor, into);
        Files.close(descriptor);
        return result;
    }

    @Override
    public void close() {
        directories.close();
        Files.close(top);
    }

    private interface NameCall {
        int make(int directory, long path);
    }

    private int in(InodeId parent, byte[] name, NameCall call) {
        int wrong = wrongName(name);
        if (wrong != 0) {
            return wrong;
        }
        return in(parent, directory -> call.make(directory, Scratch.mine().path(name)));
    }

    /**
     * Passes a descriptor of this directory to {@code use}; the descriptor stays open for the next
     * call.
     */
    private int in(InodeId file, IntUnaryOperator use) {
        OpenDirectories.Directory directory = directories.take(file);
        if (directory == null) {
            int descriptor = open(file, PARENT);
            if (descriptor < 0) {
                return descriptor;
            }
            directory = directories.keep(file, descriptor);
        }
        return used(directory, use);
    }

    private int used(OpenDirectories.Directory directory, IntUnaryOperator use) {
        try {
            return use.applyAsInt(directory.descriptor);
        } finally {
            directories.release(directory);
        }
    }

    private static int wrongName(byte[] name) {
        if (name.length > NAME_BYTES) {
            return -Errno.ENAMETOOLONG;
        }
        boolean dots = name.length <= 2;
        for (byte b : name) {
            if (b == 0 || b == '/') {
                return -Errno.EINVAL;
            }
            dots &= b == '.';
        }
        return dots ? -Errno.EINVAL : 0;
    }

    /** Fills the file handle and returns the number of the mount, or the negated errno. */
    private static int handleOf(int descriptor, Scratch scratch, long handle) {
        HandleFormat.prepare(handle);
        long mount = handle + HandleFormat.MAXIMUM_BYTES;
        long empty = scratch.secondPath(EMPTY);
        int flags = Directories.EMPTY_PATH;
        int result = Directories.toHandle(descriptor, empty, handle, mount, flags);
        return result < 0 ? result : Memory.intAt(mount);
    }
}
