package safekit.node.local;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Check;
import safekit.core.protocol.bytes.Mismatch;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.link.LinkHandshake;
import safekit.core.protocol.link.LinkSeal;
import safekit.core.protocol.local.BadLocalMessage;
import safekit.core.protocol.local.LocalCodec;
import safekit.core.protocol.local.LocalDecoder;
import safekit.core.protocol.local.LocalMessage;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.core.protocol.wire.ClusterKey;
import safekit.core.protocol.wire.KeyExchange;
import safekit.core.protocol.wire.Sealer;
import safekit.linux.concurrent.Deadline;

/**
 * One end of an encrypted connection to the safeadmin of another node. A peer that takes nothing
 * for {@link #PATIENCE} counts as gone. While nothing is sent, the kernel asks whether the other
 * machine is still there, and the connection ends when it is not.
 */
public final class LinkConnection implements MessageChannel {
    /** How long the other end may take to greet, and to take what is sent. */
    public static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final Duration NO_TIMEOUT = Duration.ZERO;
    private static final int LARGEST =
            LocalCodec.HEADER_BYTES + LocalCodec.MAX_BODY_BYTES + Sealer.TAG;

    /**
     * The idle time of TCP keepalive. With the two values below, the kernel notices within 14
     * seconds that a silent machine is gone.
     */
    private static final int IDLE_SECONDS = 5;

    private static final int PROBE_SECONDS = 3;
    private static final int PROBES = 3;

    private final SocketChannel socket;
    private final Selector readable;
    private final Selector writable;
    private final LocalDecoder decoder = new LocalDecoder();
    private volatile boolean asked;
    private volatile Duration readTimeout = NO_TIMEOUT;
    private final LinkSeal outgoing;
    private final LinkSeal incoming;
    private final Duration handshakeTimeout;
    private final ClusterKey key;
    private final int peerLevel;

    /**
     * @param limit for the whole handshake, in whatever pieces its bytes arrive
     */
    private LinkConnection(
            SocketChannel socket, List<ClusterKey> keys, boolean calls, Duration limit)
            throws IOException, Refused {
        Deadline deadline = Deadline.after(limit);
        handshakeTimeout = limit;
        this.socket = socket;
        socket.configureBlocking(false);
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, IDLE_SECONDS);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, PROBE_SECONDS);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, PROBES);
        readable = Selector.open();
        writable = Selector.open();
        socket.register(readable, SelectionKey.OP_READ);
        socket.register(writable, SelectionKey.OP_WRITE);
        try {
            Greeted found = handshake(keys, calls, deadline);
            key = found.shared();
            peerLevel = found.peerLevel();
            ClusterKey agreed = found.agreed();
            outgoing = new LinkSeal(agreed, calls);
            incoming = new LinkSeal(agreed, !calls);
            if (calls) {
                writeSealed(ByteBuffer.allocate(0));
            } else {
                // An empty message proves that the caller has the key. Nothing longer is read
                // before.
                int length = length(read(Integer.BYTES, deadline), Sealer.TAG);
                decoder.add(incoming.open(read(length, deadline)));
            }
        } catch (IOException | Refused | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Connects to the daemon at this address, which must have the same key. */
    public static LinkConnection to(InetSocketAddress address, ClusterKey key, Duration timeout)
            throws IOException, Refused {
        return to(address, key, timeout, PATIENCE);
    }

    public static LinkConnection to(
            InetSocketAddress address, ClusterKey key, Duration toConnect, Duration handshakeLimit)
            throws IOException, Refused {
        SocketChannel socket = SocketChannel.open();
        try {
            socket.socket().connect(address, Math.toIntExact(toConnect.toMillis()));
        } catch (IOException e) {
            socket.close();
            throw e;
        }
        return new LinkConnection(socket, List.of(key), true, handshakeLimit);
    }

    /**
     * Answers a caller. Returns when it has shown, within the limit, that it has one of the keys.
     */
    public static LinkConnection answer(SocketChannel socket, List<ClusterKey> keys, Duration limit)
            throws IOException, Refused {
        return new LinkConnection(socket, keys, false, limit);
    }

    /** The key that both ends have. */
    public ClusterKey key() {
        return key;
    }

    /** The protocol level that the other end has announced. */
    public int peerLevel() {
        return peerLevel;
    }

    private record Greeted(ClusterKey shared, ClusterKey agreed, int peerLevel) {}

    /**
     * Exchanges the handshakes and returns the key of this connection. The side that is called
     * greets in any case: so the caller learns what does not fit.
     */
    private Greeted handshake(List<ClusterKey> keys, boolean calls, Deadline deadline)
            throws IOException, Refused {
        var exchange = new KeyExchange(keys());
        byte[] received = calls ? null : read(LinkHandshake.SIZE, deadline);
        ClusterKey chosen =
                keys.stream()
                        .filter(each ->
                                received != null && LinkHandshake.names(received, each.id()))
                        .findFirst()
                        .orElse(keys.getFirst());
        byte[] ours = LinkHandshake.ours(chosen.id(), exchange.open()).bytes();
        write(ByteBuffer.wrap(ours));
        byte[] theirs = received == null ? read(LinkHandshake.SIZE, deadline) : received;
        LinkHandshake handshake = LinkHandshake.read(theirs);
        if (handshake.key() != chosen.id()) {
            throw Mismatch.otherClusterKey();
        }
        byte[] shared = exchange.with(handshake.share());
        return new Greeted(
                chosen,
                calls ? chosen.agreed(shared, ours, theirs) : chosen.agreed(shared, theirs, ours),
                handshake.level());
    }

    /** A new pair of keys, for one connection. */
    private static KeyPair keys() {
        try {
            return KeyPairGenerator.getInstance(KeyExchange.CURVE).generateKeyPair();
        } catch (NoSuchAlgorithmException e) {
            throw new Check.BrokenInvariant("every JDK has X25519: " + e.getMessage());
        }
    }

    /** From now on, {@link #receive} fails when nothing arrives for this time. */
    public void setReadTimeout(Duration timeout) {
        readTimeout = timeout;
    }

    /** The address of this machine that the connection uses. */
    public String ownAddress() throws IOException {
        return ((InetSocketAddress) socket.getLocalAddress()).getAddress().getHostAddress();
    }

    @Override
    public synchronized void send(LocalMessage message) throws IOException {
        asked = message instanceof Request;
        try {
            writeSealed(LocalCodec.encode(message));
        } catch (BadLocalMessage e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private void writeSealed(ByteBuffer plain) throws IOException {
        byte[] sealed = outgoing.seal(plain);
        write(
                ByteBuffer.allocate(Integer.BYTES + sealed.length)
                        .putInt(sealed.length)
                        .put(sealed)
                        .flip());
    }

    /**
     * Waits for the next message without a limit, except after a request: the first sign of its
     * answer must come within {@link #PATIENCE}.
     */
    @Override
    public @Nullable LocalMessage receive() throws IOException {
        try {
            LocalMessage message = decoder.next();
            while (message == null) {
                Duration limit = readTimeout.isZero() ? PATIENCE : readTimeout;
                int length = length(read(Integer.BYTES, asked ? limit : readTimeout), LARGEST);
                decoder.add(incoming.open(read(length, limit)));
                message = decoder.next();
            }
            asked = false;
            return message;
        } catch (EOFException end) {
            return null;
        } catch (BadLocalMessage | Refused e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static int length(byte[] prefix, int largest) throws IOException {
        int length = ByteBuffer.wrap(prefix).getInt();
        if (length < Sealer.TAG || length > largest) {
            throw new IOException("a message of %d bytes is refused".formatted(length));
        }
        return length;
    }

    private void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            if (socket.write(bytes) == 0 && !await(writable, PATIENCE)) {
                throw timeout(PATIENCE);
            }
        }
    }

    /** Reads so many bytes. The timeout applies to each piece that arrives. */
    private byte[] read(int length, Duration timeout) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (!fill(bytes)) {
            if (!await(readable, timeout) && !timeout.equals(NO_TIMEOUT)) {
                throw timeout(timeout);
            }
        }
        return bytes.array();
    }

    /** Reads so many bytes, all of which must arrive before the deadline. */
    private byte[] read(int length, Deadline deadline) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (!fill(bytes)) {
            Duration left = deadline.remaining();
            if (left.toMillis() == 0) {
                throw timeout(handshakeTimeout);
            }
            boolean _ = await(readable, left);
        }
        return bytes.array();
    }

    /** Reads what has arrived, and returns whether the buffer is full. */
    private boolean fill(ByteBuffer bytes) throws IOException {
        if (socket.read(bytes) < 0) {
            throw new EOFException("the other node has closed the connection");
        }
        return !bytes.hasRemaining();
    }

    /** Returns whether the socket became ready in this time. */
    private static boolean await(Selector selector, Duration time) throws IOException {
        try {
            selector.selectedKeys().clear();
            return selector.select(time.toMillis()) > 0;
        } catch (ClosedSelectorException closed) {
            throw new IOException("the connection was closed", closed);
        }
    }

    private static SocketTimeoutException timeout(Duration time) {
        String shown = time.toSeconds() == 0 ? time.toMillis() + " ms" : time.toSeconds() + " s";
        return new SocketTimeoutException("it has not answered for " + shown);
    }

    @Override
    public void close() throws IOException {
        socket.close();
        readable.close();
        writable.close();
    }
}
