package safekit.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SendBufferTest {
    private static final int CAPACITY = 200_003;

    @Test
    void bytes_arrive_in_order_until_the_receiver_falls_too_far_behind() throws IOException {
        try (var server =
                        ServerSocketChannel.open()
                                .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                var buffer =
                        new SendBuffer(
                                SocketChannel.open(server.getLocalAddress()), CAPACITY, 5_000_000);
                InputStream received = Channels.newInputStream(server.accept())) {
            byte[] data = new byte[1_500_000];
            new Random(1).nextBytes(data);
            int piece = 30_000;
            // The writer stays two pieces ahead, so the ring wraps around.
            for (int at = 0; at < data.length; at += piece) {
                write(buffer, ByteBuffer.wrap(data, at, piece));
                if (at >= 2 * piece) {
                    assertThat(received.readNBytes(piece))
                            .isEqualTo(Arrays.copyOfRange(data, at - 2 * piece, at - piece));
                }
            }
            assertThatThrownBy(() -> write(buffer, ByteBuffer.allocate(20 << 20)))
                    .hasMessageContaining("behind");
        }
    }

    private static void write(SendBuffer buffer, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            buffer.write(bytes);
        }
    }
}
