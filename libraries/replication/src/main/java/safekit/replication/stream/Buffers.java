package safekit.replication.stream;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;

/** A pool of little-endian buffers, limited in total size. Thread-safe. */
public final class Buffers {
    /** The usual size of a buffer in bytes. */
    public static final int USUAL = 256 << 10;

    private final int most;
    private final ArrayDeque<ByteBuffer> free = new ArrayDeque<>();
    private int kept;

    /**
     * @param most the total capacity of the buffers that are kept
     */
    public Buffers(int most) {
        this.most = most;
    }

    /** Returns an empty buffer with at least this capacity. */
    public synchronized ByteBuffer take(int room) {
        ByteBuffer last = free.peekLast();
        if (last != null && last.capacity() >= room) {
            kept -= last.capacity();
            return free.removeLast().clear();
        }
        int bytes = Math.max(USUAL, Math.ceilDiv(room, USUAL) * USUAL);
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns a buffer to the pool. It must no longer be in use. */
    public synchronized void give(ByteBuffer buffer) {
        if (kept + buffer.capacity() <= most) {
            kept += buffer.capacity();
            free.addLast(buffer);
        }
    }
}
