package safekit.replication.secondary;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.replication.stream.Link;

/**
 * A queue of frames on disk. Its files have no names, so they vanish with the process, and each is
 * freed as soon as it has been read. Used by the applier thread.
 */
final class Spool implements AutoCloseable {
    private static final int SEGMENT_BYTES = 4 << 20;

    /**
     * The module needs its volume for the generation record and the logs, and perhaps for the data.
     */
    private static final long RESERVE_BYTES = 64 << 20;

    private static final int HEADER_BYTES = 22;

    private final Path directory;
    private final long limit;
    private final ArrayDeque<Segment> segments = new ArrayDeque<>();
    private final ArrayDeque<Secondary.Action> actions = new ArrayDeque<>();
    private final ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
    private ByteBuffer payload = ByteBuffer.allocate(0);
    private volatile long bytes;

    /** Frames that came over one link. */
    private static final class Segment {
        final FileChannel file;
        final @Nullable Link link;
        long read;
        long written;

        Segment(FileChannel file, @Nullable Link link) {
            this.file = file;
            this.link = link;
        }
    }

    Spool(Path directory, long limit) {
        this.directory = directory;
        this.limit = limit;
    }

    /** Any thread may call this. */
    long bytes() {
        return bytes;
    }

    /** After a failure, the spool still has all earlier frames and nothing of this one. */
    void add(QueuedFrame frame) throws IOException {
        int size = HEADER_BYTES + frame.bytes();
        if (bytes + size > limit) {
            throw new IOException(
                    "it has reached its limit of %d MiB (--spool)".formatted(limit >> 20));
        }
        Segment last = segments.peekLast();
        if (last == null
                || last.written >= SEGMENT_BYTES
                || !Objects.equals(last.link, frame.link())) {
            last = new Segment(createFile(), frame.link());
            segments.add(last);
        }
        header.clear()
                .putLong(frame.sequence())
                .putLong(frame.checkpoint())
                .putInt(frame.bytes())
                .put((byte) (frame.newer() ? 1 : 0))
                .put((byte) (frame.action() != null ? 1 : 0));
        write(last.file, header.flip(), last.written);
        if (frame.slab() != null) {
            write(
                    last.file,
                    frame.slab().bytes().slice(frame.from(), frame.bytes()),
                    last.written + HEADER_BYTES);
        }
        if (frame.action() != null) {
            actions.add(frame.action());
        }
        last.written += size;
        grow(size);
    }

    /**
     * Removes the oldest frame, which is valid until the next call. The spool must not be empty.
     */
    QueuedFrame take(QueuedFrame.Session session) throws IOException {
        while (segments.element().read == segments.element().written) {
            segments.remove().file.close();
        }
        Segment first = segments.element();
        read(first.file, header.clear(), first.read);
        long sequence = header.flip().getLong();
        long checkpoint = header.getLong();
        int length = header.getInt();
        if (payload.capacity() < length) {
            payload = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        }
        read(first.file, payload.clear().limit(length), first.read + HEADER_BYTES);
        first.read += HEADER_BYTES + length;
        grow(-HEADER_BYTES - length);
        return new QueuedFrame(
                session,
                first.link,
                sequence,
                new ReceiveBuffer.Slab(payload),
                0,
                length,
                header.get() == 1,
                checkpoint,
                header.get() == 1 ? actions.remove() : null);
    }

    private synchronized void grow(int more) {
        bytes += more;
    }

    private FileChannel createFile() throws IOException {
        if (directory.toFile().getUsableSpace() < RESERVE_BYTES) {
            throw new IOException("the volume of %s is nearly full".formatted(directory));
        }
        // On Linux, DELETE_ON_CLOSE removes the name at once.
        return FileChannel.open(
                Files.createTempFile(directory, "spool", ""),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    private static void write(FileChannel file, ByteBuffer from, long offset) throws IOException {
        while (from.hasRemaining()) {
            file.write(from, offset + from.position());
        }
    }

    private static void read(FileChannel file, ByteBuffer to, long offset) throws IOException {
        while (to.hasRemaining()) {
            if (file.read(to, offset + to.position()) < 0) {
                throw new EOFException("the backup spool is truncated");
            }
        }
    }

    @Override
    public void close() throws IOException {
        while (!segments.isEmpty()) {
            segments.remove().file.close();
        }
    }
}
