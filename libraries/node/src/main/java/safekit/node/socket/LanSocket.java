package safekit.node.socket;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.wire.Envelope;

/**
 * A UDP socket on a local address that may come and go. One thread opens, closes and reads it; any
 * thread may send. No method blocks.
 */
public final class LanSocket {
    private final InetSocketAddress local;
    private final ByteBuffer in =
            ByteBuffer.allocate(2 * Envelope.DATAGRAM_MAX).order(ByteOrder.LITTLE_ENDIAN);
    private @Nullable SocketAddress sender;
    private volatile @Nullable DatagramChannel channel;

    /** Is closed before the first {@link #refresh}. */
    public LanSocket(InetSocketAddress local) {
        this.local = local;
    }

    /** Whether the socket can send and receive now. */
    public boolean isOpen() {
        return channel != null;
    }

    /**
     * Closes the socket when its address is gone, and opens it again when that is possible: the
     * address must be there, the port free, and a file descriptor available.
     *
     * @param owner is attached to the socket's key in the selector
     */
    public void refresh(Selector selector, Object owner) throws IOException {
        if (channel == null) {
            open(selector, owner);
        } else if (!addressPresent()) {
            close();
        }
    }

    private void open(Selector selector, Object owner) throws IOException {
        DatagramChannel fresh;
        try {
            fresh = DatagramChannel.open(family());
        } catch (IOException noDescriptor) {
            return;
        }
        try {
            fresh.configureBlocking(false);
            fresh.bind(local);
            fresh.register(selector, SelectionKey.OP_READ, owner);
            channel = fresh;
        } catch (IOException notNow) {
            fresh.close();
        }
    }

    /**
     * Whether the machine has the address. When no socket can be made to try, the answer is yes.
     */
    private boolean addressPresent() {
        try (DatagramChannel probe = DatagramChannel.open(family())) {
            probe.bind(new InetSocketAddress(local.getAddress(), 0));
            return true;
        } catch (BindException gone) {
            return false;
        } catch (IOException noDescriptor) {
            return true;
        }
    }

    private StandardProtocolFamily family() {
        return local.getAddress() instanceof Inet6Address
                ? StandardProtocolFamily.INET6
                : StandardProtocolFamily.INET;
    }

    /**
     * Sends a datagram if that is possible. Otherwise it is lost, as it could be on the network.
     */
    public void send(ByteBuffer datagram, InetSocketAddress to) {
        DatagramChannel open = channel;
        if (open != null) {
            try {
                open.send(datagram.duplicate(), to);
            } catch (IOException lost) {
                // The next message says the same again.
                return;
            }
        }
    }

    /**
     * Passes on the datagrams that have arrived. The limit keeps a flood on one network from
     * starving the others. A buffer is valid only during the call.
     */
    public void receive(int limit, Consumer<ByteBuffer> receiver) throws IOException {
        for (int taken = 0; taken < limit; taken++) {
            DatagramChannel open = channel;
            sender = open == null ? null : open.receive(in.clear());
            if (sender == null) {
                return;
            }
            receiver.accept(in.flip());
        }
    }

    /** The address from which the last datagram came; null before the first. */
    public @Nullable InetAddress sender() {
        return sender instanceof InetSocketAddress address ? address.getAddress() : null;
    }

    /** Whether the last datagram came from this address and port. */
    public boolean isFrom(InetSocketAddress peer) {
        return peer.equals(sender);
    }

    /** Closes the socket and frees the port. {@link #refresh} opens it again. */
    public void close() {
        DatagramChannel open = channel;
        channel = null;
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
