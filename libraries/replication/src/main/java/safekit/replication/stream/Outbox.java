package safekit.replication.stream;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.wire.AckCodec;
import safekit.core.protocol.wire.FrameType;
import safekit.core.protocol.wire.FrameWriter;
import safekit.core.protocol.wire.WriteCodec;
import safekit.core.replication.FileId;

/**
 * The queue of frames that wait to be sent. Operations that follow each other share a frame, and
 * frames share a buffer. A write or an acknowledgement allocates nothing. Putting something here
 * never waits; whoever puts much asks {@link #full} first. Thread-safe, but only one thread at a
 * time may take frames.
 */
public final class Outbox {
    private static final int CAPACITY = 16 << 20;
    private static final int BUSY = CAPACITY / 4;

    /** Each payload is followed by this many bytes that protect the frame. */
    private static final int TRAILER = 16;

    private static final int ACK_BYTES = 18;
    private static final long[] NO_SEQUENCES = {};
    private static final int[] NO_ERRORS = {};

    private final FrameWriter writer;
    private final int packet;
    private final BufferPool buffers = new BufferPool(CAPACITY);
    private final ArrayDeque<ByteBuffer> filled = new ArrayDeque<>();
    private @Nullable ByteBuffer filling;

    /**
     * Whether the last frame can take more operations. {@link #openSession} and {@link #openNext}
     * say which.
     */
    private boolean open;

    private long openSession;
    private long openNext;

    /** Bytes of all frames here, closed or not. */
    private volatile long queued;

    private boolean wasFull;
    private boolean wasBusy;
    private boolean closed;

    /**
     * @param packet the payload size at which a frame takes no further operation
     */
    Outbox(FrameWriter writer, int packet) {
        this.writer = writer;
        this.packet = packet;
    }

    /** Queues a payload; operations must be numbered without a gap. */
    public synchronized void put(FrameType type, long session, long sequence, ByteBuffer payload) {
        if (!closed) {
            int bytes = payload.remaining();
            reserve(type, session, sequence, bytes).put(payload);
            addQueued(bytes);
        }
    }

    /** Queues a write; its data are copied. */
    public synchronized void write(
            long session,
            long sequence,
            FileId file,
            long offset,
            long seconds,
            int nanos,
            MemorySegment data,
            int length) {
        if (closed) {
            return;
        }
        int bytes = WriteCodec.HEADER + length;
        ByteBuffer out = reserve(FrameType.OPERATIONS, session, sequence, bytes);
        WriteCodec.header(
                out, file.number(), file.generation(), offset, seconds, nanos, false, length);
        int at = out.arrayOffset() + out.position();
        MemorySegment.copy(data, ValueLayout.JAVA_BYTE, 0, out.array(), at, length);
        out.position(out.position() + length);
        addQueued(bytes);
    }

    /** Queues an acknowledgement. */
    public synchronized void acknowledge(long session, long received, long applied) {
        if (!closed) {
            ByteBuffer out = reserve(FrameType.ACK, session, 0, ACK_BYTES);
            AckCodec.write(out, received, applied, NO_SEQUENCES, NO_ERRORS);
            addQueued(ACK_BYTES);
        }
    }

    private ByteBuffer reserve(FrameType type, long session, long sequence, int bytes) {
        ByteBuffer out = filling;
        boolean operation = type == FrameType.OPERATIONS;
        boolean joins = open && operation && session == openSession && sequence == openNext;
        if (out != null && joins && fits(out, bytes)) {
            openNext++;
            return out;
        }
        closeFrame();
        int needed = FrameWriter.HEADER + bytes + TRAILER;
        if (out != null && out.remaining() < needed) {
            filled.add(out);
            out = null;
        }
        if (out == null) {
            out = buffers.acquire(needed);
            filling = out;
        }
        writer.begin(out, type, session, sequence);
        addQueued(FrameWriter.HEADER);
        open = true;
        openSession = session;
        openNext = operation ? sequence + 1 : 0;
        return out;
    }

    private boolean fits(ByteBuffer out, int bytes) {
        return out.remaining() >= bytes + TRAILER && writer.payload(out) + bytes <= packet;
    }

    private void closeFrame() {
        ByteBuffer out = filling;
        if (open && out != null) {
            int end = out.position();
            writer.close(out);
            addQueued(out.position() - end);
        }
        open = false;
    }

    private synchronized void addQueued(int bytes) {
        queued += bytes;
        wasFull |= queued > CAPACITY;
        wasBusy |= queued > BUSY;
    }

    /**
     * Takes the oldest frames, between position and limit; null when there are none. They are not
     * sealed yet.
     */
    synchronized @Nullable ByteBuffer take() {
        ByteBuffer last = filling;
        if (filled.isEmpty() && last != null) {
            closeFrame();
            filled.add(last);
            filling = null;
        }
        ByteBuffer oldest = filled.poll();
        if (oldest != null) {
            oldest.flip();
            queued -= oldest.remaining();
        }
        return oldest;
    }

    /**
     * Called when a buffer of {@link #take} is sent. Returns whether those who wait for room must
     * be told.
     */
    synchronized boolean sent(ByteBuffer buffer) {
        buffers.release(buffer);
        boolean room = wasFull && queued <= CAPACITY / 2;
        boolean idle = wasBusy && queued <= BUSY / 2;
        wasFull &= !room;
        wasBusy &= !idle;
        return room || idle;
    }

    /** How many bytes wait. */
    public long queued() {
        return queued;
    }

    /** Whether the queue is full, so that callers who can wait should add nothing. */
    boolean full() {
        return queued > CAPACITY;
    }

    /** Whether the queue is so long that only the application's changes should be added. */
    boolean busy() {
        return queued > BUSY;
    }

    /** Forgets everything that waits. From now on nothing is accepted. */
    synchronized void close() {
        closed = true;
        filled.clear();
        filling = null;
        open = false;
        queued = 0;
    }
}
