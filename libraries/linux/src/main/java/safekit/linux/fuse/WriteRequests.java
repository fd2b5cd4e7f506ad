package safekit.linux.fuse;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import safekit.linux.file.InodeId;
import safekit.linux.file.LowerFile;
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
        int result = write(x, descriptor, size);
        if (result == Exchange.ANSWERED && served.ownsCache()) {
            served.writtenPages.written(file, x.request.longAt(8), size);
        }
        if (direct && directBytes.addAndGet(size) % WRITEBACK_BYTES < size) {
            int _ = Files.startWriteback(descriptor, 0, 0);
        }
        return result;
    }

    private int write(Exchange x, int descriptor, int size) {
        int flags = x.request.intAt(20);
        int syncFlags = x.request.intAt(32) & OpenFlags.SYNC;
        long data = x.request.at(WRITE_HEADER, size);
        long inode = served.inode(x.request.node());
        long generation = served.generation(x.request.node());
        JoinedReply joined;
        ReentrantLock lock = served.locks.file(inode);
        lock.lock();
        try {
            int refused =
                    (flags & WRITE_KILLS_PRIVILEGES) == 0
                            ? 0
                            : files.clearPrivileges(x, new InodeId(inode, generation), descriptor);
            if (refused == 0) {
                x.beginData(Change.Kind.WRITE, inode, generation);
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
            if (isWriteback(flags)) {
                if (errno != 0) {
                    writebackFailed(inode, errno);
                }
                Reply reply = x.prepare(count < 0 ? (int) count : WRITE_ANSWER);
                return x.commit(errno, new WritebackReply(reply, this, inode));
            }
            // The kernel follows an O_DSYNC write with an fsync, unless the file is uncached.
            if (count < 0 || syncFlags == 0 || !served.cacheModes.uncached(inode)) {
                return x.commit(errno, count < 0 ? (int) count : WRITE_ANSWER);
            }
            joined = new JoinedReply(x.prepare(WRITE_ANSWER));
            x.commit(errno, joined);
        } finally {
            lock.unlock();
        }
        return syncWritten(x, descriptor, syncFlags == OpenFlags.DATA_SYNC, joined);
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
    private static long writeBelow(Exchange x, int descriptor, long data) {
        long size = x.change.length;
        x.beginAllocation(size);
        long count = LowerFile.write(descriptor, data, size, x.change.offset);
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
        int refused = beginSync(x, x.change.inode, x.change.generation, dataOnly);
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
        long node = x.request.node();
        served.closeErrors.synced(served.inode(node), descriptor);
        int refused = beginSync(x, served.inode(node), served.generation(node), dataOnly);
        return refused == 0 ? x.commit(syncBelow(x, descriptor, dataOnly)) : -refused;
    }

    int syncTree(Exchange x) {
        int descriptor = served.syncDescriptor();
        if (descriptor < 0) {
            return descriptor;
        }
        InodeId root = served.tree.root();
        int refused = beginSync(x, root.inode(), root.generation(), false);
        return refused == 0 ? x.commit(Files.syncFileSystem(descriptor)) : -refused;
    }

    private int beginSync(Exchange x, long inode, long generation, boolean dataOnly) {
        if (served.lostWrite != 0) {
            return served.lostWrite;
        }
        x.beginData(Change.Kind.SYNC, inode, generation);
        x.change.flags = dataOnly ? DATA_ONLY : 0;
        return x.before();
    }

    private int syncBelow(Exchange x, int descriptor, boolean dataOnly) {
        int result = dataOnly ? Files.syncData(descriptor) : Files.sync(descriptor);
        var file = new InodeId(x.change.inode, x.change.generation);
        return served.lostWrites.synced(file, descriptor, result);
    }
}
