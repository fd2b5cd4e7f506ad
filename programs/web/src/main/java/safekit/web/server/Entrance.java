package safekit.web.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.logging.Level;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.NanoTime;
import org.jspecify.annotations.Nullable;
import safekit.api.Problem.Code;
import safekit.api.web.WebSettings;
import safekit.web.http.Exchange;
import safekit.web.http.Exchange.Client;
import safekit.web.http.HttpProblem;
import safekit.web.http.Limits;
import safekit.web.page.Site;

/** Receives every request: identifies the client, applies the common checks, and reports errors. */
final class Entrance extends Handler.Abstract {
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    private final Supplier<WebSettings> settings;
    private final Limits limits;
    private final @Nullable String relayToken;
    private final Connections connections;
    private final Site site;
    private final Quota requests;

    /**
     * @param relayToken null if clients connect directly
     */
    Entrance(
            Supplier<WebSettings> settings,
            Limits limits,
            @Nullable String relayToken,
            Connections connections,
            Site site) {
        this.settings = settings;
        this.limits = limits;
        this.relayToken = relayToken;
        this.connections = connections;
        this.site = site;
        requests = new Quota(limits.requests(), limits.requestsPerAddress());
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        connections.track(request);
        // Waiting for safeadmin is not the client's fault. Blocked reads and writes still time out.
        request.addIdleTimeoutListener(_ -> false);
        addSecurityHeaders(response);
        // Answering blocks, for as long as a stream lasts, so it must not take a thread of Jetty.
        Thread.ofVirtual()
                .name("request")
                .uncaughtExceptionHandler((_, error) -> callback.failed(error))
                .start(() -> answer(request, response, callback));
        return true;
    }

    private void answer(Request request, Response response, Callback callback) {
        try {
            serve(request, response);
            callback.succeeded();
        } catch (HttpProblem problem) {
            fail(request, response, callback, problem);
        } catch (IOException e) {
            if (e instanceof HttpException || e.getCause() instanceof HttpException) {
                fail(request, response, callback, problem(400));
            } else {
                callback.failed(new EofException(e));
            }
        } catch (RuntimeException e) {
            int status = e instanceof HttpException malformed ? malformed.getCode() : 500;
            if (status == 500) {
                Logs.SERVICE.log(Level.SEVERE, "failed to answer " + describe(request), e);
            }
            fail(request, response, callback, problem(status));
        }
    }

    private void serve(Request request, Response response) throws HttpProblem, IOException {
        Client client = client(request);
        if (client == null) {
            throw new HttpProblem(Code.FORBIDDEN, "this port accepts only requests from safeadmin")
                    .advise("use the HTTP port of the node, which is 9010 by default");
        }
        if (!requests.tryAcquire(client.address())) {
            throw new HttpProblem(Code.THROTTLED, "too many requests are in progress")
                    .advise("close event streams that you no longer need, and try again");
        }
        try {
            var exchange = new Exchange(request, response, settings.get(), limits, client);
            BrowserChecks.checkHost(
                    exchange, client.secure() ? Request.getLocalAddr(request) : null);
            BrowserChecks.checkOrigin(exchange);
            site.serve(exchange);
        } finally {
            requests.release(client.address());
        }
    }

    /** Null if the request should have come from safeadmin's relay, but has not. */
    private @Nullable Client client(Request request) {
        if (relayToken == null) {
            String authority = Objects.requireNonNullElse(request.getHttpURI().getAuthority(), "");
            return new Client(unbracketed(Request.getRemoteAddr(request)), authority, true);
        }
        HttpFields headers = request.getHeaders();
        String token = headers.get("X-Relay-Token");
        String address = headers.get("X-Forwarded-For");
        if (token == null
                || address == null
                || !MessageDigest.isEqual(utf8(token), utf8(relayToken))) {
            return null;
        }
        String authority = Objects.requireNonNullElse(headers.get("X-Forwarded-Host"), "");
        return new Client(unbracketed(address), authority, false);
    }

    private static String unbracketed(String address) {
        return address.replace("[", "").replace("]", "");
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static void fail(
            Request request, Response response, Callback callback, HttpProblem problem) {
        Logs.SERVICE.fine(() -> describe(request) + ": " + problem.problem().code());
        if (response.isCommitted()) {
            // Aborting shows the client that the response is incomplete.
            callback.failed(new EofException(problem));
        } else {
            String path = Objects.requireNonNullElse(request.getHttpURI().getPath(), "");
            Exchange.discardBody(request, response);
            response.write(true, Exchange.prepareError(response, problem, path), callback);
        }
    }

    private static void addSecurityHeaders(Response response) {
        response.getHeaders()
                .put("Content-Security-Policy", POLICY)
                .put("X-Content-Type-Options", "nosniff")
                .put("Referrer-Policy", "same-origin")
                .put("Cache-Control", "no-store");
    }

    /** Leaves out the query string, which can contain an authorization code. */
    private static String describe(Request request) {
        return Logs.printable(String.valueOf(request.getMethod()))
                + " "
                + Logs.printable(String.valueOf(request.getHttpURI().getPath()));
    }

    void logAccess(Request request, Response response) {
        if (settings.get().accessLog()) {
            Client client = client(request);
            Logs.ACCESS.info(
                    "%s %s %d %d bytes %d ms"
                            .formatted(
                                    client == null ? "-" : Logs.printable(client.address()),
                                    describe(request),
                                    response.getStatus(),
                                    Response.getContentBytesWritten(response),
                                    NanoTime.millisSince(request.getBeginNanoTime())));
        }
    }

    /** Gives Jetty's own errors the same form as all others. They never quote the request. */
    static boolean handleError(Request request, Response response, Callback callback) {
        addSecurityHeaders(response);
        // Jetty closes the connection, but announces that only if it has read the request line.
        if (request.getConnectionMetaData().getHttpVersion() != HttpVersion.HTTP_2) {
            response.getHeaders().put("Connection", "close");
        }
        HttpProblem problem = problem(response.getStatus());
        response.write(true, Exchange.prepareError(response, problem, ""), callback);
        return true;
    }

    private static HttpProblem problem(int status) {
        return switch (status) {
            case 414, 431 ->
                    new HttpProblem(status, Code.TOO_LARGE, "the URL and headers are too large")
                            .because("the limit is %d KiB".formatted(Limits.HEADER_BYTES >> 10));
            case 500 ->
                    new HttpProblem(Code.INTERNAL, "the web service has failed")
                            .advise("see its log with %s", "journalctl -u safewebserver");
            case 400 ->
                    HttpProblem.invalid("the request is malformed")
                            .advise(
                                    "check the headers, and the path for .., // and invalid escapes");
            default ->
                    new HttpProblem(status, Code.INVALID_ARGUMENT, "the request cannot be served")
                            .because(HttpStatus.getMessage(status));
        };
    }
}
