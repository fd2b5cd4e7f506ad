package safekit.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import tools.jackson.jr.ob.JSON;

/** Port 9010 in front of a stub of the web service. */
class WebEntranceTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final String PROBE = "GET /var/modules/db/ready.txt";

    @TempDir private Path htdocs;
    private PublicPages pages;
    private HttpServer service;
    private volatile WebRoute route = WebRoute.NOT_SET_UP;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Socket> sockets = new ArrayList<>();
    private final List<HttpExchange> streams = new CopyOnWriteArrayList<>();
    private final CompletableFuture<IOException> floodEnded = new CompletableFuture<>();

    private static final class Primary implements ModuleStateProvider {
        @Override
        public String node() {
            return "node1";
        }

        @Override
        public int nodeIndex() {
            return 0;
        }

        @Override
        public PublicState publicState(String module) {
            return new PublicState(new DisplayState(ModuleState.PRIM, Substate.Ready), 1, false);
        }
    }

    @BeforeEach
    void open() throws IOException {
        pages = PublicPages.open(0, htdocs, new Primary(), () -> route);
        service = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
        service.createContext("/", WebEntranceTest::echo);
        service.createContext("/events", this::beginStream);
        service.createContext("/flood", this::flood);
        service.setExecutor(threads);
        service.start();
    }

    @AfterEach
    void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        service.stop(0);
        threads.shutdownNow();
        pages.close();
    }

    private static void echo(HttpExchange exchange) throws IOException {
        try (exchange) {
            String text =
                    "%s %s %s body=%s"
                            .formatted(
                                    exchange.getRequestMethod(),
                                    exchange.getRequestURI(),
                                    new TreeMap<>(exchange.getRequestHeaders()),
                                    new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            exchange.getResponseHeaders().put("Set-Cookie", List.of("a=1", "b=2"));
            exchange.sendResponseHeaders(401, text.getBytes(UTF_8).length);
            exchange.getResponseBody().write(text.getBytes(UTF_8));
        }
    }

    private void beginStream(HttpExchange exchange) throws IOException {
        streams.add(exchange);
        exchange.sendResponseHeaders(200, 0);
        emit(exchange, "first");
    }

    private static void emit(HttpExchange stream, String text) throws IOException {
        stream.getResponseBody().write(text.getBytes(UTF_8));
        stream.getResponseBody().flush();
    }

    private void flood(HttpExchange exchange) {
        try {
            exchange.sendResponseHeaders(200, 0);
            while (true) {
                exchange.getResponseBody().write(new byte[65536]);
            }
        } catch (IOException closed) {
            floodEnded.complete(closed);
        }
    }

    @Test
    void a_path_cannot_name_another_host() throws IOException {
        route = new WebRoute.Redirect(9453, List.of("node1"));

        assertThat(new String(send("GET %2F@127.0.0.1/x").getInputStream().readAllBytes(), UTF_8))
                .startsWith("HTTP/1.1 400")
                .contains("must begin with a slash");
    }

    private void useRelay() {
        route = new WebRoute.Relay(service.getAddress().getPort(), "secret");
    }

    private Socket send(String request, String rest) throws IOException {
        var socket = new Socket(LOOPBACK, pages.port());
        sockets.add(socket);
        socket.setSoTimeout(120_000);
        socket.getOutputStream().write((request + " HTTP/1.1\r\n" + rest).getBytes(UTF_8));
        return socket;
    }

    private Socket send(String request) throws IOException {
        return send(request, "Host: node1:9010\r\n\r\n");
    }

    private static String readAll(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }

    private static void readUntil(Socket socket, String end) throws IOException {
        var text = new StringBuilder();
        while (!text.toString().endsWith(end)) {
            int next = socket.getInputStream().read();
            assertThat(next).as("the connection ended after: %s", text).isNotNegative();
            text.append((char) next);
        }
    }

    @Test
    void before_setup_browsers_get_html_and_api_clients_get_json() throws IOException {
        assertThat(readAll(send("GET /%3Cscript%3E")))
                .startsWith("HTTP/1.1 503")
                .contains("text/html", "<pre>safekit webservercfg</pre>")
                .doesNotContain("script");
        String problem = readAll(send("POST /api/v1.0/modules"));
        assertThat(problem).startsWith("HTTP/1.1 503").contains("application/problem+json");
        assertThat(JSON.std.mapFrom(problem.substring(problem.indexOf('{'))))
                .containsEntry("status", 503)
                .containsEntry("commands", List.of("safekit webservercfg"));
    }

    @ParameterizedTest
    @CsvSource({
        "Node1.Example.com:9010, node1.example.com",
        "node1.example.com, node1.example.com",
        "[fd00::1]:9010, [fd00::1]",
        "other.example, 127.0.0.1",
        "node1.example.com@other.example, 127.0.0.1",
        "'', 127.0.0.1"
    })
    void a_redirect_leads_only_to_this_node(String header, String host) throws IOException {
        route = new WebRoute.Redirect(9453, List.of("node1.example.com", "fd00::1"));

        assertThat(readAll(send("POST /a%0d%0ab?c=d%20e", "Host: " + header + "\r\n\r\n")))
                .startsWith("HTTP/1.1 307")
                .contains("Location: https://" + host + ":9453/a%0d%0ab?c=d%20e\r\n");
        assertThat(readAll(send(PROBE))).startsWith("HTTP/1.1 200");
    }

    @ParameterizedTest
    @CsvSource({
        "Content-Length: 5||hello",
        "Transfer-Encoding: chunked||2|he|3|llo|0||",
    })
    void the_relay_passes_a_request_and_replaces_the_headers_that_only_it_may_set(String body)
            throws IOException {
        useRelay();
        String headers =
                "Host: node1:9010|Origin: http://node1:9010|x-relay-token: forged|"
                        + "X-Forwarded-For: forged|X-Forwarded-Host: forged|Forwarded: forged|";

        String answer = readAll(send("PUT /a%2Fb?c=%26", (headers + body).replace("|", "\r\n")));

        assertThat(answer)
                .startsWith("HTTP/1.1 401")
                .contains("Set-cookie: a=1\r\n", "Set-cookie: b=2\r\n", "PUT /a%2Fb?c=%26 ")
                .contains("X-relay-token=[secret]", "X-forwarded-for=[127.0.0.1]")
                .contains("X-forwarded-host=[node1:9010]", "Origin=[http://node1:9010]")
                .doesNotContain("forged")
                .endsWith("body=hello");
    }

    @Test
    void stopped_service_gives_503_and_invalid_method_400() throws IOException {
        useRelay();
        assertThat(readAll(send("G(T /"))).startsWith("HTTP/1.1 400");
        service.stop(0);
        assertThat(readAll(send("GET /"))).startsWith("HTTP/1.1 503").contains("webserver status");
    }

    @Test
    void truncated_response_does_not_look_complete() throws IOException {
        useRelay();
        Socket client = send("GET /events");
        readUntil(client, "first\r\n");

        service.stop(0);

        assertThat(readAll(client)).isEmpty();
    }

    @Test
    void relayed_requests_leave_connections_for_the_probe() throws IOException {
        useRelay();
        for (int i = 0; i < HttpRelay.MAX_REQUESTS; i++) {
            readUntil(send("GET /events"), "first");
        }

        assertThat(readAll(send("GET /events"))).startsWith("HTTP/1.1 503").contains("Too many");
        assertThat(readAll(send(PROBE))).startsWith("HTTP/1.1 200");
    }

    @Test
    @Tag("slow")
    void stalled_client_is_dropped_while_another_stream_continues() throws Exception {
        useRelay();
        Socket reader = send("GET /events");
        readUntil(reader, "first");
        long begin = System.nanoTime();

        Socket _ = send("GET /flood");

        assertThat(floodEnded.get(60, TimeUnit.SECONDS)).isNotNull();
        assertThat(System.nanoTime() - begin).isGreaterThan(TimeUnit.SECONDS.toNanos(10));
        emit(streams.getFirst(), "second");
        readUntil(reader, "second");
    }
}
