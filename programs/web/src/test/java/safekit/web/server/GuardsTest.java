package safekit.web.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static safekit.web.server.RunningService.API;
import static safekit.web.server.RunningService.problem;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.logging.LogRecord;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.api.Problem.Code;
import safekit.api.Role;
import safekit.api.config.ArchivePiece;
import safekit.api.web.SessionInfo;
import safekit.api.web.WebSettings.Login;
import safekit.core.protocol.local.LocalMessage;
import safekit.web.http.ProblemDetails;

/** What the service refuses, and how it answers then. */
class GuardsTest extends ServiceTestBase {
    private static final String SET = API + "/modules/db/resources/custom.x";
    private static final String VALUE = "{\"value\":\"up\"}";
    private static final Duration LONG = Duration.ofHours(1);

    @Test
    void the_loopback_port_serves_only_the_relay() throws Exception {
        problem(service.get(API + "/level", "X-Relay-Token", "guess"), 403, Code.FORBIDDEN);
        var direct = HttpRequest.newBuilder(service.request(API + "/level").build().uri()).build();
        problem(service.client.send(direct, BodyHandlers.ofString()), 403, Code.FORBIDDEN);
        assertThat(daemon.calls("level")).isEmpty();
    }

    @Test
    void paths_cannot_leave_their_directory() throws Exception {
        String files = API + "/modules/db/config/files/";
        for (String path :
                List.of(
                        "/../x",
                        "/swagger-ui/../login",
                        "/swagger-ui/%2e%2e/x",
                        files + "../../x",
                        files + "..%2F..%2Fx",
                        files + "%2E%2E/x",
                        files + "a%00",
                        files + "a%zz",
                        files + "/x")) {
            assertThat(service.rawResponse("GET " + path, "\r\n"))
                    .as(path)
                    .startsWith("HTTP/1.1 400")
                    .contains(ProblemDetails.MEDIA_TYPE, "nosniff");
        }
        assertThat(daemon.calls("module file read")).isEmpty();
        problem(service.get("/static/Html.class"), 404, Code.NOT_FOUND);
    }

    @Test
    void oversized_headers_and_bodies_are_refused() throws Exception {
        String filler = "x".repeat(9000);
        problem(service.get(API + "/level", "X-Filler", filler), 431, Code.TOO_LARGE);
        var longUrl = service.get(API + "/level?" + filler);
        problem(longUrl, 414, Code.TOO_LARGE);
        assertThat(longUrl.headers().firstValue("Connection")).hasValue("close");
        problem(service.post("/login", filler), 413, Code.TOO_LARGE);
        problem(service.send("PUT", SET, filler), 413, Code.TOO_LARGE);
        assertThat(
                        service.rawResponse(
                                "POST " + API + "/modules", "Content-Length: 9999999999\r\n\r\n"))
                .startsWith("HTTP/1.1 413")
                .contains("768 KiB");
        String chunk = Integer.toHexString(filler.length()) + "\r\n" + filler + "\r\n";
        assertThat(service.rawResponse("PUT " + SET, "Transfer-Encoding: chunked\r\n\r\n" + chunk))
                .startsWith("HTTP/1.1 413");
        assertThat(service.rawResponse("PUT " + SET, "Transfer-Encoding: chunked\r\n\r\nzz\r\n"))
                .startsWith("HTTP/1.1 400");
    }

    @Test
    void an_upload_is_not_read_without_the_role_for_it() throws Exception {
        daemon.answer("web me", new SessionInfo("eve", Role.CONTROL, null, null));
        assertThat(
                        service.rawResponse(
                                "POST " + API + "/modules", "Content-Length: 500000\r\n\r\n"))
                .startsWith("HTTP/1.1 403")
                .contains("needs the role Admin");
    }

    @Test
    void an_unknown_host_is_refused_with_the_remedy() throws Exception {
        var response = service.get(API + "/level", "X-Forwarded-Host", "other.example:9010");
        assertThat(problem(response, 421, Code.FORBIDDEN).correction())
                .contains("Define ServerAlias other.example");
        problem(service.get("/login", "X-Forwarded-Host", "a\"<b>"), 400, Code.INVALID_ARGUMENT);
        for (String host : List.of("NODE1", "node1.:9010", "[2001:DB8::1]:9010")) {
            assertThat(service.get(API + "/level", "X-Forwarded-Host", host).statusCode())
                    .as(host)
                    .isEqualTo(200);
        }
    }

    @Test
    void another_site_cannot_change_anything() throws Exception {
        daemon.answer("set", "{}");
        for (String origin : List.of("http://other.example", "http://node1:8080", "null")) {
            problem(
                    service.send("PUT", SET, VALUE, "Cookie", "sessionSK=a", "Origin", origin),
                    403,
                    Code.FORBIDDEN);
        }
        problem(
                service.send("PUT", SET, VALUE, "Sec-Fetch-Site", "same-site"),
                403,
                Code.FORBIDDEN);
        problem(service.post("/login", "{}", "Sec-Fetch-Site", "cross-site"), 403, Code.FORBIDDEN);
        problem(service.post("/logout", "", "Origin", "http://other.example"), 403, Code.FORBIDDEN);
        assertThat(daemon.calls("set")).isEmpty();

        service.send("PUT", SET, VALUE, "Cookie", "sessionSK=a");
        service.send(
                "PUT",
                SET,
                VALUE,
                "Origin",
                "http://" + RunningService.HOST,
                "Sec-Fetch-Site",
                "same-origin");
        service.send(
                "PUT", SET, VALUE, "Authorization", "Bearer k", "Origin", "http://other.example");
        assertThat(daemon.calls("set")).hasSize(3);
    }

    @Test
    void secrets_stay_out_of_the_access_log_and_of_errors() throws Exception {
        service.reconfigure(RunningService.plain(Login.PASSWORD, true));
        BlockingQueue<String> log = new LinkedBlockingQueue<>();
        var handler =
                new StreamHandler() {
                    @Override
                    public void publish(LogRecord entry) {
                        log.add(entry.getMessage());
                    }
                };
        Logs.ACCESS.addHandler(handler);
        try {
            var inUrl =
                    service.post(
                            API + "/users?password=hunter22",
                            "",
                            "Authorization",
                            "Bearer hunter22",
                            "Cookie",
                            "sessionSK=hunter22");
            assertThat(inUrl.body())
                    .contains("must not be part of the URL")
                    .doesNotContain("hunter22");
            assertThat(log.poll(120, TimeUnit.SECONDS))
                    .matches("192.0.2.7 POST /api/v1.0/users 400 \\d+ bytes \\d+ ms");
        } finally {
            Logs.ACCESS.removeHandler(handler);
        }
        assertThat(service.post("/login", "{\"password\":hunter22}").body())
                .contains("not valid JSON")
                .doesNotContain("hunter22");
    }

    @Test
    void one_address_cannot_take_all_places() throws Exception {
        restartWith(RunningService.limits(1, LONG, LONG));
        daemon.on("events", ScriptedDaemon.Call::accept);
        ScriptedDaemon.Call stream;
        try (Socket _ = service.raw("GET " + API + "/events", "\r\n")) {
            stream = daemon.next("events");
            problem(service.get(API + "/level"), 429, Code.THROTTLED);
            assertThat(service.get(API + "/level", "X-Forwarded-For", "192.0.2.8").statusCode())
                    .isEqualTo(200);
        }
        assertThat(stream.isClosedSoon()).as("the stream of a client that has left ends").isTrue();
    }

    @Test
    @Tag("slow")
    void a_client_that_trickles_its_request_is_dropped() throws Exception {
        restartWith(RunningService.limits(300, Duration.ofMillis(500), LONG));
        try (Socket headers = service.raw("GET " + API + "/level", "X-Slow: ")) {
            assertThat(trickle(headers)).isLessThan(100);
        }
        try (Socket body = service.raw("POST /login", "Content-Length: 5000\r\n\r\n")) {
            assertThat(trickle(body)).isLessThan(100);
        }
        assertThat(service.rawResponse("POST /login", "Content-Length: 5\r\n\r\n"))
                .startsWith("HTTP/1.1 408");
    }

    /** Sends ten bytes per second until the service reacts, and returns their number. */
    private static int trickle(Socket socket) throws IOException {
        socket.setSoTimeout(100);
        int sent = 0;
        for (boolean ignored = true; ignored && sent < 100; sent++) {
            try {
                socket.getOutputStream().write('x');
                int _ = socket.getInputStream().read();
                ignored = false;
            } catch (IOException e) {
                ignored = e instanceof SocketTimeoutException;
            }
        }
        return sent;
    }

    @Test
    @Tag("slow")
    void a_client_that_reads_no_events_is_dropped() throws Exception {
        restartWith(RunningService.limits(300, Duration.ofMillis(500), LONG));
        try (Socket _ = service.raw("GET " + API + "/events", "\r\n")) {
            var call = daemon.next("events");
            String event = "{\"text\":\"" + "x".repeat(10_000) + "\"}";
            assertThatThrownBy(() -> Stream.generate(() -> event).limit(5000).forEach(call::emit))
                    .isInstanceOf(UncheckedIOException.class);
        }
    }

    @Test
    @Tag("slow")
    void a_slow_safeadmin_gets_its_own_time_limit() throws Exception {
        restartWith(RunningService.limits(300, Duration.ofMillis(500), Duration.ofMillis(1200)));
        problem(service.get(API + "/status"), 504, Code.TIMEOUT);
        assertThat(daemon.next("status").isClosedSoon()).isTrue();
    }

    @Test
    @Tag("slow")
    void a_snapshot_outlasts_that_limit_and_names_what_it_lacks() throws Exception {
        restartWith(RunningService.limits(300, Duration.ofHours(1), Duration.ofMillis(1200)));
        var download = new FutureTask<>(() -> service.get(API + "/modules/db/snapshot"));
        Thread.ofPlatform().start(download);
        ScriptedDaemon.Call snapshot = daemon.next("snapshot download");
        problem(service.get(API + "/status"), 504, Code.TIMEOUT);

        snapshot.send(LocalMessage.Output.of(2, "Warning: node2: no answer\n"));
        snapshot.reply(new ArchivePiece(2, new byte[] {'P', 'K'}));

        assertThat(download.get().body()).isEqualTo("PK");
        assertThat(download.get().headers().firstValue("X-Snapshot-Missing"))
                .contains("node2%3A%20no%20answer");
    }
}
