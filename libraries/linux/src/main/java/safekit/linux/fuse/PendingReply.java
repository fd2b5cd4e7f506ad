package safekit.linux.fuse;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import safekit.linux.sys.Memory;

/**
 * An answer that the sink sends whenever it wants, on any thread. It holds a copy of the answer, so
 * the worker can continue with the next request. It comes from a {@link ReplyPool} and returns
 * there when it is sent.
 */
final class PendingReply implements Reply {
    /** The largest answer to a change: that of CREATE. */
    static final int BYTES =
            AnswerBuffer.HEADER_BYTES + AnswerBuffer.ENTRY_BYTES + AnswerBuffer.OPEN_BYTES;

    private final ReplyPool pool;
    private final MemorySegment memory = Arena.ofAuto().allocate(BYTES, 8);
    private final long address = memory.address();
    private final Channel none = (from, length) -> {};
    private Channel channel = none;
    private long unique;
    private int length;
    private boolean pending;

    PendingReply(ReplyPool pool) {
        this.pool = pool;
    }

    /**
     * Builds the answer from a header and a copy of the body at this address, and sends nothing
     * yet.
     */
    synchronized void prepare(Channel to, long newUnique, int errno, long body, int bodyBytes) {
        channel = to;
        unique = newUnique;
        Memory.copy(body, address + AnswerBuffer.HEADER_BYTES, bodyBytes);
        length = AnswerBuffer.header(address, unique, errno, bodyBytes);
        pending = true;
    }

    @Override
    public void send() {
        finish(0);
    }

    @Override
    public void fail(int errno) {
        finish(errno);
    }

    private void finish(int errno) {
        synchronized (this) {
            if (!pending) {
                throw new IllegalStateException("this request was answered already");
            }
            pending = false;
            if (errno != 0) {
                length = AnswerBuffer.header(address, unique, errno, 0);
            }
            channel.write(address, length);
            channel = none;
        }
        pool.giveBack(this);
    }
}
