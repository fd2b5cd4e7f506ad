package safekit.replication.stream;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import java.util.List;

/**
 * Makes one channel of several TCP connections ({@code nbremconn}). They take turns, each with a
 * stripe of bytes. Both nodes know whose turn it is, so the stripes need no numbers. What arrives
 * early waits in the buffers of the kernel (docs/decisions/023). One thread may read while another
 * writes.
 */
public final class StripedChannel implements ByteChannel {
    /** After this many bytes it is the next connection's turn. This is part of the protocol. */
    public static final int STRIPE = 64 << 10;

    private final List<SocketChannel> sockets;
    private long read;
    private long written;

    private StripedChannel(List<SocketChannel> sockets) {
        this.sockets = List.copyOf(sockets);
    }

    /** Joins these connections in their order. A single one is used as it is. */
    static ByteChannel of(List<SocketChannel> sockets) {
        return sockets.size() == 1 ? sockets.getFirst() : new StripedChannel(sockets);
    }

    @Override
    public int read(ByteBuffer to) throws IOException {
        int limit = to.limit();
        to.limit(end(to, read));
        try {
            int bytes = socketAt(read).read(to);
            read += Math.max(bytes, 0);
            return bytes;
        } finally {
            to.limit(limit);
        }
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        int limit = from.limit();
        from.limit(end(from, written));
        try {
            int bytes = socketAt(written).write(from);
            written += bytes;
            return bytes;
        } finally {
            from.limit(limit);
        }
    }

    private SocketChannel socketAt(long at) {
        return sockets.get((int) (at / STRIPE % sockets.size()));
    }

    /** Where the stripe at this place of the stream ends in the buffer, at most. */
    private static int end(ByteBuffer buffer, long at) {
        long left = STRIPE - at % STRIPE;
        return (int) Math.min(buffer.limit(), buffer.position() + left);
    }

    @Override
    public boolean isOpen() {
        return sockets.stream().allMatch(SocketChannel::isOpen);
    }

    /** Closes all connections, also when closing one of them fails. */
    @Override
    public void close() throws IOException {
        IOException first = null;
        for (SocketChannel socket : sockets) {
            try {
                socket.close();
            } catch (IOException failed) {
                first = first == null ? failed : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }
}
