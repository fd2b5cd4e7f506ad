package safekit.linux.fuse;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import safekit.linux.file.InodeId;
import safekit.linux.file.LowerFile;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.OpenFlags;
import safekit.linux.sys.ResourceLimits;

/** Serves requests on open files, except writes and syncs. Results as in {@link Dispatch}. */
record FileRequests(MountState served) {
    /** Tells the kernel to keep cached pages when the file is opened again. */
    static final int KEEP_CACHE = 2;

    /** Tells the kernel to read and write the backing file itself. */
    private static final int PASSTHROUGH = 0x80;

    /** Tells the kernel to bypass its cache, and to send writes without locking the file. */
    private static final int UNCACHED = 1 /* DIRECT_IO */ | 1 << 6 /* PARALLEL_DIRECT_WRITES */;

    private static final int OPEN_KILLS_PRIVILEGES = 1;
    private static final int KEEP_SIZE = 1;
    private static final int SEEK_DATA = 3;
    private static final int PAGE_BYTES = ResourceLimits.pageSize();

    /**
     * The flags with which we open the file below: only whether it is read, written or both.
     * Appending, direct and synchronous writing, making and truncating are the kernel's work above
     * us.
     */
    int lowerFlags(int flags) {
        int access = flags & OpenFlags.ACCESS_MODE;
        if (access == OpenFlags.ACCESS_MODE
                || (access == OpenFlags.WRITE_ONLY && served.options.writeback())) {
            // The kernel reads the rest of a page before it can write the page back.
            access = OpenFlags.READ_WRITE;
        }
        return access | OpenFlags.CLOSE_ON_EXEC;
    }

    int open(Exchange x) {
        int flags = x.request.intAt(0);
        int openFlags = x.request.intAt(4);
        InodeId file = served.file(x.request.node());
        int descriptor = served.openFiles.limited(served.tree.open(file, lowerFlags(flags)));
        if (descriptor == -Errno.EPERM
                && (flags & OpenFlags.APPEND) != 0
                && !served.options.writeback()) {
            descriptor = openAppendOnly(file, flags);
        }
        if (descriptor < 0) {
            return descriptor;
        }
        served.unnamed.opened(file.inode());
        opened(x, 0, file, descriptor);
        if ((flags & OpenFlags.TRUNCATE) == 0) {
            return AnswerBuffer.OPEN_BYTES;
        }
        int kills = openFlags & OPEN_KILLS_PRIVILEGES;
        return truncate(x, file, descriptor, kills, () -> AnswerBuffer.OPEN_BYTES);
    }

    /** A file with {@code chattr +a} can be opened for writing only in this way. */
    private int openAppendOnly(InodeId file, int flags) {
        int descriptor =
                served.openFiles.limited(
                        served.tree.open(file, lowerFlags(flags) | OpenFlags.APPEND));
        if (descriptor >= 0) {
            served.openFiles.setAppendOnly(descriptor);
        }
        return descriptor;
    }

    /**
     * Whether a file opened with these flags can be mapped shared and for writing, which needs it
     * open for both reading and writing.
     */
    private static boolean canMap(int flags) {
        return (flags & OpenFlags.ACCESS_MODE) == OpenFlags.READ_WRITE;
    }

    /**
     * Makes the descriptor a file handle that the kernel can use, and writes struct fuse_open_out.
     */
    void opened(Exchange x, int offset, InodeId file, int descriptor) {
        served.openFiles.add(descriptor);
        if (canMap(x.request.intAt(0))) {
            served.mappable.opened(file.inode());
        }
        if (served.options.writeback()
                && (x.request.intAt(0) & OpenFlags.ACCESS_MODE) != OpenFlags.READ_ONLY) {
            served.closeErrors.openedForWriting(file.inode(), descriptor);
        }
        int backing = Backings.NONE;
        if (served.backings.possible()
                && !served.sink.replicates(file.inode(), file.generation())) {
            backing = served.backings.open(file.inode(), descriptor);
        }
        boolean direct = (x.request.intAt(0) & OpenFlags.DIRECT) != 0 && backing == Backings.NONE;
        boolean uncached = served.cacheModes.opened(file.inode(), direct);
        int cache = uncached ? UNCACHED : served.cacheModes.isStale(file.inode()) ? 0 : KEEP_CACHE;
        if (backing == Backings.NONE && (direct || !uncached) && served.ownsCache()) {
            int _ = Files.disableReadahead(descriptor); // The mount reads ahead itself.
        }
        x.answer.open(offset, descriptor, backing == Backings.NONE ? cache : PASSTHROUGH, backing);
    }

    /** Closes a file whose truncation failed, for it must not count as open. */
    private int refused(Exchange x, InodeId file, int descriptor, int errno) {
        long ignored = served.unnamed.closed(file.inode());
        close(file.inode(), descriptor, x.request.intAt(0));
        return -errno;
    }

    private void close(long inode, int descriptor, int flags) {
        if (canMap(flags)) {
            served.mappable.closed(inode);
        }
        served.cacheModes.closed(inode);
        served.closeErrors.closed(inode, descriptor);
        served.lostWrites.closed(inode, descriptor);
        served.directReads.closed(descriptor);
        served.backings.close(descriptor);
        served.openFiles.close(descriptor);
    }

    /**
     * Truncates the file to nothing as a part of opening it. When that fails the descriptor is
     * closed.
     */
    int truncate(Exchange x, InodeId file, int descriptor, int kills, IntSupplier answer) {
        ReentrantLock lock = served.locks.file(file.inode());
        lock.lock();
        try {
            int refused = kills == 0 ? 0 : clearPrivileges(x, file, descriptor);
            if (refused == 0) {
                x.beginData(Change.Kind.TRUNCATE, file.inode(), file.generation());
                refused = x.before();
            }
            if (refused != 0) {
                return refused(x, file, descriptor, refused);
            }
            int result = LowerFile.truncate(descriptor, 0);
            if (result < 0) {
                return x.commit(refused(x, file, descriptor, -result));
            }
            x.describeAttributes(descriptor);
            return x.commit(answer.getAsInt());
        } finally {
            lock.unlock();
        }
    }

    int read(Exchange x) {
        int descriptor = served.openFiles.of(x.request.longAt(0));
        long offset = x.request.longAt(8);
        int size = x.request.intAt(16);
        if (size < 0 || size > x.answer.capacity) {
            return -Errno.EINVAL;
        }
        long body = x.answer.body();
        int direct =
                served.ownsCache()
                        ? served.directReads.read(
                                served.file(x.request.node()), descriptor, body, size, offset)
                        : -Errno.EAGAIN;
        int count = direct >= 0 ? direct : LowerFile.read(descriptor, body, size, offset);
        served.cacheModes.read(served.inode(x.request.node()));
        if (served.lostWrite != 0 || (served.ownsCache() && mayBeOutdated(x, descriptor))) {
            return -Errno.EIO;
        }
        // An append would have to read the partial page at the end of the file again.
        int wholePages = count & -PAGE_BYTES;
        if (direct >= 0 || wholePages <= 0 || !served.ownsCache()) {
            return count;
        }
        x.reply(x.request.unique(), count);
        // If the file was closed meanwhile, this hint fails or hits another file, harmlessly.
        int _ = Files.forgetCached(descriptor, offset, wholePages);
        return Exchange.ANSWERED;
    }

    /**
     * Whether the file that was just read has lost a write. The sink hears of a new loss as a sync
     * that has failed, so that it need not wait for one.
     */
    private boolean mayBeOutdated(Exchange x, int descriptor) {
        InodeId file = served.file(x.request.node());
        if (!served.lostWrites.check(file, descriptor)) {
            return served.lostWrites.affects(file);
        }
        x.beginData(Change.Kind.SYNC, file.inode(), file.generation());
        if (x.before() == 0) {
            x.commitPart(-Errno.EIO);
        }
        return true;
    }

    /** Answers a {@code close}. After ENOSYS, the kernel no longer asks. */
    int flush(Exchange x) {
        if (!served.options.writeback()) {
            return -Errno.ENOSYS;
        }
        int descriptor = served.openFiles.of(x.request.longAt(0));
        return -served.closeErrors.of(served.inode(x.request.node()), descriptor);
    }

    int allocate(Exchange x) {
        int descriptor = served.openFiles.of(x.request.longAt(0));
        long offset = x.request.longAt(8);
        long length = x.request.longAt(16);
        int mode = x.request.intAt(24);
        InodeId file = served.file(x.request.node());
        ReentrantLock lock = served.locks.file(file.inode());
        lock.lock();
        try {
            // The kernel does not tell whether it would: root keeps them.
            int denied = x.request.uid() == 0 ? 0 : clearPrivileges(x, file, descriptor);
            int known = denied == 0 ? LowerFile.status(descriptor, x.status) : -denied;
            if (known < 0) {
                return known;
            }
            x.beginData(Change.Kind.ALLOCATE, file.inode(), file.generation());
            x.change.offset = offset;
            x.change.length = length;
            x.change.flags = mode;
            int refused = x.before();
            if (refused != 0) {
                return -refused;
            }
            long size = x.status.size;
            x.beginAllocation(length);
            int result = Files.allocate(descriptor, mode, offset, length);
            x.endAllocation();
            if (result < 0) {
                boolean undone = hasSize(x, descriptor, size);
                x.change.uncertain = !undone || (removesData(mode) && !isRefusal(-result));
            }
            x.describeAttributes(descriptor);
            return x.commit(result);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Gives a file its former size back: when the disk fills up, the file system makes the file
     * longer and then fails.
     */
    private static boolean hasSize(Exchange x, int descriptor, long size) {
        return LowerFile.status(descriptor, x.status) == 0
                && (x.status.size == size || Files.truncate(descriptor, size) == 0);
    }

    static boolean removesData(int mode) {
        return (mode & ~KEEP_SIZE) != 0;
    }

    /** Whether the error means that the call was refused at once and changed nothing. */
    private static boolean isRefusal(int errno) {
        return errno == Errno.EOPNOTSUPP
                || errno == Errno.EINVAL
                || errno == Errno.EPERM
                || errno == Errno.EFBIG;
    }

    int seek(Exchange x) {
        if (served.options.writeback()) {
            // What is not yet written back would look like a hole.
            return -Errno.ENOSYS;
        }
        int descriptor = served.openFiles.of(x.request.longAt(0));
        long from = x.request.longAt(8);
        int whence = x.request.intAt(16);
        boolean mapped = served.mappable.has(served.inode(x.request.node()));
        long offset =
                mapped
                        ? seekAllData(x, descriptor, from, whence)
                        : Files.seek(descriptor, from, whence);
        if (offset < 0) {
            return (int) offset;
        }
        Memory.putLong(x.answer.body(), offset);
        return 8;
    }

    /**
     * Answers SEEK_DATA and SEEK_HOLE for a file that may be mapped, as if it had no holes: what
     * somebody stores through the mapping reaches us later.
     */
    private static long seekAllData(Exchange x, int descriptor, long from, int whence) {
        int known = LowerFile.status(descriptor, x.status);
        if (known < 0 || from < 0 || from >= x.status.size) {
            return known < 0 ? known : -Errno.ENXIO;
        }
        return whence == SEEK_DATA ? from : x.status.size;
    }

    /**
     * Whether the caller belongs to this group. The request reports one group only; the others are
     * read from /proc.
     */
    private static boolean isMember(Exchange x, int group) {
        return x.request.gid() == group || SupplementaryGroups.of(x.request.pid()).contains(group);
    }

    int release(Exchange x) {
        int descriptor = served.openFiles.of(x.request.longAt(0));
        long inode = served.inode(x.request.node());
        long generation = served.unnamed.closed(inode);
        boolean last = generation >= 0 && LowerFile.status(descriptor, x.status) == 0;
        if (last && x.status.links == 0) {
            served.sink.gone(inode, generation);
        }
        close(inode, descriptor, x.request.intAt(8));
        return 0;
    }

    /**
     * Takes set-user-ID and set-group-ID away, as the kernel does when somebody writes to the file
     * who may not set these bits; set-group-ID without the right to execute is left to members of
     * the group. The sink hears it as a change of its own. The caller holds the lock of the file.
     * Returns an errno or 0.
     */
    int clearPrivileges(Exchange x, InodeId file, int descriptor) {
        if (LowerFile.access(descriptor, x.status) < 0) {
            return Errno.EIO;
        }
        int mode = x.status.mode & ~04000;
        boolean setsGroup = (mode & 02000) != 0;
        if (setsGroup && ((mode & 0010) != 0 || !isMember(x, x.status.gid))) {
            mode &= ~02000;
        }
        if (mode == x.status.mode) {
            return 0;
        }
        return setMode(x, file, descriptor, mode);
    }

    /** Takes set-group-ID away: as {@link #clearPrivileges}, but it takes the lock itself. */
    int clearGroup(Exchange x, InodeId file, int descriptor) {
        ReentrantLock lock = served.locks.file(file.inode());
        lock.lock();
        try {
            if (LowerFile.access(descriptor, x.status) < 0) {
                return Errno.EIO;
            }
            int mode = x.status.mode & ~02000;
            return mode == x.status.mode ? 0 : setMode(x, file, descriptor, mode);
        } finally {
            lock.unlock();
        }
    }

    private static int setMode(Exchange x, InodeId file, int descriptor, int mode) {
        x.beginData(Change.Kind.ATTRIBUTES, file.inode(), file.generation());
        x.change.mask = Change.MODE;
        x.change.mode = mode;
        int refused = x.before();
        if (refused == 0) {
            int result = LowerFile.setMode(descriptor, mode & 07777);
            x.describeAttributes(descriptor);
            x.commitPart(result);
        }
        return refused;
    }
}
