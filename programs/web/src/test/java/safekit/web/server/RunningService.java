package safekit.web.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import safekit.api.Problem;
import safekit.api.Role;
import safekit.api.web.SessionInfo;
import safekit.api.web.WebSettings;
import safekit.api.web.WebSettings.Login;
import safekit.api.web.WebSettings.Transport;
import safekit.web.http.HttpProblem;
import safekit.web.http.Json;
import safekit.web.http.Limits;
import safekit.web.http.ProblemDetails;

/** The web service in plain HTTP mode, with a client that acts as safeadmin's relay. */
final class RunningService implements AutoCloseable {
    static final String API = "/api/v1.0";
    static final String HOST = "node1:9010";
    static final String CLIENT = "192.0.2.7";
    static final String JSON = "application/json";
    static final SessionInfo ADMIN = new SessionInfo("admin", Role.ADMIN, null, null);

    /** The standard limits, with a heartbeat that tests can wait for. */
    static final Limits LIMITS = limits(300, Duration.ofHours(1), Duration.ofHours(1));

    final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    ScriptedDaemon daemon;
    private final Path socket;
    private final WebServer server;
    private ScriptedDaemon.Call subscription;
    private ScriptedDaemon.Call listening;

    RunningService(Path directory, Limits limits) throws IOException, InterruptedException {
        socket = directory.resolve("socket");
        daemon = new ScriptedDaemon(socket);
        server = new WebServer(socket, directory.resolve("console"), limits);
        var run =
                new FutureTask<>(() -> {
                    server.run();
                    return true;
                });
        Thread.ofPlatform().daemon().start(run);
        subscription = daemon.next("web settings");
        subscription.emit(plain(Login.PASSWORD, false));
        listening = daemon.next("web listening");
    }

    static Limits limits(int perAddress, Duration clientTimeout, Duration daemonTimeout) {
        return new Limits(
                700,
                perAddress,
                600,
                perAddress,
                clientTimeout,
                Duration.ofMillis(100),
                daemonTimeout);
    }

    static WebSettings plain(Login login, boolean options) {
        List<String> names = List.of("node1", "2001:db8:0:0:0:0:0:1");
        return new WebSettings(
                "node1", Transport.HTTP, 9453, login, names, null, options, options, "warn", null);
    }

    void publish(WebSettings settings) {
        subscription.emit(settings);
    }

    ScriptedDaemon.Call listening() {
        return listening;
    }

    /** Waits for the next report of the port. */
    ScriptedDaemon.Call nextListening() throws InterruptedException {
        listening = daemon.next("web listening");
        return listening;
    }

    /** Applies settings and waits until they are in force, by making the service listen anew. */
    void reconfigure(WebSettings settings) throws InterruptedException {
        publish(
                new WebSettings(
                        "node1",
                        Transport.NONE,
                        9453,
                        Login.NONE,
                        List.of(),
                        null,
                        false,
                        false,
                        "warn",
                        "off"));
        assertThat(listening.isClosedSoon()).isTrue();
        publish(settings);
        nextListening();
    }

    void startDaemonAgain() throws IOException, InterruptedException {
        daemon = new ScriptedDaemon(socket);
        subscription = daemon.next("web settings");
        publish(plain(Login.PASSWORD, false));
        nextListening();
    }

    int port() {
        return Integer.parseInt(listening.value("port"));
    }

    /**
     * @param headers names and values in turn
     */
    HttpRequest.Builder request(String path, String... headers) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + path))
                        .header("X-Relay-Token", listening.value("token"))
                        .header("X-Forwarded-For", CLIENT)
                        .header("X-Forwarded-Host", HOST);
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        return request;
    }

    HttpResponse<String> get(String path, String... headers)
            throws IOException, InterruptedException {
        return client.send(request(path, headers).build(), BodyHandlers.ofString());
    }

    /** The body is JSON unless the headers give another type. */
    HttpResponse<String> send(String method, String path, String body, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = request(path, headers);
        if (!List.of(headers).contains("Content-Type")) {
            request.header("Content-Type", JSON);
        }
        return client.send(
                request.method(method, BodyPublishers.ofString(body)).build(),
                BodyHandlers.ofString());
    }

    HttpResponse<String> post(String path, String body, String... headers)
            throws IOException, InterruptedException {
        return send("POST", path, body, headers);
    }

    /** Sends a request line and the relay's headers, followed by this text as it is. */
    Socket raw(String requestLine, String rest) throws IOException {
        var connection = new Socket(InetAddress.getLoopbackAddress(), port());
        connection.setSoTimeout(120_000);
        String head =
                String.join(
                        "\r\n",
                        requestLine + " HTTP/1.1",
                        "Host: localhost",
                        "Connection: close",
                        "X-Relay-Token: " + listening.value("token"),
                        "X-Forwarded-For: " + CLIENT,
                        "X-Forwarded-Host: " + HOST,
                        rest);
        connection.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
        return connection;
    }

    String rawResponse(String requestLine, String rest) throws IOException {
        try (Socket connection = raw(requestLine, rest)) {
            return new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Checks that the response is an RFC 9457 problem, and returns it. */
    static ProblemDetails problem(HttpResponse<String> response, int status, Problem.Code code)
            throws HttpProblem {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.headers().firstValue("Content-Type"))
                .hasValue(ProblemDetails.MEDIA_TYPE);
        ProblemDetails problem =
                Json.readAnswer(
                        ProblemDetails.class, response.body().getBytes(StandardCharsets.UTF_8));
        assertThat(problem.status()).isEqualTo(status);
        assertThat(problem.code()).isEqualTo(code);
        return problem;
    }

    @Override
    public void close() throws IOException {
        client.shutdownNow();
        server.close();
        daemon.close();
    }
}
