package safekit.linux.sys;

import java.lang.invoke.MethodHandle;

/**
 * System calls for attributes and extended attributes of files and for the space of file systems.
 * They return 0 or the result, or the negated errno. Addresses are native memory of the caller.
 * Allocates nothing. Thread-safe.
 */
public final class AttributeCalls {

    /** In place of nanoseconds: leave this time as it is. */
    public static final int OMIT = 0x3ffffffe;

    /** In place of nanoseconds: the present time. */
    public static final int NOW = 0x3fffffff;

    private static final int BASIC = 0x7ff;
    private static final int MTIME_CTIME = 0xc0;
    private static final int TYPE_MODE_OWNERS = 0x1b;
    private static final int DONT_SYNC = 0x4000;

    private static final MethodHandle STATX = Native.function("statx", 5);
    private static final MethodHandle FSTATFS = Native.function("fstatfs", 2);
    private static final MethodHandle CHMOD = Native.function("chmod", 2);
    private static final MethodHandle FCHMOD = Native.function("fchmod", 2);
    private static final MethodHandle FUTIMENS = Native.function("futimens", 2);
    private static final MethodHandle FLISTXATTR = Native.function("flistxattr", 3);
    private static final MethodHandle FCHOWNAT = Native.function("fchownat", 5);
    private static final MethodHandle UTIMENSAT = Native.function("utimensat", 4);
    private static final MethodHandle SETXATTR = Native.function("setxattr", 5);
    private static final MethodHandle GETXATTR = Native.function("getxattr", 4);
    private static final MethodHandle LISTXATTR = Native.function("listxattr", 3);
    private static final MethodHandle REMOVEXATTR = Native.function("removexattr", 2);

    private AttributeCalls() {}

    /** Fills struct statx. */
    public static int status(int directory, long path, int flags, long buffer) {
        return Call.toInt(STATX, directory, path, flags, BASIC, buffer);
    }

    /**
     * Fills type, permissions, owner and group in struct statx. Use this where the times are not
     * needed: asking for the times of a file that is being written makes its next sync wait for the
     * journal (Linux 6.13 and later).
     */
    public static int access(int directory, long path, int flags, long buffer) {
        return Call.toInt(STATX, directory, path, flags, TYPE_MODE_OWNERS, buffer);
    }

    /** Like {@link #access}, but leaves out only the times of modification and change. */
    public static int statusWithoutTimes(int directory, long path, int flags, long buffer) {
        return Call.toInt(STATX, directory, path, flags, BASIC & ~MTIME_CTIME, buffer);
    }

    /** Fills the device in struct statx. It asks no file server, so it cannot hang on one. */
    public static int device(long path, long buffer) {
        return Call.toInt(STATX, Files.NO_DIRECTORY, path, DONT_SYNC, 0, buffer);
    }

    /** Fills struct statfs of the file system that holds this open file. */
    public static int space(int descriptor, long buffer) {
        return Call.toInt(FSTATFS, descriptor, buffer);
    }

    public static int mode(int descriptor, int mode) {
        int result = Call.toInt(FCHMOD, descriptor, mode);
        return result != -Errno.EBADF ? result : Call.toInt(CHMOD, pathOf(descriptor), mode);
    }

    /** The slower way to a file, for a descriptor that was opened with O_PATH. */
    private static long pathOf(int descriptor) {
        return Scratch.mine().descriptorPath(descriptor);
    }

    /** Sets owner and group; -1 leaves one as it is. */
    public static int owner(int directory, long path, int user, int group, int flags) {
        return Call.toInt(FCHOWNAT, directory, path, user, group, flags);
    }

    /** Sets access and modification time from two structs timespec. */
    public static int times(int descriptor, long times) {
        int result = Call.toInt(FUTIMENS, descriptor, times);
        return result != -Errno.EBADF
                ? result
                : Call.toInt(UTIMENSAT, Files.NO_DIRECTORY, pathOf(descriptor), times, 0);
    }

    /** Sets an extended attribute with the {@code flags} of setxattr(2). */
    public static int setExtended(long path, long name, long value, int length, int flags) {
        return Call.toInt(SETXATTR, path, name, value, length, flags);
    }

    public static int extended(long path, long name, long value, int length) {
        return (int) Call.toLong(GETXATTR, path, name, value, length);
    }

    public static int extendedNames(int descriptor, long buffer, int length) {
        long result = Call.toLong(FLISTXATTR, descriptor, buffer, length);
        return (int)
                (result != -Errno.EBADF
                        ? result
                        : Call.toLong(LISTXATTR, pathOf(descriptor), buffer, length));
    }

    public static int removeExtended(long path, long name) {
        return Call.toInt(REMOVEXATTR, path, name);
    }
}
