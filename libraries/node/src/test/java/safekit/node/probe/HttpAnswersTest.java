package safekit.node.probe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.core.config.init.UrlCheck;
import safekit.core.config.module.checker.HttpTarget;

/** What the HTTP checker makes of unusual answers and redirects, given byte by byte. */
class HttpAnswersTest {
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final InetAddress HERE = InetAddress.getLoopbackAddress();
    private static final String ANY = HttpTarget.ANY_SUCCESS;

    private final ServerSocket server = new ServerSocket(0, 1, HERE);
    private final ServerSocket otherPort = new ServerSocket(0, 1, HERE);
    private final List<String> requests = new CopyOnWriteArrayList<>();

    HttpAnswersTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        server.close();
        otherPort.close();
    }

    /** Gives one answer to each connection, until the socket is closed. */
    private void serve(ServerSocket on, String... answers) {
        var task =
                new FutureTask<>(() -> {
                    for (int count = 0; ; count++) {
                        try (Socket client = on.accept()) {
                            var request = new byte[8192];
                            int length = client.getInputStream().read(request);
                            requests.add(new String(request, 0, length, ISO_8859_1));
                            String answer = answers[Math.min(count, answers.length - 1)];
                            client.getOutputStream().write(answer.getBytes(ISO_8859_1));
                        }
                    }
                });
        Thread.ofPlatform().daemon().start(task);
    }

    private HttpProbe probe(String scheme, String host, String status, String text) {
        String url = "%s://127.0.0.1:%d/a/b".formatted(scheme, server.getLocalPort());
        return new HttpProbe(new HttpTarget(url, host, status, text, false, LONG, LONG));
    }

    private String ask(String status, String text) {
        return outcome(probe("http", "wiki.example", status, text));
    }

    private static String outcome(Probe probe) {
        Probe.Answer answer = probe.result();
        if (answer.good()) {
            return answer.isBroken() ? "unproven" : "up";
        }
        return answer.symptom().word();
    }

    private static String page(int status) {
        return "HTTP/1.1 " + status + " X\r\n\r\n<title>Welcome</title>";
    }

    private static String redirect(String location) {
        return "HTTP/1.1 302 Found\r\nSet-Cookie: s=1; Path=/\r\nLocation: "
                + location
                + "\r\n\r\nMoved";
    }

    @ParameterizedTest
    @CsvSource({
        "up, HTTP/1.1 103 Early Hints\\r\\nLink: </a>\\r\\n\\r\\nHTTP/1.1 200 OK\\r\\n\\r\\nWelcome",
        "busy, HTTP/1.1 100 Continue\\n\\nHTTP/1.1 503 Busy\\n\\n",
        "up, HTTP/1.0 200 OK\\nServer: old\\n\\nWelcome",
        "broken, \\0\\0\\0\\4\\0\\0\\0\\0\\0",
        "broken, HTTP/1.1 426 Upgrade Required\\r\\n\\r\\n",
        "broken, HTTP/1.1 200 OK\\r\\nContent-Encoding: gzip\\r\\n\\r\\n\\37\\213",
        "error, SSH-2.0-OpenSSH\\r\\n",
        "error, no",
        "refused, HTTP/1.1 200 OK\\r\\n",
        "refused, ''"
    })
    void only_a_missing_answer_counts_as_refused(String expected, String answer) {
        serve(server, answer.translateEscapes());
        assertThat(ask(ANY, "Welcome")).isEqualTo(expected);
        assertThat(requests.getFirst()).contains("\r\nAccept-Encoding: identity\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"intranet", "my_wiki.example"})
    void tls_names_the_server(String name) {
        serve(server, "");
        assertThat(probe("https", name + ":8443", ANY, "").result().good()).isFalse();
        assertThat(requests.getFirst()).contains("\0\0" + (char) name.length() + name);
    }

    @ParameterizedTest
    @CsvSource({
        "/login?next=%2F#top, /login?next=%2F",
        "c d, /a/c%20d",
        "../../c/./d/.., /c/",
        "?lang=fr, /a/b?lang=fr",
        "//wiki.example, /",
        "HTTP://WIKI.example:80/c, /c"
    })
    void a_redirect_is_followed_on_the_checked_server(String location, String path) {
        serve(server, redirect(location), page(200));
        assertThat(ask(ANY, "Welcome")).isEqualTo("up");
        assertThat(requests.getLast())
                .startsWith("GET " + path + " HTTP/1.0")
                .contains("\r\nCookie: s=1\r\n");
    }

    @ParameterizedTest
    @CsvSource({"500, error", "502, refused", "503, busy", "401, unproven", "404, unproven"})
    void behind_a_redirect_only_a_server_error_is_a_failure(int status, String expected) {
        serve(server, redirect("/c"), page(status));
        assertThat(ask(ANY, "")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"200, up", "502, unproven"})
    void another_port_may_be_another_server(int status, String expected) {
        serve(server, redirect("http://wiki.example:" + otherPort.getLocalPort()));
        serve(otherPort, page(status));
        assertThat(ask(ANY, "")).isEqualTo(expected);
    }

    @Test
    void a_port_that_nobody_serves_proves_nothing() throws IOException {
        try (var deaf = new Socket()) {
            deaf.bind(new InetSocketAddress(HERE, 0));
            serve(server, redirect("https://wiki.example:" + deaf.getLocalPort() + "/?token=x"));
            Probe.Answer answer = probe("http", "wiki.example", ANY, "").result();
            assertThat(answer.good() && answer.isBroken()).isTrue();
            assertThat(answer.why()).contains(":" + deaf.getLocalPort()).doesNotContain("token");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://localhost:%d/", "http://wiki.example@localhost:%d/", "app:%d"})
    void another_site_is_not_asked(String location) {
        serve(server, redirect(location.formatted(server.getLocalPort())));
        assertThat(ask(ANY, "")).isEqualTo("unproven");
        assertThat(requests).hasSize(1);
    }

    @Test
    void endless_redirects_prove_nothing() {
        serve(server, redirect("/c"));
        assertThat(ask(ANY, "")).isEqualTo("unproven");
    }

    @ParameterizedTest
    @CsvSource({
        "302, '', up",
        "'200,300-399', '', up",
        "'200-299,300-399', '', up",
        "200, '', error",
        "200-399, Moved, up"
    })
    void a_redirect_that_the_checker_decides_on_is_not_followed(
            String status, String text, String expected) {
        serve(server, redirect("/c"), page(500));
        assertThat(ask(status, text)).isEqualTo(expected);
        assertThat(requests).hasSize(1);
    }

    @Test
    void a_text_is_required_wherever_the_page_redirects_to() {
        serve(server, redirect("app:login"));
        assertThat(ask(ANY, "Welcome")).isEqualTo("error");
    }

    @Test
    void a_drill_compares_the_page_behind_the_redirect_too() throws IOException {
        serve(server, redirect("/c?id=7"), redirect("/c?id=8"), page(200));
        HttpProbe probe = probe("http", "", ANY, "");
        assertThat(probe.describePage()).isEqualTo("302 /c");
        assertThat(probe.describeTarget()).isEqualTo("200 Welcome");
    }

    @Test
    void init_notices_a_redirect_that_cannot_be_followed() {
        serve(server, redirect("app:login"));
        HttpTarget page = UrlCheck.trial("wiki.example:" + server.getLocalPort());
        assertThat(outcome(new HttpProbe(Objects.requireNonNull(page)))).isEqualTo("unproven");
        assertThat(requests.getFirst()).contains("Host: wiki.example:");
    }
}
