package safekit.replication.secondary;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import safekit.core.protocol.wire.FrameReader;
import safekit.replication.stream.Link;

/**
 * The queue of what the secondary has received and still has to apply. Guarded by the lock of the
 * secondary, but any thread may call {@link #isFull}.
 */
final class Backlog {
    static final int MAX_BYTES = 32 << 20;

    private final ArrayDeque<QueuedFrame> queue = new ArrayDeque<>();
    private final ReceiveBuffer received = new ReceiveBuffer();
    private long bytes;
    private volatile boolean full;

    /** How many items left the queue; the last one of them may still be applied. */
    private long taken;

    private boolean applying;

    /** Whether more than {@link #MAX_BYTES} bytes wait to be applied. */
    boolean isFull() {
        return full;
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }

    /** Whether the next item came from the primary. Only such an item ends with a confirmation. */
    boolean frameFollows() {
        QueuedFrame next = queue.peek();
        return next != null && next.link() != null;
    }

    boolean frameFollows(QueuedFrame.Session session) {
        return frameFollows() && queue.element().session().equals(session);
    }

    /** Keeps the operations of a frame. */
    void add(QueuedFrame.Session session, Link link, FrameReader frame, ByteBuffer from) {
        ReceiveBuffer.Slab slab = received.store(from, frame.from(), frame.to());
        int end = slab.bytes().position();
        int start = end - (frame.to() - frame.from());
        add(
                new QueuedFrame(
                        session, link, frame.sequence(), slab, start, end, frame.newer(), 0, null));
    }

    void add(QueuedFrame item) {
        queue.add(item);
        addBytes(item.bytes());
    }

    /** Takes the next item, which is then being applied. */
    QueuedFrame take() {
        QueuedFrame item = queue.remove();
        addBytes(-item.bytes());
        taken++;
        applying = true;
        return item;
    }

    /** Called when the item that was taken last is applied, or failed. */
    void done(QueuedFrame item) {
        applying = false;
        free(item);
        if (item.slab() == null) { // A checkpoint, a pause or the end of the session.
            received.trim();
        }
    }

    /** Drops everything of this session. Files that were written still get their times. */
    void drop(QueuedFrame.Session session) {
        int before = queue.size();
        queue.stream().filter(item -> item.session().equals(session)).forEach(this::free);
        queue.removeIf(item -> item.session().equals(session) && item.link() != null);
        taken += before - queue.size();
        addBytes(queue.stream().mapToLong(QueuedFrame::bytes).sum() - bytes);
    }

    /** The position after everything that waits now. */
    long end() {
        return taken + queue.size();
    }

    /** Whether everything before this position is applied or dropped. */
    boolean passed(long position) {
        return taken > position || (taken == position && !applying);
    }

    private void addBytes(long more) {
        bytes += more;
        full = bytes > MAX_BYTES;
    }

    void free(QueuedFrame item) {
        if (item.slab() != null) {
            received.release(item.slab());
        }
    }
}
