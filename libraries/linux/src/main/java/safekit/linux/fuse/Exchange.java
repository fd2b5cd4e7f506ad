package safekit.linux.fuse;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.function.Consumer;
import safekit.linux.file.DirectReads;
import safekit.linux.file.DirectoryEntries;
import safekit.linux.file.FileStatus;
import safekit.linux.file.InodeId;
import safekit.linux.file.LowerFile;
import safekit.linux.sys.Credentials;
import safekit.linux.sys.LazyMemory;
import safekit.linux.sys.Memory;

/**
 * One request and its answer, with everything that serving it needs. A worker owns one and reuses
 * it; made on the thread that uses it.
 */
final class Exchange {
    /** The result of a request that needs no answer from the worker, or has had it already. */
    static final int ANSWERED = Integer.MIN_VALUE;

    static final int MAXIMUM_WRITE = 1 << 20;

    /** Room for the largest request and for the largest answer. */
    static final int BUFFER_BYTES = MAXIMUM_WRITE + 8192;

    private static final byte[] EMPTY = {};
    private static final int NOTIFY_INVAL_INODE = 2;
    private static final int INVAL_INODE_BYTES = 24;

    private final MountState served;
    private final Channel channel;
    private final MemorySegment buffers = LazyMemory.allocate(Arena.ofAuto(), 2 * BUFFER_BYTES);
    private MemorySegment written = MemorySegment.NULL;
    private boolean changing;
    private boolean actsAsCaller;

    final long requestAddress = buffers.address();
    final Request request = new Request();
    final AnswerBuffer answer;
    final Change change = new Change();
    final FileStatus status = new FileStatus();
    final DirectoryEntries entries = new DirectoryEntries();
    final Credentials credentials = new Credentials();
    private final FreeSpace space;

    Exchange(MountState served, Channel channel) {
        this.served = served;
        this.channel = channel;
        space = new FreeSpace(served.tree);
        long seconds = served.options.cacheTime().toSeconds();
        Consumer<FileStatus> correction =
                served.sink instanceof ViewRequests view ? view::correct : _ -> {};
        int padding = DirectReads.ALIGNMENT - AnswerBuffer.HEADER_BYTES; // Aligns the body.
        answer =
                new AnswerBuffer(
                        requestAddress + BUFFER_BYTES + padding,
                        BUFFER_BYTES - padding,
                        seconds,
                        correction);
    }

    /** Answers with this errno, or with a body of this length. */
    void reply(long unique, int result) {
        int errno = result < 0 ? -result : 0;
        int length = AnswerBuffer.header(answer.address, unique, errno, Math.max(result, 0));
        channel.write(answer.address, length);
    }

    /** Makes the kernel forget the attributes of the request's file. Overwrites the answer. */
    void invalidateAttributes() {
        Memory.putLong(answer.body(), request.node());
        Memory.putLong(answer.body() + 8, -1); // A negative offset keeps the cached pages.
        Memory.putLong(answer.body() + 16, 0);
        channel.write(
                answer.address,
                AnswerBuffer.header(answer.address, 0, -NOTIFY_INVAL_INODE, INVAL_INODE_BYTES));
    }

    /**
     * Asks the sink whether the change may be made: 0 or an errno, for the user who made the
     * request. After 0 the caller must end the change with a commit.
     */
    int before() {
        if (change.kind != Change.Kind.SYNC) {
            served.syncs.changing(change.inode);
        }
        int refused = served.sink.before(change);
        changing = refused == 0;
        credentials.serve(request.uid());
        return refused;
    }

    /**
     * Announces that the next system call takes this many bytes of the disk. When only the blocks
     * may be left that the file system keeps for root, this thread acts as the caller until {@link
     * #endAllocation}, so that an ordinary user cannot use them up.
     */
    void beginAllocation(long bytes) {
        actsAsCaller = request.uid() != 0 && space.isShort(bytes);
        if (actsAsCaller) {
            credentials.assume(request.uid(), request.gid(), 0);
        }
    }

    /** Ends what {@link #beginAllocation} began. */
    void endAllocation() {
        if (actsAsCaller) {
            credentials.restore(request.uid(), request.gid());
            actsAsCaller = false;
        }
    }

    /** Whether a change has begun of which the sink has not heard the end. */
    boolean changing() {
        return changing;
    }

    /** Begins a change of this file's data: allocates nothing. */
    void beginData(Change.Kind kind, long inode, long generation) {
        change.kind = kind;
        change.inode = inode;
        change.generation = generation;
        change.parentInode = 0;
        change.parentGeneration = 0;
        change.offset = 0;
        change.length = 0;
        change.data = MemorySegment.NULL;
        change.flags = 0;
        change.mask = 0;
        change.mode = 0;
        change.uid = 0;
        change.gid = 0;
        change.device = 0;
        change.uncertain = false;
        change.atimeNanos = 0;
        change.mtimeNanos = 0;
        change.name = EMPTY;
        change.newName = EMPTY;
        change.newParentInode = 0;
        change.newParentGeneration = 0;
        change.replacedInode = 0;
        change.replacedGeneration = 0;
        change.last = false;
        change.target = EMPTY;
        change.xattrName = EMPTY;
        change.xattrValue = EMPTY;
    }

    /** Begins a change of this name. */
    void beginName(Change.Kind kind, InodeId parent, byte[] name) {
        beginData(kind, 0, 0);
        change.parentInode = parent.inode();
        change.parentGeneration = parent.generation();
        change.name = name;
    }

    /** The bytes of a write as a segment; a segment of the same size is used again. */
    MemorySegment writtenBytes(long address, int length) {
        if (written.address() != address || written.byteSize() != length) {
            written = Memory.segment(address, length);
        }
        return written;
    }

    /** Copies the file's identity and attributes from {@link #status} into the change. */
    void describe() {
        change.inode = status.inode;
        change.generation = status.generation;
        describeAttributes();
    }

    /** Copies the file's attributes from {@link #status} into the change. */
    void describeAttributes() {
        change.mode = status.mode;
        change.uid = status.uid;
        change.gid = status.gid;
        change.atimeNanos = status.atime();
        change.mtimeNanos = status.mtime();
    }

    /** Reads the attributes of this descriptor into {@link #status} and the change. */
    void describeAttributes(int descriptor) {
        if (LowerFile.status(descriptor, status) == 0) {
            describeAttributes();
        }
    }

    /** Notifies the sink of the end of the change and gives it the answer to send. */
    int commit(int result) {
        int errno = result < 0 ? -result : 0;
        return commit(errno, result);
    }

    /**
     * As {@link #commit(int)} for a change that was made in part: the sink gets an errno, the
     * application another result.
     */
    int commit(int errno, int result) {
        return commit(errno, prepare(result));
    }

    /** Notifies the sink of the end of the change and gives it this reply. */
    int commit(int errno, Reply reply) {
        changing = false;
        served.sink.after(change, errno, reply);
        return ANSWERED;
    }

    /** Copies the answer with this result into a reply that can be sent later. */
    Reply prepare(int result) {
        PendingReply reply = served.replies.take();
        int failure = result < 0 ? -result : 0;
        reply.prepare(channel, request.unique(), failure, answer.body(), Math.max(result, 0));
        return reply;
    }

    /** Notifies the sink of the end of a change that is only a part of the request. */
    void commitPart(int result) {
        int _ = commit(result < 0 ? -result : 0, Reply.SILENT);
    }
}
