package safekit.replication.replica;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.replica.FeedStatus;
import safekit.linux.concurrent.Threads;
import safekit.linux.sys.LazyMemory;
import safekit.replication.resync.BandwidthLimit;

/**
 * A channel whose writes never wait: they go to a ring buffer outside the heap, which a thread
 * sends at the permitted rate. A write that does not fit fails. Thread-safe.
 */
final class SendBuffer implements ByteChannel {
    private static final int CHUNK_BYTES = 512 << 10;

    /** Small chunks keep a limited rate even. */
    private static final int LIMITED_CHUNK_BYTES = 64 << 10;

    /** A shorter backlog says little about the link. */
    private static final long MIN_SAMPLE_NANOS = Duration.ofSeconds(5).toNanos();

    private final ByteChannel socket;
    private final BandwidthLimit limit;
    private final int chunkBytes;
    private final Arena arena = Arena.ofShared();
    private final MemorySegment ring;

    // They count from the last moment at which the ring was empty, so only a backlog touches more
    // of its pages.
    private long written;
    private long taken;
    private long backlogSince;

    private @Nullable IOException failure;

    /**
     * @param bytesPerSecond 0 for no limit
     */
    SendBuffer(ByteChannel socket, long capacity, long bytesPerSecond) {
        this.socket = socket;
        limit = new BandwidthLimit(bytesPerSecond, System::nanoTime);
        chunkBytes = bytesPerSecond == 0 ? CHUNK_BYTES : LIMITED_CHUNK_BYTES;
        ring = LazyMemory.allocate(arena, capacity);
        Threads.start("replica sends", this::send);
    }

    @Override
    public synchronized int write(ByteBuffer from) throws IOException {
        if (failure != null) {
            throw failure;
        }
        if (written == taken) {
            written = 0;
            taken = 0;
            backlogSince = System.nanoTime();
        }
        int length = contiguous(written, from.remaining());
        if (written - taken + length > ring.byteSize()) {
            throw new IOException(
                    "it has fallen more than %d MiB behind".formatted(ring.byteSize() >> 20));
        }
        MemorySegment.copy(
                MemorySegment.ofBuffer(from), 0, ring, written % ring.byteSize(), length);
        from.position(from.position() + length);
        written += length;
        notifyAll();
        return length;
    }

    private int contiguous(long position, long wanted) {
        return (int) Math.min(wanted, ring.byteSize() - position % ring.byteSize());
    }

    private void send() throws InterruptedException {
        try {
            for (ByteBuffer chunk = next(0); chunk != null; chunk = next(chunk.capacity())) {
                TimeUnit.NANOSECONDS.sleep(limit.reserve(chunk.remaining()));
                while (chunk.hasRemaining()) {
                    socket.write(chunk);
                }
            }
        } catch (IOException e) {
            fail(e);
        }
        arena.close();
    }

    /** Frees the bytes that were sent, and waits for more of the ring; null after a failure. */
    private synchronized @Nullable ByteBuffer next(int sent) throws InterruptedException {
        taken += sent;
        while (failure == null && written == taken) {
            wait();
        }
        int length = contiguous(taken, Math.min(chunkBytes, written - taken));
        return failure == null
                ? ring.asSlice(taken % ring.byteSize(), length).asByteBuffer()
                : null;
    }

    private synchronized void fail(IOException cause) {
        failure = cause;
        notifyAll();
    }

    /**
     * The rates since the backlog began; null unless the link needs seconds to send that backlog.
     */
    synchronized FeedStatus.@Nullable Congestion congestion() {
        double nanos = (double) (System.nanoTime() - backlogSince);
        if (written == taken || (written - taken) * nanos < (double) MIN_SAMPLE_NANOS * taken) {
            return null;
        }
        return new FeedStatus.Congestion(
                (long) Math.ceil(written * 8e3 / nanos), Math.round(taken * 8e3 / nanos));
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        return socket.read(into);
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void close() throws IOException {
        fail(new IOException("the connection is closed"));
        socket.close();
    }
}
