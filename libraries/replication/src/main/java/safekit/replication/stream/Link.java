package safekit.replication.stream;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.FrameReader;
import safekit.core.protocol.wire.FrameType;
import safekit.core.protocol.wire.FrameWriter;
import safekit.core.protocol.wire.Hello;
import safekit.linux.concurrent.Threads;
import safekit.linux.sys.ResourceLimits;

/**
 * One connection to the other node, after its handshake. A thread reads frames from it. Frames are
 * sent in the order in which they were put here. Small amounts are sent by the thread that calls
 * {@link #flush}, so that no other thread has to wake up; the rest is sent by a thread of the link.
 * Thread-safe.
 */
public final class Link {
    /**
     * Receives the events of a connection. All methods but {@link #writable} are called on the
     * reader thread.
     */
    public interface Listener {
        /** The session whose frames are taken; 0 when there is none. */
        long session();

        /**
         * Handles a frame, whose position in the buffer the reader gives. Blocking here applies
         * backpressure to the sender.
         */
        void frame(Link link, FrameReader frame, ByteBuffer bytes) throws Refused;

        /** Called when {@link #frame} was called for all frames that had arrived. */
        void caughtUp(Link link);

        /** Called once, when the connection is gone. */
        void down(Link link, String why);

        /** Called when the queue is short again. */
        void writable();
    }

    /** Above this many queued bytes, the link's writer thread sends them instead of the caller. */
    private static final int DIRECT_MAX = 64 << 10;

    /** {@link #flushLater} batches up to this many bytes, for at most {@link #batchNanos}. */
    private static final int BATCH_BYTES = 256 << 10;

    /** While others flush, a batch waits for them up to twice this long, which spares wake-ups. */
    private static final long PIGGYBACK_NANOS = 8_000_000;

    private static final int DIRECT_TURNS = 2;
    private static final int IO_BUFFER_BYTES = BufferPool.DEFAULT_BYTES;

    /** After this many small reads a large buffer is given up. */
    private static final int SMALL_READS = 1000;

    private final ByteChannel channel;
    private final Listener listener;
    private final Traffic traffic;
    private final FrameReader frames;
    private final FrameWriter writer;
    private final Outbox outbox;
    private final Compression compression;
    private final long peerAbilities;
    private ByteBuffer in;
    private int smallReads;
    private long batchNanos = 2_000_000;

    /** Buffers between the socket and arrays, one for each direction. */
    private final ByteBuffer readBuffer = ByteBuffer.allocateDirect(IO_BUFFER_BYTES);

    private final ByteBuffer writeBuffer = ByteBuffer.allocateDirect(IO_BUFFER_BYTES);

    /** Whether some thread writes to the socket. */
    private final AtomicBoolean writing = new AtomicBoolean();

    private final AtomicBoolean closed = new AtomicBoolean();
    private final Thread readerThread;
    private final Thread writerThread;
    private volatile boolean flushRequested;
    private volatile boolean batching;
    private volatile boolean flushedDirectly;
    private volatile boolean finishing;
    private volatile String why = "closed";
    private volatile long writingSince;

    /**
     * Wraps a connection after its handshake.
     *
     * @param name the prefix of its thread names
     * @param packet the payload size at which a frame takes no further operation
     */
    public Link(Handshake handshake, Listener listener, Traffic traffic, String name, int packet) {

        this.channel = handshake.channel();
        this.listener = listener;
        this.traffic = traffic;
        this.frames = handshake.frames();
        this.writer = handshake.writer();
        this.peerAbilities = handshake.peerAbilities();
        this.compression =
                new Compression(handshake.compresses(), (peerAbilities & Hello.ZEROS) != 0);
        this.outbox = new Outbox(writer, packet);
        this.in = allocate(BufferPool.DEFAULT_BYTES);
        this.readerThread = Threads.unstarted(name + " reads", this::read);
        this.writerThread = Threads.unstarted(name + " writes", this::write);
    }

    private static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Whether the peer has named this ability in its handshake. */
    public boolean peerSupports(long ability) {
        return (peerAbilities & ability) != 0;
    }

    /** Must be called before {@link #start}. */
    public void setBatchDelay(Duration delay) {
        batchNanos = delay.toNanos();
    }

    /** Starts both threads. */
    public void start() {
        writerThread.start();
        readerThread.start();
    }

    /** Queues a frame; operations must be numbered without a gap. */
    public void put(FrameType type, long session, long sequence, ByteBuffer payload) {
        if (!finishing) {
            outbox.put(type, session, sequence, payload);
            wake();
        }
    }

    /**
     * Queues a frame as {@link #put} does, and sends it now on this thread. The caller must not
     * hold a lock that others need.
     */
    public void send(FrameType type, long session, long sequence, ByteBuffer payload) {
        if (!finishing) {
            outbox.put(type, session, sequence, payload);
            flush();
        }
    }

    /** Where operations and acknowledgements are put; {@link #flush} must follow. */
    public Outbox outbox() {
        return outbox;
    }

    /**
     * Whether the queue is full, so that callers who can wait should wait for {@link
     * Listener#writable}.
     */
    public boolean full() {
        return outbox.full();
    }

    /**
     * Whether the queue is so long that a resync should wait and leave the rest to the application.
     */
    public boolean busy() {
        return outbox.busy();
    }

    /**
     * For how many nanoseconds the write to the socket has made no progress, at this time of
     * System.nanoTime; 0 when no write waits.
     */
    public long stuckFor(long nanoTime) {
        long since = writingSince;
        return since == 0 ? 0 : nanoTime - since;
    }

    /** Sends what is queued, then closes. */
    public void finish() {
        finishing = true;
        wake();
    }

    /** Closes at once. */
    public void close(String reason) {
        if (closed.compareAndSet(false, true)) {
            why = reason;
            outbox.close();
            wake();
            closeSocket();
        }
    }

    private void closeSocket() {
        try {
            channel.close();
        } catch (IOException failed) {
            traffic.refused();
        }
    }

    /** Writes to an image wait for this thread, so it must not wait for them to free memory. */
    private static void becomeIoFlusher() {
        int _ = ResourceLimits.becomeIoFlusher(); // Refused without CAP_SYS_RESOURCE.
    }

    // ---- reading

    private void read() {
        becomeIoFlusher();
        String reason = "closed by the peer";
        try {
            boolean more = true;
            while (more) {
                takeAll();
                makeRoom();
                readBuffer.clear().limit(Math.min(IO_BUFFER_BYTES, in.remaining()));
                more = channel.read(readBuffer) >= 0;
                traffic.in(readBuffer.flip().remaining());
                in.put(readBuffer);
            }
        } catch (Refused refused) {
            traffic.refused();
            reason = refused.getMessage();
        } catch (IOException failed) {
            reason = "" + failed.getMessage();
        }
        close("" + reason);
        listener.down(this, why);
    }

    private void takeAll() throws Refused {
        in.flip();
        while (takeOne()) {
            boolean packed = frames.type() == FrameType.COMPRESSED;
            listener.frame(this, frames, packed ? compression.decompress(frames, in) : in);
        }
        listener.caughtUp(this);
    }

    private boolean takeOne() throws Refused {
        while (true) {
            frames.bind(listener.session());
            try {
                return frames.next(in);
            } catch (Refused refused) {
                if (refused.reason() != Refusal.Reason.WRONG_SESSION) {
                    throw refused;
                }
                traffic.refused();
            }
        }
    }

    /** Prepares the input buffer to receive the rest of the incomplete frame that it holds. */
    private void makeRoom() {
        int needed = in.remaining() < 4 ? 0 : 4 + in.getInt(in.position());
        smallReads = needed <= BufferPool.DEFAULT_BYTES ? smallReads + 1 : 0;
        boolean oversized = smallReads > SMALL_READS && in.capacity() > BufferPool.DEFAULT_BYTES;
        if (needed > in.capacity() || oversized) {
            in = allocate(Math.max(needed, BufferPool.DEFAULT_BYTES)).put(in);
        } else if (in.position() > 0) {
            in.compact();
        } else {
            in.position(in.limit()).limit(in.capacity());
        }
    }

    // ---- writing

    /** Lets the thread of the link send what is queued. */
    public void wake() {
        flushRequested = true;
        LockSupport.unpark(writerThread);
    }

    /**
     * Lets the thread of the link send what is queued, together with what follows in the next
     * moments. For operations that nobody waits for: one batch wakes the threads of both nodes
     * once.
     */
    public void flushLater() {
        if (outbox.queued() >= BATCH_BYTES) {
            wake();
        } else if (!batching) {
            batching = true;
            LockSupport.unpark(writerThread);
        }
    }

    /**
     * Sends what is queued. If another thread is sending already, that does it. May wait for the
     * other node, so the caller must not hold a lock that others need.
     */
    public void flush() {
        for (int turn = 0; outbox.queued() > 0; turn++) {
            if (turn == DIRECT_TURNS || outbox.queued() > DIRECT_MAX) {
                wake();
                return;
            }
            flushedDirectly = true;
            if (!writeSome()) {
                return;
            }
        }
    }

    private void write() {
        becomeIoFlusher();
        while (!closed.get()) {
            flushRequested = false;
            boolean ours = true;
            while (ours && outbox.queued() > 0) {
                ours = writeSome();
            }
            if (finishing && outbox.queued() == 0) {
                finished();
            }
            awaitWork();
        }
    }

    private void awaitWork() {
        while (!flushRequested && !batching && !closed.get()) {
            LockSupport.park(this);
        }
        awaitRequest(batchNanos);
        while (flushedDirectly && !flushRequested) {
            awaitRequest(PIGGYBACK_NANOS);
        }
        batching = false;
    }

    private void awaitRequest(long nanos) {
        flushedDirectly = false;
        long deadline = System.nanoTime() + nanos;
        for (long left = nanos; left > 0 && !flushRequested; left = deadline - System.nanoTime()) {
            LockSupport.parkNanos(this, left);
        }
    }

    /**
     * Closes the connection, unless another thread is still sending the last frames. That one wakes
     * this thread again.
     */
    private void finished() {
        if (writing.compareAndSet(false, true)) {
            close("closed");
        }
    }

    /** Writes some frames; false when another thread is writing, which checks again afterwards. */
    private boolean writeSome() {
        if (!writing.compareAndSet(false, true)) {
            return false;
        }
        boolean writable = false;
        try {
            ByteBuffer batch = outbox.take();
            if (batch != null) {
                writer.compress(batch, compression);
                guard(batch);
                write(batch);
                writable = outbox.sent(batch);
            }
        } catch (IOException failed) {
            close("" + failed.getMessage());
        } finally {
            writingSince = 0;
            writing.set(false);
        }
        if (writable) {
            listener.writable();
        }
        if (finishing) {
            wake();
        }
        return true;
    }

    private void guard(ByteBuffer batch) {
        int at = batch.position();
        while (at < batch.limit()) {
            at = writer.guard(batch, at);
        }
    }

    private void write(ByteBuffer batch) throws IOException {
        writingSince = Math.max(1, System.nanoTime());
        int end = batch.limit();
        traffic.out(batch.remaining());
        while (batch.position() < end) {
            batch.limit(Math.min(end, batch.position() + IO_BUFFER_BYTES));
            writeBuffer.clear().put(batch).flip();
            while (writeBuffer.hasRemaining()) {
                if (channel.write(writeBuffer) > 0) {
                    writingSince = Math.max(1, System.nanoTime());
                }
            }
            batch.limit(end);
        }
    }
}
