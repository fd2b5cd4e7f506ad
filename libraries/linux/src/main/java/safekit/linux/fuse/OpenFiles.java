package safekit.linux.fuse;

import java.util.BitSet;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.OpenFlags;
import safekit.linux.sys.RefusedRequest;

/**
 * Knows which descriptors were given to the kernel as file handles, so that a request with any
 * other number cannot reach a file of this process. Thread-safe.
 */
final class OpenFiles {
    /**
     * This many descriptors are kept for the process itself, whose sockets and files must never
     * fail.
     */
    private static final long RESERVED = 500;

    private final long most;
    private final BitSet descriptors = new BitSet();
    private final BitSet appendOnly = new BitSet();
    private volatile int newest = Integer.MAX_VALUE;

    /**
     * Begins with no open file.
     *
     * @param limit how many files the process may have open
     */
    OpenFiles(long limit) {
        most = Math.max(limit - RESERVED, limit / 2);
    }

    /**
     * Returns this new descriptor, or closes it and returns ENFILE when too many files are open: a
     * new descriptor gets the lowest free number, so its number shows how many are in use. A
     * negated errno is returned as it is.
     */
    int limited(int descriptor) {
        if (descriptor < most) {
            return descriptor;
        }
        Files.close(descriptor);
        return -Errno.ENFILE;
    }

    /** Whether one more file may be open, judging by the number of the last descriptor. */
    boolean surelyRoom() {
        return newest < most / 2;
    }

    synchronized void add(int descriptor) {
        newest = descriptor;
        descriptors.set(descriptor);
    }

    /** The descriptor of this file handle. */
    synchronized int of(long handle) {
        if (handle < 0 || handle > Integer.MAX_VALUE || !descriptors.get((int) handle)) {
            throw new RefusedRequest(Errno.EBADF, "unknown file handle " + handle);
        }
        return (int) handle;
    }

    synchronized void setAppendOnly(int descriptor) {
        appendOnly.set(descriptor);
    }

    /** Refuses a write at an offset to a descriptor that would append it instead. */
    synchronized int toWrite(long handle, int flags) {
        int descriptor = of(handle);
        if (appendOnly.get(descriptor) && (flags & OpenFlags.APPEND) == 0) {
            throw new RefusedRequest(Errno.EPERM, "the file is append-only");
        }
        return descriptor;
    }

    void close(long handle) {
        int descriptor = of(handle);
        synchronized (this) {
            descriptors.clear(descriptor);
            appendOnly.clear(descriptor);
        }
        Files.close(descriptor);
    }

    synchronized void closeAll() {
        descriptors.stream().forEach(Files::close);
        descriptors.clear();
    }
}
