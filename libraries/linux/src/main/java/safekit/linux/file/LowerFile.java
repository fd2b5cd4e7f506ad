package safekit.linux.file;

import safekit.linux.sys.AttributeCalls;
import safekit.linux.sys.Directories;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.Scratch;

/**
 * Changes and reads one file of a {@link LowerTree} through a descriptor, which may be of O_PATH
 * where nothing else is said. Results are 0 or a length, or the negated errno. Thread-safe.
 */
public final class LowerFile {
    /** The prefix of SafeKit's own extended attributes. */
    public static final String OWN_ATTRIBUTES = "trusted.safekit.";

    /** AT_SYMLINK_NOFOLLOW. */
    private static final int NO_FOLLOW = 0x100;

    private LowerFile() {}

    /** Fills all fields but the generation. Allocates nothing. */
    public static int status(int descriptor, FileStatus into) {
        Scratch scratch = Scratch.mine();
        long statx = scratch.structure();
        long empty = scratch.secondPath(LowerTree.EMPTY);
        int result = AttributeCalls.status(descriptor, empty, Directories.EMPTY_PATH, statx);
        if (result == 0) {
            into.readStatx(statx);
        }
        return result;
    }

    /** The same for an entry of an open directory. A symbolic link is not followed. */
    public static int status(int directory, byte[] name, FileStatus into) {
        Scratch scratch = Scratch.mine();
        long statx = scratch.structure();
        int result = AttributeCalls.status(directory, scratch.path(name), NO_FOLLOW, statx);
        if (result == 0) {
            into.readStatx(statx);
        }
        return result;
    }

    /** Like {@link #status(int, FileStatus)}, but the times are undefined. */
    public static int statusWithoutTimes(int descriptor, FileStatus into) {
        Scratch scratch = Scratch.mine();
        long statx = scratch.structure();
        long empty = scratch.secondPath(LowerTree.EMPTY);
        int result =
                AttributeCalls.statusWithoutTimes(descriptor, empty, Directories.EMPTY_PATH, statx);
        if (result == 0) {
            into.readStatx(statx);
        }
        return result;
    }

    /** The type of the file, as the bits of its mode. Does not ask for the times. */
    public static int type(int descriptor) {
        long statx = Scratch.mine().structure();
        int result = access(descriptor, statx);
        return result < 0 ? result : FileStatus.type(statx);
    }

    /** Fills mode, owner and group. Does not ask for the times. */
    public static int access(int descriptor, FileStatus into) {
        long statx = Scratch.mine().structure();
        int result = access(descriptor, statx);
        if (result == 0) {
            into.readAccess(statx);
        }
        return result;
    }

    private static int access(int descriptor, long statx) {
        long empty = Scratch.mine().secondPath(LowerTree.EMPTY);
        return AttributeCalls.access(descriptor, empty, Directories.EMPTY_PATH, statx);
    }

    /**
     * Writes all bytes to a descriptor that is open for writing. Returns the length, or less after
     * an error.
     */
    public static long write(int descriptor, long address, long length, long offset) {
        long done = 0;
        while (done < length) {
            long count = Files.write(descriptor, address + done, length - done, offset + done);
            if (count == -Errno.EINTR) {
                continue;
            }
            if (count <= 0) {
                return done > 0 ? done : count;
            }
            done += count;
        }
        return done;
    }

    public static int truncate(int descriptor, long size) {
        return Files.truncatePath(Scratch.mine().descriptorPath(descriptor), size);
    }

    /** Sets the twelve bits of the permissions; a symlink has none that can be set. */
    public static int setMode(int descriptor, int mode) {
        return AttributeCalls.mode(descriptor, mode);
    }

    /** Sets owner and group; -1 leaves one as it is. The kernel clears set-user-ID. */
    public static int setOwner(int descriptor, int uid, int gid) {
        long empty = Scratch.mine().path(LowerTree.EMPTY);
        return AttributeCalls.owner(descriptor, empty, uid, gid, Directories.EMPTY_PATH);
    }

    /**
     * Sets both times, given as seconds and nanoseconds, or as {@link AttributeCalls#OMIT} or NOW.
     */
    public static int setTimes(
            int descriptor, long atimeSeconds, int atimeNanos, long mtimeSeconds, int mtimeNanos) {
        Scratch scratch = Scratch.mine();
        long times = scratch.structure();
        Memory.putLong(times, atimeSeconds);
        Memory.putLong(times + 8, atimeNanos);
        Memory.putLong(times + 16, mtimeSeconds);
        Memory.putLong(times + 24, mtimeNanos);
        return AttributeCalls.times(descriptor, times);
    }

    /** Sets both times, given as nanoseconds since the epoch. */
    public static int setTimes(int descriptor, long atimeNanos, long mtimeNanos) {
        long second = 1_000_000_000;
        return setTimes(
                descriptor,
                Math.floorDiv(atimeNanos, second),
                (int) Math.floorMod(atimeNanos, second),
                Math.floorDiv(mtimeNanos, second),
                (int) Math.floorMod(mtimeNanos, second));
    }

    /** Sets an extended attribute, with the flags of setxattr(2). */
    public static int setExtended(int descriptor, byte[] name, byte[] value, int flags) {
        if (value.length > Scratch.VALUE_BYTES) {
            return -Errno.EINVAL;
        }
        Scratch scratch = Scratch.mine();
        long room = scratch.value();
        Memory.put(room, value);
        long path = scratch.descriptorPath(descriptor);
        return AttributeCalls.setExtended(
                path, scratch.secondPath(name), room, value.length, flags);
    }

    /**
     * Copies the value of an extended attribute to this address. With {@code room} 0 it only
     * returns the length.
     */
    public static int extended(int descriptor, byte[] name, long address, int room) {
        Scratch scratch = Scratch.mine();
        long path = scratch.descriptorPath(descriptor);
        return AttributeCalls.extended(path, scratch.secondPath(name), address, room);
    }

    /**
     * Copies the names of all extended attributes, each closed with NUL. With {@code room} 0 it
     * only returns their length.
     */
    public static int extendedNames(int descriptor, long address, int room) {
        return AttributeCalls.extendedNames(descriptor, address, room);
    }

    public static int removeExtended(int descriptor, byte[] name) {
        Scratch scratch = Scratch.mine();
        long path = scratch.descriptorPath(descriptor);
        return AttributeCalls.removeExtended(path, scratch.secondPath(name));
    }

    /** Copies the target of a symlink, without a closing NUL. */
    public static int readLink(int descriptor, long address, int room) {
        long empty = Scratch.mine().path(LowerTree.EMPTY);
        return Directories.readLink(descriptor, empty, address, room);
    }

    /** Fills the buffer unless the file ends first. Returns the count or a negated errno. */
    public static int read(int descriptor, long buffer, int size, long offset) {
        long done = 0;
        while (done < size) {
            long count = Files.read(descriptor, buffer + done, size - done, offset + done);
            if (count == -Errno.EINTR) {
                continue;
            }
            if (count < 0) {
                // Less than asked would be the end of the file for the kernel.
                return (int) count;
            }
            if (count == 0) {
                break;
            }
            done += count;
        }
        return (int) done;
    }
}
