package safekit.linux.fuse;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import safekit.linux.file.InodeId;
import safekit.linux.file.LowerFile;
import safekit.linux.file.Zeros;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.OpenFlags;

/** Serves writes and syncs. Results as in {@link Dispatch}. */
final class WriteRequests {
    private static final int WRITE_HEADER = 40;
    private static final int WRITE_ANSWER = 8;
    private static final int WRITE_OF_CACHE = 1;
    private static final int WRITE_KILLS_PRIVILEGES = 4;
    private static final int DATA_ONLY = 1;
    private static final int SEEK_SET = 0;

    private static final long WRITEBACK_BYTES = 4 << 20;

    private final AtomicLong directBytes = new AtomicLong();
    private final MountState served;
    private final FileRequests files;

    /** The sink may fail a write that has succeeded below. */
    private record WritebackReply(Reply reply, WriteRequests writes, long inode) implements Reply {
        @Override
        public void send() {
            reply.send();
        }

        @Override
        public void fail(int errno) {
            writes.writebackFailed(inode, errno);
            reply.fail(errno);
        }
    }

    /**
     * @param descriptor its own, because the application may close the file meanwhile, and must
     *     still get each error from its own
     */
    private record EarlySync(int descriptor, CompletableFuture<Integer> errno) implements Reply {
        @Override
        public void send() {
            errno.complete(0);
        }

        @Override
        public void fail(int failure) {
            errno.complete(failure);
        }
    }

    WriteRequests(MountState served, FileRequests files) {
        this.served = served;
        this.files = files;
    }

    /**
     * A program that writes with O_DIRECT, such as the loop device of an image, will sync soon. So
     * the disk starts early. If the file is closed meanwhile, the hint fails or hits another file,
     * harmlessly.
     */
    int write(Exchange x) {
        int descriptor = served.openFiles.toWrite(x.request.longAt(0), x.request.intAt(32));
        int size = x.request.intAt(16);
        boolean direct = (x.request.intAt(32) & OpenFlags.DIRECT) != 0;
        InodeId file = served.file(x.request.node());
        int result = write(x, file, descriptor, size);
        if (result == Exchange.ANSWERED && served.ownsCache()) {
            served.writtenPages.written(file, x.request.longAt(8), size);
        }
        if (direct && directBytes.addAndGet(size) % WRITEBACK_BYTES < size) {
            int _ = Files.startWriteback(descriptor, 0, 0);
        }
        return result;
    }

    private int write(Exchange x, InodeId file, int descriptor, int size) {
        int flags = x.request.intAt(20);
        int syncFlags = x.request.intAt(32) & OpenFlags.SYNC;
        long data = x.request.at(WRITE_HEADER, size);
        long inode = file.inode();
        JoinedReply joined;
        EarlySync early;
        ReentrantLock lock = served.locks.file(inode);
        lock.lock();
        try {
            int refused =
                    (flags & WRITE_KILLS_PRIVILEGES) == 0
                            ? 0
                            : files.clearPrivileges(x, file, descriptor);
            if (refused == 0) {
                x.beginData(Change.Kind.WRITE, inode, file.generation());
                x.change.offset = x.request.longAt(8);
                x.change.length = size;
                x.change.data = x.writtenBytes(data, size);
                refused = x.before();
            }
            if (refused != 0) {
                if (isWriteback(flags)) {
                    writebackFailed(inode, refused);
                }
                return -refused;
            }
            long count = writeBelow(x, descriptor, data);
            served.appends.written(x.request.node(), x.change.offset + count);
            // After a short write the application learns how much, and the sink that it failed.
            int errno = count < 0 ? (int) -count : count < size ? Errno.ENOSPC : 0;
            Reply reply = x.prepare(count < 0 ? (int) count : WRITE_ANSWER);
            if (isWriteback(flags)) {
                if (errno != 0) {
                    writebackFailed(inode, errno);
                }
                reply = new WritebackReply(reply, this, inode);
            }
            // The kernel follows an O_DSYNC write with an fsync, unless the file is uncached.
            boolean syncs =
                    !isWriteback(flags)
                            && count >= 0
                            && syncFlags != 0
                            && served.cacheModes.uncached(inode);
            early = syncs || errno != 0 ? null : predictSync(file);
            if (!syncs && early == null) {
                return x.commit(errno, reply);
            }
            joined = new JoinedReply(reply);
            x.commit(errno, joined);
        } finally {
            lock.unlock();
        }
        return early != null
                ? syncEarly(x, file, early, joined)
                : syncWritten(x, descriptor, syncFlags == OpenFlags.DATA_SYNC, joined);
    }

    /** Null unless a sync should begin now. The caller holds the file's lock. */
    private @Nullable EarlySync predictSync(InodeId file) {
        if (!served.syncs.written(file)
                || !served.ownsCache()
                || !served.sink.replicates(file.inode(), file.generation())) {
            return null;
        }
        int descriptor = served.tree.open(file, OpenFlags.READ_ONLY | OpenFlags.CLOSE_ON_EXEC);
        return descriptor < 0 ? null : new EarlySync(descriptor, served.syncs.begin(file));
    }

    /**
     * The write is answered once the sink has begun, because the application takes the CPU then.
     */
    private int syncEarly(Exchange x, InodeId file, EarlySync early, Reply ofWrite) {
        int refused = beginSync(x, file.inode(), file.generation(), Change.DATA_ONLY);
        ofWrite.send();
        int errno = refused == 0 ? -Files.syncData(early.descriptor) : 0;
        if (errno != 0) {
            served.lostWrites.failed(file);
        }
        if (refused != 0 || errno != 0) {
            early.fail(Math.max(refused, errno));
        }
        if (refused == 0) {
            x.commit(errno, early);
        }
        Files.close(early.descriptor);
        return Exchange.ANSWERED;
    }

    /** The sink still gets the call, because other files may have changed since the early sync. */
    private int awaitEarlySync(
            Exchange x, InodeId file, int descriptor, CompletableFuture<Integer> early) {
        int refused = beginSync(x, file.inode(), file.generation(), Change.COVERED);
        if (refused != 0) {
            return -refused;
        }
        boolean _ = served.lostWrites.check(file, descriptor);
        int result = served.lostWrites.synced(file, descriptor, 0);
        var reply = new JoinedReply(x.prepare(result));
        x.commit(-result, reply);
        var _ = early.thenAccept(reply::fail);
        return Exchange.ANSWERED;
    }

    /** Whether the kernel writes back what a program has long been told is written. */
    private boolean isWriteback(int flags) {
        return served.options.writeback() && (flags & WRITE_OF_CACHE) != 0;
    }

    private void writebackFailed(long inode, int errno) {
        served.closeErrors.writeFailed(inode, errno);
        // Any user can write beyond the largest file size, and no data can be read from there.
        if (errno != Errno.EFBIG) {
            served.lostWrite = errno;
        }
    }

    /** Writes, and puts the count into the answer. Returns the count or a negated errno. */
    private long writeBelow(Exchange x, int descriptor, long data) {
        long size = x.change.length;
        x.beginAllocation(size);
        boolean reserved =
                isWriteback(x.request.intAt(20))
                        && Zeros.reserve(descriptor, x.change.data, x.change.offset, x.status);
        long count = reserved ? size : LowerFile.write(descriptor, data, size, x.change.offset);
        x.endAllocation();
        x.change.written = Math.max(count, 0);
        // Nobody asks for the times here: since Linux 6.13 a time that was looked at makes the next
        // write change the inode, and each fsync then waits for a commit of the journal.
        Memory.putInt(x.answer.body(), (int) count);
        Memory.putInt(x.answer.body() + 4, 0);
        // The kernel looks only at the error when it writes its pages back.
        boolean cached = (x.request.intAt(20) & WRITE_OF_CACHE) != 0;
        if (!cached || count < 0 || count == size) {
            return count;
        }
        boolean tooLarge = Files.seek(descriptor, x.change.offset + size, SEEK_SET) < 0;
        return tooLarge ? -Errno.EFBIG : -Errno.ENOSPC;
    }

    private int syncWritten(Exchange x, int descriptor, boolean dataOnly, JoinedReply reply) {
        int refused = beginSync(x, x.change.inode, x.change.generation, flags(dataOnly));
        if (refused != 0) {
            reply.fail(refused);
            return Exchange.ANSWERED;
        }
        int errno = -syncBelow(x, descriptor, dataOnly);
        reply.note(errno);
        return x.commit(errno, reply);
    }

    /** Syncs the file without its lock: what was answered before is in the file already. */
    int sync(Exchange x) {
        int descriptor = served.openFiles.of(x.request.longAt(0));
        boolean dataOnly =
                (x.request.intAt(8) & DATA_ONLY) != 0
                        || (x.request.opcode() == FuseOpcode.FSYNC && served.options.image());
        InodeId file = served.file(x.request.node());
        served.closeErrors.synced(file.inode(), descriptor);
        CompletableFuture<Integer> early = served.syncs.syncing(file, dataOnly);
        if (early != null) {
            return awaitEarlySync(x, file, descriptor, early);
        }
        int refused = beginSync(x, file.inode(), file.generation(), flags(dataOnly));
        return refused == 0 ? x.commit(syncBelow(x, descriptor, dataOnly)) : -refused;
    }

    int syncTree(Exchange x) {
        int descriptor = served.syncDescriptor();
        if (descriptor < 0) {
            return descriptor;
        }
        InodeId root = served.tree.root();
        int refused = beginSync(x, root.inode(), root.generation(), 0);
        return refused == 0 ? x.commit(Files.syncFileSystem(descriptor)) : -refused;
    }

    private static int flags(boolean dataOnly) {
        return dataOnly ? Change.DATA_ONLY : 0;
    }

    private int beginSync(Exchange x, long inode, long generation, int flags) {
        if (served.lostWrite != 0) {
            return served.lostWrite;
        }
        x.beginData(Change.Kind.SYNC, inode, generation);
        x.change.flags = flags;
        return x.before();
    }

    private int syncBelow(Exchange x, int descriptor, boolean dataOnly) {
        int result = dataOnly ? Files.syncData(descriptor) : Files.sync(descriptor);
        var file = new InodeId(x.change.inode, x.change.generation);
        return served.lostWrites.synced(file, descriptor, result);
    }
}
