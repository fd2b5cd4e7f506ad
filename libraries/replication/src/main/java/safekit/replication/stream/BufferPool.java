package safekit.replication.stream;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;

/** A pool of little-endian buffers, limited in total size. Thread-safe. */
public final class BufferPool {
    /** The file data that fits into a usual buffer. A power of two keeps disk writes aligned. */
    public static final int DATA_BYTES = 256 << 10;

    /** The usual size of a buffer in bytes, which includes room for headers. */
    public static final int DEFAULT_BYTES = DATA_BYTES + 256;

    private final int maxBytes;
    private final ArrayDeque<ByteBuffer> free = new ArrayDeque<>();
    private int pooledBytes;

    /**
     * @param maxBytes the total capacity of the buffers that are kept
     */
    public BufferPool(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns an empty buffer with at least this capacity. */
    public synchronized ByteBuffer acquire(int capacity) {
        for (int left = free.size(); left > 0; left--) {
            ByteBuffer last = free.removeLast();
            if (last.capacity() >= capacity) {
                pooledBytes -= last.capacity();
                return last.clear();
            }
            free.addFirst(last);
        }
        int bytes = Math.max(DEFAULT_BYTES, Math.ceilDiv(capacity, DEFAULT_BYTES) * DEFAULT_BYTES);
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Drops buffers until the pool holds at most this many bytes. */
    public synchronized void trim(int bytes) {
        while (pooledBytes > bytes) {
            pooledBytes -= free.removeFirst().capacity();
        }
    }

    /** Returns a buffer that is no longer in use. It may push out those that were too small. */
    public synchronized void release(ByteBuffer buffer) {
        pooledBytes += buffer.capacity();
        free.addLast(buffer);
        trim(maxBytes);
    }
}
