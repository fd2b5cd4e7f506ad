package safekit.node.admin.platform.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.core.protocol.link.LinkHandshake;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.core.protocol.wire.ClusterKey;
import safekit.core.protocol.wire.KeyExchange;
import safekit.core.protocol.wire.Sealer;
import safekit.node.local.LinkConnection;

/** Callers that have not authenticated yet cannot keep other nodes from sending commands. */
class LinkServerTest {
    private static final ClusterKey KEY = ClusterKey.of(new byte[ClusterKey.SIZE]);
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration SHORT = Duration.ofSeconds(3);
    private static final int EXIT = 4;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private int port;

    private void listen(Duration toAuthenticate) throws IOException {
        var server =
                new LinkServer(0, new LinkedHashMap<>(Map.of(KEY, (_, _) -> EXIT)), toAuthenticate);
        opened.add(server);
        while (server.port() <= 0) {
            Thread.onSpinWait();
        }
        port = server.port();
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    private LinkConnection call() throws Exception {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        LinkConnection connection = LinkConnection.to(address, KEY, LONG);
        opened.add(connection);
        return connection;
    }

    private static int ask(LinkConnection connection) throws IOException {
        return connection.ask(Request.of("root", "state"), _ -> {});
    }

    private Socket connect() throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), port);
        opened.add(socket);
        socket.setSoTimeout(120_000);
        return socket;
    }

    /** Exchanges the handshakes, which needs no secret, and returns the key of the connection. */
    private static ClusterKey greet(Socket socket) throws Exception {
        var keys = KeyPairGenerator.getInstance(KeyExchange.CURVE).generateKeyPair();
        var exchange = new KeyExchange(keys);
        byte[] ours = LinkHandshake.ours(KEY.id(), exchange.open()).bytes();
        socket.getOutputStream().write(ours);
        byte[] theirs = socket.getInputStream().readNBytes(LinkHandshake.SIZE);
        return KEY.agreed(exchange.with(LinkHandshake.read(theirs).share()), ours, theirs);
    }

    @Test
    void idle_connections_do_not_block_a_command() throws Exception {
        listen(LONG);
        for (int count = 0; count < 64; count++) {
            ClusterKey _ = greet(connect());
        }
        assertThat(ask(call())).isEqualTo(EXIT);
    }

    @Test
    void a_first_message_that_is_not_empty_is_refused_before_it_arrives() throws Exception {
        listen(LONG);
        Socket socket = connect();
        ClusterKey _ = greet(socket);
        new DataOutputStream(socket.getOutputStream()).writeInt(Sealer.TAG + 1);
        assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }

    @Test
    @Tag("extended") // Both handshakes must end before the deadline.
    void one_deadline_ends_a_caller_that_trickles_but_not_one_that_has_the_key() throws Exception {
        listen(SHORT);
        LinkConnection authenticated = call();
        Socket socket = connect();
        ClusterKey _ = greet(socket);
        new DataOutputStream(socket.getOutputStream()).writeInt(Sealer.TAG);
        socket.setSoTimeout(1000);
        assertThatThrownBy(() -> trickle(socket, Sealer.TAG - 1)).isInstanceOf(IOException.class);
        assertThat(ask(authenticated)).isEqualTo(EXIT);
    }

    /** Sends one byte after each read timeout, and throws when the server ends the connection. */
    private static void trickle(Socket socket, int bytes) throws IOException {
        for (int sent = 0; sent < bytes; ) {
            try {
                byte _ = new DataInputStream(socket.getInputStream()).readByte();
            } catch (SocketTimeoutException stillOpen) {
                socket.getOutputStream().write(0);
                sent++;
            }
        }
    }
}
