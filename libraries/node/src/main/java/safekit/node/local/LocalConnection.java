package safekit.node.local;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.local.BadLocalMessage;
import safekit.core.protocol.local.LocalCodec;
import safekit.core.protocol.local.LocalDecoder;
import safekit.core.protocol.local.LocalMessage;

/** One end of a connection between two processes of this machine. */
public final class LocalConnection implements MessageChannel {
    private final SocketChannel channel;
    private final LocalDecoder decoder = new LocalDecoder();
    private final ByteBuffer piece = ByteBuffer.allocate(16_384);

    LocalConnection(SocketChannel channel) {
        this.channel = channel;
    }

    public static LocalConnection to(Path socket) throws IOException {
        return new LocalConnection(SocketChannel.open(UnixDomainSocketAddress.of(socket)));
    }

    @Override
    public synchronized void send(LocalMessage message) throws IOException {
        try {
            ByteBuffer bytes = LocalCodec.encode(message);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        } catch (BadLocalMessage e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public @Nullable LocalMessage receive() throws IOException {
        try {
            LocalMessage message = decoder.next();
            while (message == null) {
                piece.clear();
                if (channel.read(piece) < 0) {
                    return null;
                }
                decoder.add(piece.flip());
                message = decoder.next();
            }
            return message;
        } catch (BadLocalMessage e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The name of the user at the other end. A name service may be asked for it. */
    String user() throws IOException {
        return channel.getOption(ExtendedSocketOptions.SO_PEERCRED).user().getName();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
