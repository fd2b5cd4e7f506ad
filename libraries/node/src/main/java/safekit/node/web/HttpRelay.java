package safekit.node.web;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import safekit.linux.concurrent.Interrupts;

/**
 * Forwards plain HTTP requests to the web service's loopback port and streams the responses back,
 * with one buffer per request. It limits its connections so that some remain for the health check.
 * Thread-safe.
 */
final class HttpRelay implements AutoCloseable {
    static final int MAX_REQUESTS = 100;

    private static final System.Logger LOG = System.getLogger(HttpRelay.class.getName());
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);
    private static final int BUFFER_BYTES = 8192;
    private static final Set<Integer> WITHOUT_BODY = Set.of(204, 304);

    /** Hop-by-hop headers, and those that only the relay may set. */
    private static final Set<String> NOT_FORWARDED =
            Set.of(
                    "connection",
                    "content-length",
                    "expect",
                    "forwarded",
                    "host",
                    "http2-settings",
                    "keep-alive",
                    "te",
                    "trailer",
                    "transfer-encoding",
                    "upgrade",
                    "x-relay-token");

    private static final WebRoute.Unavailable BUSY =
            new WebRoute.Unavailable(
                    "Too many plain HTTP requests are open",
                    "Try again later, or change to HTTPS, which allows more",
                    "safekit webservercfg --https");

    private final Semaphore slots = new Semaphore(MAX_REQUESTS);
    private final ScheduledExecutorService timer;
    private final HttpClient client =
            HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .connectTimeout(Duration.ofSeconds(5))
                    .build();

    HttpRelay(ScheduledExecutorService timer) {
        this.timer = timer;
    }

    /** Returns null when the exchange has been answered, and otherwise the reason why not. */
    @Nullable WebRoute forward(HttpExchange exchange, WebRoute.Relay target) throws IOException {
        HttpRequest request;
        try {
            request = request(exchange, target);
        } catch (IllegalArgumentException invalid) {
            Page.Response.plain(Page.BAD_REQUEST, "The request has an invalid method or header.\n")
                    .send(exchange);
            return null;
        }
        if (!slots.tryAcquire()) {
            return BUSY;
        }
        try {
            HttpResponse<InputStream> response =
                    Interrupts.orFail("the relay", () -> send(request));
            if (response == null) {
                return WebRoute.NOT_RUNNING;
            }
            respond(exchange, response);
            return null;
        } finally {
            slots.release();
        }
    }

    private static HttpRequest request(HttpExchange exchange, WebRoute.Relay target) {
        String url = "http://127.0.0.1:" + target.port() + WebEntrance.pathAndQuery(exchange);
        var request =
                HttpRequest.newBuilder(URI.create(url))
                        .method(exchange.getRequestMethod(), body(exchange));
        Headers headers = exchange.getRequestHeaders();
        forwardHeaders(headers, request::header);
        for (String host : headers.getOrDefault("Host", List.of())) {
            request.header("X-Forwarded-Host", host);
        }
        return request.header("X-Relay-Token", target.token())
                .header(
                        "X-Forwarded-For",
                        WebEntrance.literal(exchange.getRemoteAddress().getAddress()))
                .build();
    }

    private static void forwardHeaders(
            Map<String, List<String>> from, BiConsumer<String, String> to) {
        for (var header : from.entrySet()) {
            if (isForwarded(header.getKey())) {
                header.getValue().forEach(value -> to.accept(header.getKey(), value));
            }
        }
    }

    private static boolean isForwarded(String header) {
        String name = header.toLowerCase(Locale.ROOT);
        return !NOT_FORWARDED.contains(name)
                && !name.startsWith("x-forwarded-")
                && !name.startsWith("proxy-");
    }

    private static BodyPublisher body(HttpExchange exchange) {
        Headers headers = exchange.getRequestHeaders();
        BodyPublisher stream = BodyPublishers.ofInputStream(exchange::getRequestBody);
        if (headers.containsKey("Transfer-Encoding")) {
            return stream;
        }
        String declared = headers.getFirst("Content-Length");
        long length = declared == null ? 0 : Long.parseLong(declared);
        return length == 0 ? BodyPublishers.noBody() : BodyPublishers.fromPublisher(stream, length);
    }

    /** Returns null if the service does not answer. */
    private @Nullable HttpResponse<InputStream> send(HttpRequest request)
            throws InterruptedException {
        try {
            return client.send(request, HttpResponse.BodyHandlers.ofInputStream());
        } catch (IOException failure) {
            // Clients can cause this by ending an upload, so it must not fill the log.
            LOG.log(System.Logger.Level.DEBUG, "a relayed request failed: {0}", failure);
            return null;
        }
    }

    /**
     * After a failure the exchange is not closed, because that would mark a truncated response as
     * complete. The server drops the connection instead.
     */
    private void respond(HttpExchange exchange, HttpResponse<InputStream> response)
            throws IOException {
        try (InputStream body = response.body()) {
            Headers headers = exchange.getResponseHeaders();
            forwardHeaders(response.headers().map(), headers::add);
            // An idle connection would count against the server's limit.
            headers.set("Connection", "close");
            int status = response.statusCode();
            long length = response.headers().firstValueAsLong("Content-Length").orElse(-1);
            if (length == 0
                    || exchange.getRequestMethod().equals("HEAD")
                    || WITHOUT_BODY.contains(status)) {
                withTimeout(() -> exchange.sendResponseHeaders(status, -1));
            } else {
                withTimeout(() -> exchange.sendResponseHeaders(status, Math.max(0, length)));
                copy(body, exchange.getResponseBody());
            }
            withTimeout(exchange::close);
        }
    }

    private void copy(InputStream from, OutputStream to) throws IOException {
        withTimeout(to::flush);
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
            int length = count;
            withTimeout(() -> {
                to.write(buffer, 0, length);
                to.flush();
            });
        }
    }

    private interface Write {
        void run() throws IOException;
    }

    /** Interrupts a write to a client that has stopped reading, which closes the connection. */
    private void withTimeout(Write write) throws IOException {
        var alarm = new Alarm();
        Future<?> pending =
                timer.schedule(alarm::ring, WRITE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        try {
            write.run();
        } finally {
            alarm.disarm();
            pending.cancel(false);
        }
    }

    /** Interrupts the thread that has created it, but never after it was disarmed. */
    private static final class Alarm {
        private @Nullable Thread thread = Thread.currentThread();

        synchronized void ring() {
            if (thread != null) {
                thread.interrupt();
            }
        }

        synchronized void disarm() {
            thread = null;
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
