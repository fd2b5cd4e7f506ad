package safekit.linux.sys;

import java.lang.invoke.MethodHandle;

/** Reads and raises limits of this process, and returns the size of a page. */
public final class ResourceLimits {
    private static final int OPEN_FILES = 7;
    private static final int PAGE_SIZE = 30;
    private static final MethodHandle SYSCONF = Native.function("sysconf", 1);
    private static final MethodHandle GETRLIMIT = Native.function("getrlimit", 2);
    private static final MethodHandle SETRLIMIT = Native.function("setrlimit", 2);
    private static final MethodHandle PRCTL = Native.function("prctl", 5);
    private static final int PR_SET_IO_FLUSHER = 57;

    private ResourceLimits() {}

    /**
     * Keeps the kernel from waiting for I/O when the calling thread allocates memory, because that
     * I/O could need this thread. Its new threads and processes inherit the setting. Returns 0 or
     * the negated errno.
     */
    public static int becomeIoFlusher() {
        return Call.toInt(PRCTL, PR_SET_IO_FLUSHER, 1, 0, 0, 0);
    }

    /** Bytes of a page of memory: 4096, on some arm64 kernels 65,536. */
    public static int pageSize() {
        return Call.toInt(SYSCONF, PAGE_SIZE);
    }

    /** How many files this process may have open. */
    public static long openFiles() {
        return Memory.longAt(limits());
    }

    /**
     * Reads the limits and returns the address of struct rlimit: the limit, and the hard limit up
     * to which it may be raised.
     */
    private static long limits() {
        long limit = Scratch.mine().structure();
        int result = Call.toInt(GETRLIMIT, OPEN_FILES, limit);
        if (result < 0) {
            throw new IllegalStateException("getrlimit failed: errno " + -result);
        }
        return limit;
    }

    /**
     * Lets this process have so many files open. Returns 0 or the negated errno; to go above the
     * hard limit it must be root.
     */
    public static int openFiles(long count) {
        long limit = limits();
        Memory.putLong(limit, count);
        Memory.putLong(limit + 8, Math.max(count, Memory.longAt(limit + 8)));
        return Call.toInt(SETRLIMIT, OPEN_FILES, limit);
    }
}
