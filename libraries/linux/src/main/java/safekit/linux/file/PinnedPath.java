package safekit.linux.file;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.Directories;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.OpenFlags;
import safekit.linux.sys.Scratch;

/**
 * A file or directory that root has opened without trusting any other account. It stays the same
 * file, whatever happens to its path afterwards.
 *
 * <p>Root may use a path by name only if {@link #otherWriter} finds nobody. Every other path is
 * opened here, once. A symbolic link is followed only if root alone can have placed it: it belongs
 * to root, and only root can change the directories that lead to it. Any other link causes {@link
 * UntrustedLink}, and so does every link below a pinned directory. A missing file causes {@link
 * NoSuchFileException}.
 */
public final class PinnedPath implements AutoCloseable {
    private static final int PRIVATE_DIRECTORY = 0700;
    private static final int PRIVATE_FILE = 0600;

    /** Deleting takes a descriptor and stack space for each level. */
    private static final int MAX_DEPTH = 512;

    private final int descriptor;
    private final Path realPath;
    private boolean closed;

    /**
     * Somebody other than root who can change a component of a path.
     *
     * @param account such as "the user postgres", "the group adm" or "every user"
     */
    public record Writer(Path component, String account) {
        @Override
        public String toString() {
            return account + " can change " + component;
        }
    }

    /** A path leads through a symbolic link that an account other than root may have placed. */
    public static final class UntrustedLink extends IOException {
        private static final long serialVersionUID = 1;

        UntrustedLink(Path link, @Nullable Writer writer) {
            super(
                    link
                            + " is a symbolic link, which root does not follow"
                            + (writer == null ? " here" : " because " + writer));
        }
    }

    PinnedPath(int descriptor, Path realPath) {
        this.descriptor = descriptor;
        this.realPath = realPath;
    }

    /** Pins a file of any type. This does not block on a FIFO, a device or a hung FUSE mount. */
    public static PinnedPath open(Path path) throws IOException {
        try (PathWalk walk = PathWalk.fromRoot()) {
            walk.walk(path.toAbsolutePath());
            return walk.end();
        }
    }

    /** Pins a directory, and creates it and its missing parents with this mode, less the umask. */
    public static PinnedPath createDirectories(Path path, int mode) throws IOException {
        try (PathWalk walk = PathWalk.fromRoot()) {
            walk.createMissing(mode);
            walk.walk(path.toAbsolutePath());
            return directoryAtEnd(walk);
        }
    }

    /** The content of a regular file, cut off after {@code limit} bytes. */
    public static byte[] read(Path file, int limit) throws IOException {
        try (PinnedPath pinned = open(file)) {
            return pinned.read(limit);
        }
    }

    /**
     * The first account other than root that can change this file, or what its path leads to. For a
     * missing file, it is an account that can create it.
     */
    public static Optional<Writer> otherWriter(Path path) throws IOException {
        try (PathWalk walk = PathWalk.fromRoot()) {
            try {
                walk.walk(path.toAbsolutePath());
            } catch (UntrustedLink link) {
                Writer writer = walk.otherWriter();
                if (writer == null) {
                    throw link;
                }
                return Optional.of(writer);
            } catch (NoSuchFileException _) {
                // The walk has ended at the directory that decides who can create the rest.
            }
            Writer writer = walk.otherWriter();
            return Optional.ofNullable(writer != null ? writer : walk.writerOfEnd());
        }
    }

    /** Pins a file below this directory. An absolute path also starts here. */
    public PinnedPath resolve(Path names) throws IOException {
        try (PathWalk walk = PathWalk.below(descriptor, realPath)) {
            walk.walk(names);
            return walk.end();
        }
    }

    /** Like {@link #resolve}, but creates missing directories with this mode, less the umask. */
    public PinnedPath resolveOrCreate(Path names, int mode) throws IOException {
        try (PathWalk walk = PathWalk.below(descriptor, realPath)) {
            walk.createMissing(mode);
            walk.walk(names);
            return directoryAtEnd(walk);
        }
    }

    private static PinnedPath directoryAtEnd(PathWalk walk) throws IOException {
        try (PinnedPath end = walk.end()) {
            int flags = OpenFlags.PATH | OpenFlags.DIRECTORY;
            return new PinnedPath(
                    PathWalk.reopen(end.descriptor, flags, end.realPath), end.realPath);
        }
    }

    /** Creates a new, empty directory in this one, which only root can enter. */
    public PinnedPath createPrivateDirectory(String name) throws IOException {
        Path entry = entry(name);
        int _ =
                created(
                        Directories.makeDirectory(
                                descriptor, PathWalk.address(entry), PRIVATE_DIRECTORY),
                        entry);
        PinnedPath made = resolve(entry);
        try {
            // Between the two calls, a writer of this directory can put another one in its place.
            if (hasOtherWriter() && !(made.isPrivate() && made.names().isEmpty())) {
                deleteIfEmpty(name);
                throw new IOException(
                        made
                                + " is not private: its volume ignores owners and modes, or another account has replaced it");
            }
            return made;
        } catch (IOException e) {
            made.close();
            throw e;
        }
    }

    /** Creates a new, empty file in this directory, which only root can read. */
    public PinnedPath createFile(String name) throws IOException {
        Path entry = entry(name);
        int flags = OpenFlags.CREATE | OpenFlags.EXCLUSIVE | OpenFlags.CLOSE_ON_EXEC;
        int file = Files.open(descriptor, PathWalk.address(entry), flags, PRIVATE_FILE);
        return new PinnedPath(created(file, entry), realPath.resolve(entry));
    }

    private int created(int result, Path entry) throws IOException {
        if (result == -Errno.EEXIST) {
            throw new FileAlreadyExistsException(
                    realPath.resolve(entry).toString(), null, "File exists");
        }
        if (result < 0) {
            throw new CallFailed(realPath.resolve(entry) + " cannot be created", -result);
        }
        return result;
    }

    private static Path entry(String name) {
        if (name.contains("/") || List.of("", ".", "..").contains(name)) {
            throw new IllegalArgumentException("not a file name: " + name);
        }
        return Path.of(name);
    }

    /**
     * Deletes an entry of this directory with everything below it, if it exists. Fails at a mount
     * point, without entering it.
     */
    public void delete(String name) throws IOException {
        delete(entry(name));
    }

    private void delete(Path entry) throws IOException {
        int result = Directories.unlink(descriptor, PathWalk.address(entry));
        if (result == -Errno.EISDIR) {
            result = removeDirectory(entry);
        }
        if (result == -Errno.ENOTEMPTY && realPath.getNameCount() < MAX_DEPTH) {
            try (PinnedPath directory = resolve(entry)) {
                directory.deleteContent();
            }
            result = removeDirectory(entry);
        }
        requireDeleted(result, entry);
    }

    /** Deletes all entries of this directory, as {@link #delete} does. */
    public void deleteContent() throws IOException {
        for (Path name : names()) {
            delete(name);
        }
    }

    /** Deletes an entry of this directory if it is an empty directory. */
    public void deleteIfEmpty(String name) throws IOException {
        int result = removeDirectory(entry(name));
        if (result != -Errno.ENOTEMPTY && result != -Errno.ENOTDIR) {
            requireDeleted(result, entry(name));
        }
    }

    private int removeDirectory(Path entry) throws IOException {
        return Directories.removeDirectory(descriptor, PathWalk.address(entry));
    }

    private void requireDeleted(int result, Path entry) throws CallFailed {
        if (result < 0 && result != -Errno.ENOENT) {
            throw new CallFailed(realPath.resolve(entry) + " cannot be deleted", -result);
        }
    }

    /** The names in this directory, sorted. */
    public List<Path> names() throws IOException {
        try (Stream<Path> entries = java.nio.file.Files.list(path())) {
            return entries.map(each -> each.getName(each.getNameCount() - 1)).sorted().toList();
        }
    }

    /** The content, cut off after {@code limit} bytes. Fails unless this is a regular file. */
    public byte[] read(int limit) throws IOException {
        if (!status().isRegular()) {
            throw new IOException(realPath + " is not a regular file");
        }
        // Without this flag, the owner could delay the call with a lease.
        int file = PathWalk.reopen(descriptor, OpenFlags.NON_BLOCKING, realPath);
        try {
            var content = new ByteArrayOutputStream();
            long buffer = Scratch.mine().value();
            while (content.size() < limit) {
                int wanted = Math.min(limit - content.size(), Scratch.VALUE_BYTES);
                int count = LowerFile.read(file, buffer, wanted, content.size());
                if (count < 0) {
                    throw new CallFailed(realPath + " cannot be read", -count);
                }
                content.writeBytes(Memory.bytesAt(buffer, count));
                if (count < wanted) {
                    break;
                }
            }
            return content.toByteArray();
        } finally {
            int _ = Files.close(file);
        }
    }

    public FileStatus status() throws IOException {
        var status = new FileStatus();
        int _ = PathWalk.checked(LowerFile.status(descriptor, status), realPath);
        return status;
    }

    /** Whether this is a directory that belongs to root, and that nobody else can enter. */
    public boolean isPrivate() throws IOException {
        FileStatus status = status();
        return status.isDirectory() && status.uid == 0 && (status.mode & 077) == 0;
    }

    /** Whether it has this extended attribute. */
    public boolean hasAttribute(String name) throws IOException {
        return attribute(name.getBytes(StandardCharsets.UTF_8)).isPresent();
    }

    /** The value of an extended attribute. */
    public Optional<byte[]> attribute(byte[] name) throws IOException {
        long buffer = Scratch.mine().value();
        int result = LowerFile.extended(descriptor, name, buffer, Scratch.VALUE_BYTES);
        return result == -Errno.ENODATA || result == -Errno.EOPNOTSUPP
                ? Optional.empty()
                : Optional.of(Memory.bytesAt(buffer, PathWalk.checked(result, realPath)));
    }

    /** The names of its extended attributes. */
    public List<String> attributeNames() throws IOException {
        long buffer = Scratch.mine().value();
        int result = LowerFile.extendedNames(descriptor, buffer, Scratch.VALUE_BYTES);
        if (result == 0 || result == -Errno.EOPNOTSUPP) {
            return List.of();
        }
        byte[] names = Memory.bytesAt(buffer, PathWalk.checked(result, realPath) - 1);
        return List.of(new String(names, StandardCharsets.UTF_8).split("\0", -1));
    }

    public void setAttribute(byte[] name, byte[] value) throws IOException {
        int result = LowerFile.setExtended(descriptor, name, value, 0);
        if (result < 0) {
            throw new CallFailed("an attribute of " + realPath + " cannot be set", -result);
        }
    }

    /** Whether an account other than root can change this file or directory itself. */
    public boolean hasOtherWriter() throws IOException {
        FileStatus status = status();
        return status.uid != 0 || (status.mode & 022) != 0;
    }

    /** Sets owner, group and then the mode, because a new owner clears the set-user-ID bit. */
    public void setAccess(int uid, int gid, int mode) throws IOException {
        int result = LowerFile.setOwner(descriptor, uid, gid);
        if (result < 0) {
            throw new CallFailed("the owner of " + realPath + " cannot be set", -result);
        }
        setMode(mode);
    }

    public void setMode(int mode) throws IOException {
        int result = LowerFile.setMode(descriptor, mode & 07777);
        if (result < 0) {
            throw new CallFailed("the mode of " + realPath + " cannot be set", -result);
        }
    }

    /**
     * /proc/PID/fd/N, which leads the JDK and root's scripts to this file until it is closed. Names
     * that they append to it are resolved by the kernel, which follows links.
     */
    public Path path() {
        return Path.of("/proc/" + ProcessHandle.current().pid() + "/fd/" + descriptor);
    }

    /** Where the file was when it was opened, without links. For messages and comparisons. */
    public Path realPath() {
        return realPath;
    }

    /** A descriptor that may be of O_PATH, valid until {@link #close}. */
    public int descriptor() {
        return descriptor;
    }

    @Override
    public String toString() {
        return realPath.toString();
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            int _ = Files.close(descriptor);
        }
    }
}
