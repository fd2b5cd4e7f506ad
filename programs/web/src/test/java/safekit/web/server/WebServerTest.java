package safekit.web.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static safekit.web.server.RunningService.API;
import static safekit.web.server.RunningService.problem;

import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import safekit.api.Problem.Code;
import safekit.api.Role;
import safekit.api.web.SessionInfo;
import safekit.api.web.WebSettings;
import safekit.api.web.WebSettings.Login;
import safekit.api.web.WebSettings.TlsIdentity;
import safekit.api.web.WebSettings.Transport;

/** How the service follows its settings and survives safeadmin. */
class WebServerTest extends ServiceTestBase {
    private static WebSettings https(int port, TlsIdentity identity) {
        return new WebSettings(
                "node1",
                Transport.HTTPS,
                port,
                Login.PASSWORD,
                List.of("node1"),
                identity,
                false,
                false,
                "warn",
                null);
    }

    /** Switches to HTTPS on a free port, and returns that. */
    private int useHttps(TestIdentity identity) throws InterruptedException {
        service.publish(https(0, identity.identity()));
        service.nextListening();
        return service.port();
    }

    private static String handshake(TestIdentity server, int port, String protocol)
            throws IOException {
        try (var socket =
                (SSLSocket)
                        server.trust()
                                .getSocketFactory()
                                .createSocket(InetAddress.getLoopbackAddress(), port)) {
            socket.setEnabledProtocols(new String[] {protocol});
            socket.startHandshake();
            return socket.getSession().getProtocol();
        }
    }

    private static HttpRequest.Builder request(int port, String path) {
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + path));
    }

    /** Holds its output back until it reads, so that the server receives it in one piece. */
    private static final class CorkedSocket extends Socket {
        private final ByteArrayOutputStream held = new ByteArrayOutputStream();

        CorkedSocket(int port) throws IOException {
            super(InetAddress.getLoopbackAddress(), port);
            setSoTimeout(120_000);
        }

        @Override
        public OutputStream getOutputStream() {
            return held;
        }

        @Override
        public InputStream getInputStream() throws IOException {
            OutputStream out = super.getOutputStream();
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    held.writeTo(out);
                    held.reset();
                    return super.read(bytes, offset, length);
                }
            };
        }
    }

    @Test
    void streams_that_arrive_with_the_tls_handshake_do_not_use_up_the_threads() throws Exception {
        var identity = TestIdentity.create();
        int port = useHttps(identity);
        daemon.on("events", ScriptedDaemon.Call::accept);
        String request = "GET " + API + "/events HTTP/1.1\r\nHost: node1\r\n\r\n";
        var open = new ArrayList<Socket>();
        try {
            while (open.size() < 12) {
                open.add(new CorkedSocket(port));
                Socket tls =
                        identity.trust()
                                .getSocketFactory()
                                .createSocket(open.getLast(), "node1", port, true);
                tls.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
                assertThat(tls.getInputStream().readNBytes(12))
                        .asString(StandardCharsets.US_ASCII)
                        .isEqualTo("HTTP/1.1 200");
            }
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
    }

    @Test
    void https_speaks_both_versions_of_http_and_trusts_no_forwarding_headers() throws Exception {
        var identity = TestIdentity.create();
        int port = useHttps(identity);
        daemon.answer("web login", new SessionInfo("admin", Role.ADMIN, null, "fresh"));
        daemon.on("events", ScriptedDaemon.Call::accept);
        for (var version : List.of(HttpClient.Version.HTTP_2, HttpClient.Version.HTTP_1_1)) {
            try (var client =
                    HttpClient.newBuilder().sslContext(identity.trust()).version(version).build()) {
                var login =
                        request(port, "/login")
                                .header("X-Forwarded-For", "192.0.2.9")
                                .header("Origin", "https://127.0.0.1:" + port)
                                .POST(BodyPublishers.ofString("httpd_username=a&httpd_password=b"));
                var response = client.send(login.build(), BodyHandlers.ofString());
                assertThat(response.version()).isEqualTo(version);
                assertThat(response.headers().firstValue("Set-Cookie").orElseThrow())
                        .contains("; Secure");
                assertThat(daemon.next("web login").envelope())
                        .containsEntry("address", "127.0.0.1");

                try (Stream<String> events =
                        client.send(request(port, API + "/events").build(), BodyHandlers.ofLines())
                                .body()) {
                    assertThat(events.findFirst()).hasValue(": heartbeat");
                }
                assertThat(daemon.next("events").isClosedSoon()).isTrue();
            }
        }
        assertThat(handshake(identity, port, "TLSv1.2")).isEqualTo("TLSv1.2");
    }

    @Test
    void a_new_certificate_is_used_without_listening_anew() throws Exception {
        int port = useHttps(TestIdentity.create());
        var renewed = TestIdentity.create();
        assertThatThrownBy(() -> handshake(renewed, port, "TLSv1.3"))
                .isInstanceOf(IOException.class);
        service.publish(https(0, renewed.identity()));
        assertThat(eventually(() -> handshake(renewed, port, "TLSv1.3"))).isEqualTo("TLSv1.3");
        assertThat(daemon.calls("web listening")).isEmpty();
    }

    private interface Attempt {
        String run() throws IOException;
    }

    private static String eventually(Attempt attempt) throws IOException {
        long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
        while (true) {
            try {
                return attempt.run();
            } catch (IOException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw e;
                }
            }
        }
    }

    @Test
    void a_port_that_is_taken_is_reported_and_tried_again() throws Exception {
        var identity = TestIdentity.create();
        int port;
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = taken.getLocalPort();
            service.publish(https(port, identity.identity()));
            assertThat(service.nextListening().value("failure"))
                    .startsWith("cannot listen on port " + port);
        }
        assertThat(service.nextListening().words())
                .containsExactly("web listening", "port=" + port, "output=json");
        assertThat(handshake(identity, port, "TLSv1.3")).isEqualTo("TLSv1.3");
    }

    @Test
    void an_unusable_certificate_is_reported() throws Exception {
        service.publish(https(0, new TlsIdentity("text", "hunter22")));
        assertThat(service.nextListening().value("failure"))
                .contains("certificate")
                .doesNotContain("hunter22");
    }

    @Test
    void one_address_cannot_take_all_connections() throws Exception {
        restartWith(RunningService.limits(2, Duration.ofHours(1), Duration.ofHours(1)));
        var identity = TestIdentity.create();
        int port = useHttps(identity);
        try (var _ = new Socket(InetAddress.getLoopbackAddress(), port);
                var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            assertThatThrownBy(() -> handshake(identity, port, "TLSv1.3"))
                    .isInstanceOf(IOException.class);
        }
        for (int i = 0; i < 5; i++) {
            assertThat(eventually(() -> handshake(identity, port, "TLSv1.3"))).isEqualTo("TLSv1.3");
        }
    }

    @Test
    void the_service_outlives_a_restart_of_safeadmin() throws Exception {
        int port = service.port();
        assertThat(service.get(API + "/level").statusCode()).isEqualTo(200);
        daemon.close();
        assertThat(problem(service.get(API + "/level"), 503, Code.UNREACHABLE).commands())
                .containsExactly("systemctl status safeadmin");
        service.startDaemonAgain();
        service.daemon.answer("level", "{}");
        assertThat(service.port()).isEqualTo(port);
        assertThat(service.get(API + "/level").statusCode()).isEqualTo(200);

        service.daemon.next("level").channel().close();
        assertThat(service.get(API + "/level").statusCode()).as("with a stale pool").isEqualTo(200);
    }
}
