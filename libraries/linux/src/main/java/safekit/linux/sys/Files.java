package safekit.linux.sys;

import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;

/**
 * System calls for open files. They return the result, or the negated errno. Addresses are native
 * memory of the caller. Allocates nothing. Thread-safe.
 */
public final class Files {
    /** Stands for the working directory, where a descriptor is needed; for absolute paths. */
    public static final int NO_DIRECTORY = -100;

    private static final MethodHandle OPENAT = Native.function("openat", 4);
    private static final MethodHandle CLOSE = Native.function("close", 1);
    private static final MethodHandle READ = Native.function("read", 3);
    private static final MethodHandle WRITE = Native.function("write", 3);
    private static final MethodHandle PREAD = Native.function("pread", 4);
    private static final MethodHandle PWRITE = Native.function("pwrite", 4);
    private static final MethodHandle FSYNC = Native.function("fsync", 1);
    private static final MethodHandle FDATASYNC = Native.function("fdatasync", 1);
    private static final MethodHandle SYNC_FILE_RANGE = Native.function("sync_file_range", 4);
    private static final MethodHandle SYNCFS = Native.function("syncfs", 1);
    private static final MethodHandle FTRUNCATE = Native.function("ftruncate", 2);
    private static final MethodHandle TRUNCATE = Native.function("truncate", 2);
    private static final MethodHandle FALLOCATE = Native.function("fallocate", 4);
    private static final MethodHandle ADVISE = Native.function("posix_fadvise", 4);
    private static final MethodHandle LSEEK = Native.function("lseek", 3);
    private static final MethodHandle IOCTL = Native.function("ioctl", 3);

    private static final MethodHandle SYSCALL = Native.function("syscall", 5);
    private static final int CACHESTAT = 451;
    private static final int SYNC_FILE_RANGE_WAIT_BEFORE = 1;
    private static final int SYNC_FILE_RANGE_WRITE = 2;
    private static final long BEYOND_ALL_DATA = 1L << 62;
    private static final int RANDOM_ACCESS = 1;
    private static final int WILL_NEED = 3;
    private static final int DO_NOT_NEED = 4;

    private Files() {}

    /** Opens a file and returns its descriptor. */
    public static int open(int directory, long path, int flags, int mode) {
        return Call.toInt(OPENAT, directory, path, flags, mode);
    }

    /** Opens an existing file by name. Unlike the other calls, this one allocates. */
    public static int open(String path, int flags) {
        long name = Scratch.mine().path(path.getBytes(StandardCharsets.UTF_8));
        return open(NO_DIRECTORY, name, flags | OpenFlags.CLOSE_ON_EXEC, 0);
    }

    public static int close(int descriptor) {
        return Call.toInt(CLOSE, descriptor);
    }

    public static long read(int descriptor, long buffer, long length) {
        return Call.toLong(READ, descriptor, buffer, length);
    }

    public static long write(int descriptor, long buffer, long length) {
        return Call.toLong(WRITE, descriptor, buffer, length);
    }

    public static long read(int descriptor, long buffer, long length, long offset) {
        return Call.toLong(PREAD, descriptor, buffer, length, offset);
    }

    /** Writes at this offset; may write less than asked. */
    public static long write(int descriptor, long buffer, long length, long offset) {
        return Call.toLong(PWRITE, descriptor, buffer, length, offset);
    }

    /** Makes data and all attributes of the file durable. */
    public static int sync(int descriptor) {
        return Call.toInt(FSYNC, descriptor);
    }

    /** Makes the data durable, and the attributes that are needed to read them. */
    public static int syncData(int descriptor) {
        return Call.toInt(FDATASYNC, descriptor);
    }

    /**
     * Starts writing a range to the disk; length 0 means to the end. It does not wait, and makes
     * nothing durable.
     */
    public static int startWriteback(int descriptor, long offset, long length) {
        return Call.toInt(SYNC_FILE_RANGE, descriptor, offset, length, SYNC_FILE_RANGE_WRITE);
    }

    /**
     * Returns the writeback error that a sync of this descriptor would report, without writing or
     * waiting. The kernel does not report it again to this descriptor, or to any opened later.
     */
    public static int takeWritebackError(int descriptor) {
        return Call.toInt(
                SYNC_FILE_RANGE, descriptor, BEYOND_ALL_DATA, 1, SYNC_FILE_RANGE_WAIT_BEFORE);
    }

    /** Makes the whole file system durable that holds this file. */
    public static int syncFileSystem(int descriptor) {
        return Call.toInt(SYNCFS, descriptor);
    }

    public static int truncate(int descriptor, long size) {
        return Call.toInt(FTRUNCATE, descriptor, size);
    }

    public static int truncatePath(long path, long size) {
        return Call.toInt(TRUNCATE, path, size);
    }

    /** Calls fallocate(2) with its own {@code mode}. */
    public static int allocate(int descriptor, int mode, long offset, long length) {
        return Call.toInt(FALLOCATE, descriptor, mode, offset, length);
    }

    /**
     * Drops the cached pages of this file, except those not written yet: the next reading comes
     * from the disk.
     */
    public static int forgetCached(int descriptor) {
        return forgetCached(descriptor, 0, 0);
    }

    /** The same for the pages that lie entirely in a range; length 0 means to the end. */
    public static int forgetCached(int descriptor, long offset, long length) {
        return Call.toInt(ADVISE, descriptor, offset, length, DO_NOT_NEED);
    }

    /** How many pages of a range are in the cache. Needs Linux 6.5. */
    public static long cachedPages(int descriptor, long offset, long length) {
        long range = Scratch.mine().structure();
        long counts = range + 16;
        Memory.putLong(range, offset);
        Memory.putLong(range + 8, length);
        int result = Call.toInt(SYSCALL, CACHESTAT, descriptor, range, counts, 0);
        return result < 0 ? result : Memory.longAt(counts);
    }

    /** Starts reading the file's first page into the cache. */
    public static int cacheFirstPage(int descriptor) {
        return Call.toInt(ADVISE, descriptor, 0, 1, WILL_NEED);
    }

    public static int disableReadahead(int descriptor) {
        return Call.toInt(ADVISE, descriptor, 0, 0, RANDOM_ACCESS);
    }

    /** Calls lseek(2) with its own {@code whence}. */
    public static long seek(int descriptor, long offset, int whence) {
        return Call.toLong(LSEEK, descriptor, offset, whence);
    }

    public static int control(int descriptor, long request, long argument) {
        return Call.toInt(IOCTL, descriptor, request, argument);
    }
}
