package safekit.linux.file;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.linux.file.PinnedPath.Writer;
import safekit.linux.sys.Accounts;
import safekit.linux.sys.AttributeCalls;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.Directories;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.OpenFlags;
import safekit.linux.sys.Scratch;

/**
 * Resolves one path for {@link PinnedPath}, name by name, and keeps every step open. It asks for a
 * directory's attributes only to judge a link, so a path may end at a dead or hung FUSE mount.
 */
final class PathWalk implements AutoCloseable {
    private static final Path ROOT = Path.of("/");
    private static final int REFERENCE = OpenFlags.PATH | OpenFlags.CLOSE_ON_EXEC;
    private static final int MAX_LINKS = 40;
    private static final int SYMLINK = 0120000;
    private static final int STICKY = 01000;
    private static final int GROUP_WRITE = 020;
    private static final int OTHERS_WRITE = 02;
    private static final long PROC_MAGIC = 0x9fa0;

    /** A file on the way. Without a parent, it was reached through a descriptor or is the root. */
    private record Step(int descriptor, Path path, @Nullable Step parent) {}

    private final List<Step> steps = new ArrayList<>();
    private Step current;
    private boolean followsLinks = true;
    private int links;

    /** The mode of the missing directories that the walk creates; 0 creates none. */
    private int newMode;

    private PathWalk(int descriptor, Path path) {
        current = new Step(descriptor, path, null);
        steps.add(current);
    }

    static PathWalk fromRoot() throws IOException {
        return new PathWalk(checked(Files.open("/", REFERENCE), ROOT), ROOT);
    }

    /** Follows no link, because who can change the path to that directory is unknown. */
    static PathWalk below(int directory, Path path) throws IOException {
        var walk = new PathWalk(reopen(directory, OpenFlags.PATH, path), path);
        walk.followsLinks = false;
        return walk;
    }

    void createMissing(int mode) {
        newMode = mode;
    }

    /** Walks the names of a path, whether it is absolute or not. */
    void walk(Path names) throws IOException {
        for (Path name : names) {
            switch (name.toString()) {
                case "", "." -> {}
                case ".." -> up();
                default -> enter(name);
            }
        }
    }

    /** Goes back the way it came: the directory's owner may have moved it meanwhile. */
    private void up() throws IOException {
        Step parent = current.parent();
        if (parent != null) {
            current = parent;
        } else if (!followsLinks) {
            throw new IOException("the path leads out of " + current.path());
        }
    }

    private void enter(Path name) throws IOException {
        Path path = current.path().resolve(name);
        int flags = REFERENCE | OpenFlags.NO_FOLLOW;
        int descriptor = open(name, flags | OpenFlags.DIRECTORY);
        if (descriptor == -Errno.ENOENT && newMode != 0) {
            int made = Directories.makeDirectory(current.descriptor(), address(name), newMode);
            if (made < 0 && made != -Errno.EEXIST) {
                throw new CallFailed(path + " cannot be created", -made);
            }
            descriptor = open(name, flags | OpenFlags.DIRECTORY);
        }
        boolean isDirectory = descriptor != -Errno.ENOTDIR;
        var step =
                new Step(
                        checked(isDirectory ? descriptor : open(name, flags), path), path, current);
        steps.add(step);
        if (!isDirectory && checked(LowerFile.type(step.descriptor()), path) == SYMLINK) {
            follow(step, name);
        } else {
            current = step;
        }
    }

    private void follow(Step link, Path name) throws IOException {
        Writer writer = otherWriter();
        if (writer != null || !followsLinks) {
            throw new PinnedPath.UntrustedLink(link.path(), writer);
        }
        if (++links > MAX_LINKS) {
            throw new IOException(link.path() + ": too many levels of symbolic links");
        }
        long buffer = Scratch.mine().value();
        int length = LowerFile.readLink(link.descriptor(), buffer, Scratch.PATH_BYTES);
        Path target = PathBytes.toPath(Memory.bytesAt(buffer, checked(length, link.path())));
        if (target.isAbsolute() && isInProc(link)) {
            // /proc/PID/fd/N stands for an open file, which its text may not lead to.
            current = new Step(checked(open(name, REFERENCE), link.path()), target, null);
            steps.add(current);
            followsLinks = false;
            return;
        }
        if (target.isAbsolute()) {
            current = steps.getFirst();
        }
        // The target of a dangling link may be on a volume that is not mounted.
        int mode = newMode;
        newMode = 0;
        walk(target);
        newMode = mode;
    }

    private static boolean isInProc(Step step) {
        long room = Scratch.mine().structure();
        return AttributeCalls.space(step.descriptor(), room) == 0
                && Memory.longAt(room) == PROC_MAGIC;
    }

    /** Who, other than root, can have chosen one of the steps so far; null if nobody. */
    @Nullable Writer otherWriter() throws IOException {
        for (Step step : steps) {
            FileStatus status = status(step);
            Step parent = step.parent();
            // In /tmp, nobody can replace root's entries. But a link of root can be moved there.
            Writer writer =
                    parent == null ? null : writer(parent, status.uid == 0 && !status.isSymlink());
            if (writer != null) {
                return writer;
            }
            if (status.uid != 0) {
                return new Writer(step.path(), user(status.uid));
            }
        }
        return null;
    }

    /** Who, other than root, can change the last step's content or entries; null if nobody. */
    @Nullable Writer writerOfEnd() throws IOException {
        return writer(current, false);
    }

    private static @Nullable Writer writer(Step step, boolean stickyProtects) throws IOException {
        FileStatus status = status(step);
        if (status.uid != 0) {
            return new Writer(step.path(), user(status.uid));
        }
        if (stickyProtects && (status.mode & STICKY) != 0) {
            return null;
        }
        if ((status.mode & OTHERS_WRITE) != 0) {
            return new Writer(step.path(), "every user");
        }
        // With an ACL these bits are its mask, so no entry grants more. Containers run in group 0.
        if ((status.mode & GROUP_WRITE) != 0) {
            return new Writer(
                    step.path(), "the group " + name(Accounts.group(status.gid), status.gid));
        }
        return null;
    }

    private static String user(int uid) {
        return "the user " + name(Accounts.user(uid), uid);
    }

    private static String name(String name, int number) {
        return name.isEmpty() ? Integer.toUnsignedString(number) : name;
    }

    private static FileStatus status(Step step) throws IOException {
        var status = new FileStatus();
        int _ = checked(LowerFile.access(step.descriptor(), status), step.path());
        return status;
    }

    /** Hands the last step over to the caller. */
    PinnedPath end() {
        steps.remove(current);
        return new PinnedPath(current.descriptor(), current.path());
    }

    private int open(Path name, int flags) throws IOException {
        return Files.open(current.descriptor(), address(name), flags, 0);
    }

    static long address(Path name) throws IOException {
        byte[] bytes = PathBytes.of(name);
        if (bytes.length >= Scratch.PATH_BYTES) {
            throw new CallFailed(name + " cannot be opened", Errno.ENAMETOOLONG);
        }
        return Scratch.mine().path(bytes);
    }

    /** Opens the file of a descriptor again, with these flags. */
    static int reopen(int descriptor, int flags, Path path) throws IOException {
        long name = Scratch.mine().descriptorPath(descriptor);
        return checked(
                Files.open(Files.NO_DIRECTORY, name, flags | OpenFlags.CLOSE_ON_EXEC, 0), path);
    }

    static int checked(int result, Path path) throws IOException {
        if (result == -Errno.ENOENT) {
            throw new NoSuchFileException(path.toString(), null, "No such file or directory");
        }
        if (result < 0) {
            throw new CallFailed(path + " cannot be opened", -result);
        }
        return result;
    }

    @Override
    public void close() {
        steps.forEach(step -> Files.close(step.descriptor()));
    }
}
