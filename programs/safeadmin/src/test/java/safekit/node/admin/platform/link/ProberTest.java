package safekit.node.admin.platform.link;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import safekit.api.cluster.NodeProbe;
import safekit.api.cluster.NodeProbe.Outcome;
import safekit.core.protocol.wire.ClusterKey;
import safekit.node.cluster.OwnNode;
import safekit.node.local.Answer;

class ProberTest {
    private static final String HERE = "127.0.0.1";
    private static final ClusterKey KEY = ClusterKey.of(new byte[ClusterKey.SIZE]);
    private static final Answer.Handler REFUSING = (_, _) -> 1;

    private static LinkServer listen(ClusterKey key, Answer.Handler handler) throws IOException {
        var server = new LinkServer(0, key, handler);
        while (server.port() <= 0) {
            Thread.onSpinWait();
        }
        return server;
    }

    @Test
    void a_member_is_recognized_by_the_cluster_key() throws IOException {
        try (LinkServer member = listen(KEY, REFUSING)) {
            assertThat(Prober.asMember(HERE, member.port(), KEY).outcome())
                    .isEqualTo(Outcome.MEMBER);
            assertThat(Prober.asMember(HERE, member.port(), Invitation.key("other")).outcome())
                    .isEqualTo(Outcome.SAFEADMIN);
        }
    }

    @Test
    void only_the_code_reveals_an_invited_node_and_it_stays_valid() throws IOException {
        var invitation = new Invitation(REFUSING, Duration.ofHours(1));
        try (LinkServer node = listen(Invitation.key(invitation.code()), invitation)) {
            for (String wrong : new String[] {"", "AAAA-AAAA-AAAA-AAAA"}) {
                NodeProbe found = Prober.asInvited(HERE, node.port(), wrong);
                assertThat(found.outcome()).isEqualTo(Outcome.SAFEADMIN);
                assertThat(found.hostName()).isNull();
            }
            NodeProbe found = Prober.asInvited(HERE, node.port(), invitation.code());
            assertThat(found.outcome()).isEqualTo(Outcome.INVITED);
            assertThat(found.hostName()).isEqualTo(OwnNode.shortName());
            assertThat(Prober.asInvited(HERE, node.port(), invitation.code()).outcome())
                    .isEqualTo(Outcome.INVITED);
        }
    }

    @Test
    void neither_an_expired_nor_an_empty_code_is_accepted() throws IOException {
        var expired = new Invitation(REFUSING, Duration.ZERO);
        var open = new Invitation(REFUSING, Duration.ofHours(1));
        try (LinkServer late = listen(Invitation.key(expired.code()), expired);
                LinkServer withoutCode = listen(Invitation.key(""), open)) {
            NodeProbe found = Prober.asInvited(HERE, late.port(), expired.code());
            assertThat(found.outcome()).isEqualTo(Outcome.SAFEADMIN);
            assertThat(found.message()).contains("expired");
            assertThat(Prober.asInvited(HERE, withoutCode.port(), "").outcome())
                    .isEqualTo(Outcome.SAFEADMIN);
        }
    }

    @Test
    void an_echo_service_is_no_node_and_does_not_get_the_code() throws Exception {
        try (var echo = new ServerSocket(0, 1, InetAddress.ofLiteral(HERE))) {
            var received = new FutureTask<>(() -> echo(echo) + echo(echo));
            Thread.ofPlatform().daemon().start(received);
            int port = echo.getLocalPort();

            assertThat(Prober.asMember(HERE, port, KEY).outcome()).isEqualTo(Outcome.UNREACHABLE);
            assertThat(Prober.asInvited(HERE, port, "K7QF-2M4T-9XWA-B3CD").outcome())
                    .isEqualTo(Outcome.UNREACHABLE);
            assertThat(received.get()).isNotEmpty().doesNotContain("K7QF");
        }
    }

    /** Serves one connection and returns what it has received. */
    private static String echo(ServerSocket listener) throws IOException {
        var all = new ByteArrayOutputStream();
        try (Socket socket = listener.accept()) {
            var piece = new byte[4096];
            for (int length; (length = socket.getInputStream().read(piece)) >= 0; ) {
                all.write(piece, 0, length);
                socket.getOutputStream().write(piece, 0, length);
            }
        } catch (SocketException reset) {
            // The prober closes the connection without reading the rest.
        }
        return all.toString(ISO_8859_1);
    }
}
