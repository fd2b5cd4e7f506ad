package safekit.node.link;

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
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Check;
import safekit.core.bytes.Refusal;
import safekit.core.bytes.Refused;
import safekit.core.link.LinkGreeting;
import safekit.core.link.LinkSeal;
import safekit.core.local.BadLocalMessage;
import safekit.core.local.LocalCodec;
import safekit.core.local.LocalDecoder;
import safekit.core.local.LocalMessage;
import safekit.core.local.LocalMessage.Request;
import safekit.core.wire.ClusterKey;
import safekit.core.wire.KeyExchange;
import safekit.core.wire.Sealer;
import safekit.node.local.MessageChannel;

/**
 * One end of an encrypted connection between the daemons of two nodes. A peer that takes nothing
 * for {@link #PATIENCE} counts as gone. While nothing is sent, the kernel asks whether the other
 * machine is still there, and the connection ends when it is not.
 */
final class LinkConnection implements MessageChannel {
    /** How long the other end may take to greet, and to take what is sent. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final Duration FOR_EVER = Duration.ZERO;
    private static final int LARGEST =
            LocalCodec.HEADER_BYTES + LocalCodec.LARGEST_BODY + Sealer.TAG;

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
    private final LinkSeal outgoing;
    private final LinkSeal incoming;

    private LinkConnection(SocketChannel socket, ClusterKey key, boolean calls)
            throws IOException, Refused {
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
            ClusterKey agreed = greet(key, calls);
            outgoing = new LinkSeal(agreed, calls);
            incoming = new LinkSeal(agreed, !calls);
        } catch (IOException | Refused | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Connects to the daemon at this address, which must have the same key. */
    static LinkConnection to(InetSocketAddress address, ClusterKey key, Duration patience)
            throws IOException, Refused {
        SocketChannel socket = SocketChannel.open();
        try {
            socket.socket().connect(address, Math.toIntExact(patience.toMillis()));
        } catch (IOException e) {
            socket.close();
            throw e;
        }
        return new LinkConnection(socket, key, true);
    }

    /** Answers a caller, who must have the same key. */
    static LinkConnection answer(SocketChannel socket, ClusterKey key) throws IOException, Refused {
        return new LinkConnection(socket, key, false);
    }

    /**
     * Exchanges the greetings and returns the key of this connection. The side that is called
     * greets in any case: so the caller learns what does not fit.
     */
    private ClusterKey greet(ClusterKey key, boolean calls) throws IOException, Refused {
        var exchange = new KeyExchange(keys());
        byte[] ours = LinkGreeting.ours(key.id(), exchange.open()).bytes();
        byte[] theirs;
        if (calls) {
            write(ByteBuffer.wrap(ours));
            theirs = read(LinkGreeting.SIZE, PATIENCE);
        } else {
            theirs = read(LinkGreeting.SIZE, PATIENCE);
            write(ByteBuffer.wrap(ours));
        }
        LinkGreeting greeting = LinkGreeting.read(theirs);
        if (greeting.key() != key.id()) {
            throw new Refused(Refusal.Reason.WRONG_KEY, "it has another key of the cluster");
        }
        byte[] shared = exchange.with(greeting.share());
        return calls ? key.agreed(shared, ours, theirs) : key.agreed(shared, theirs, ours);
    }

    /** A new pair of keys, for one connection. */
    private static KeyPair keys() {
        try {
            return KeyPairGenerator.getInstance(KeyExchange.CURVE).generateKeyPair();
        } catch (NoSuchAlgorithmException e) {
            throw new Check.BrokenInvariant("every JDK has X25519: " + e.getMessage());
        }
    }

    /** The address of this machine that the connection uses. */
    String ownAddress() throws IOException {
        return ((InetSocketAddress) socket.getLocalAddress()).getAddress().getHostAddress();
    }

    @Override
    public synchronized void send(LocalMessage message) throws IOException {
        asked = message instanceof Request;
        try {
            byte[] sealed = outgoing.seal(LocalCodec.encode(message));
            write(
                    ByteBuffer.allocate(Integer.BYTES + sealed.length)
                            .putInt(sealed.length)
                            .put(sealed)
                            .flip());
        } catch (BadLocalMessage e) {
            throw new IOException(e.getMessage(), e);
        }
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
                int length =
                        ByteBuffer.wrap(read(Integer.BYTES, asked ? PATIENCE : FOR_EVER)).getInt();
                if (length < Sealer.TAG || length > LARGEST) {
                    throw new IOException("a message of %d bytes is refused".formatted(length));
                }
                decoder.add(incoming.open(read(length, PATIENCE)));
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

    private void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            if (socket.write(bytes) == 0) {
                await(writable, PATIENCE);
            }
        }
    }

    /** Reads so many bytes. The patience counts for each piece that arrives. */
    private byte[] read(int length, Duration patience) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            int read = socket.read(bytes);
            if (read < 0) {
                throw new EOFException("the other node has closed the connection");
            }
            if (read == 0) {
                await(readable, patience);
            }
        }
        return bytes.array();
    }

    private static void await(Selector selector, Duration patience) throws IOException {
        try {
            selector.selectedKeys().clear();
            if (selector.select(patience.toMillis()) == 0 && !patience.equals(FOR_EVER)) {
                throw new SocketTimeoutException(
                        "it has not answered for %d s".formatted(patience.toSeconds()));
            }
        } catch (ClosedSelectorException closed) {
            throw new IOException("the connection was closed", closed);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
        readable.close();
        writable.close();
    }
}
