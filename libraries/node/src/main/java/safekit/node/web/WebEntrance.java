package safekit.node.web;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.node.web.Page.Response;

/** Handles every path that is not a public page, according to the current {@link WebRoute}. */
final class WebEntrance implements HttpHandler, AutoCloseable {
    private static final int TEMPORARY_REDIRECT = 307;
    private static final int UNAVAILABLE = 503;

    private final Supplier<WebRoute> route;
    private final ScheduledExecutorService timer;

    /** Created at first use, because most nodes never need its HTTP client. */
    private @Nullable HttpRelay relay;

    WebEntrance(Supplier<WebRoute> route, ScheduledExecutorService timer) {
        this.route = route;
        this.timer = timer;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        // The server routes by the decoded path, and %2F@host/ after an authority names another
        // host.
        if (!exchange.getRequestURI().getRawPath().startsWith("/")) {
            Response.plain(Page.BAD_REQUEST, "The path must begin with a slash.\n").send(exchange);
            return;
        }
        switch (route.get()) {
            case WebRoute.Unavailable reason -> refuse(exchange, reason);
            case WebRoute.Redirect target -> redirect(exchange, target);
            case WebRoute.Relay target -> {
                if (relay().forward(exchange, target) instanceof WebRoute.Unavailable reason) {
                    refuse(exchange, reason);
                }
            }
        }
    }

    private synchronized HttpRelay relay() {
        if (relay == null) {
            relay = new HttpRelay(timer);
        }
        return relay;
    }

    private static void redirect(HttpExchange exchange, WebRoute.Redirect target)
            throws IOException {
        String header = exchange.getRequestHeaders().getFirst("Host");
        String host =
                Objects.requireNonNullElse(header, "")
                        .toLowerCase(Locale.ROOT)
                        .replaceFirst(":[0-9]*$", "")
                        .replaceFirst("^\\[(.*)]$", "$1");
        if (!target.hostNames().contains(host)) {
            // Prevent an open redirect.
            host = literal(exchange.getLocalAddress().getAddress());
        }
        String authority = (host.contains(":") ? "[" + host + "]" : host) + ":" + target.port();
        String location = "https://" + authority + pathAndQuery(exchange);
        Response.plain(TEMPORARY_REDIRECT, "The SafeKit web service uses HTTPS.\n")
                .with("Location", location)
                .send(exchange);
    }

    /** The address without an IPv6 scope. */
    static String literal(InetAddress address) {
        return address.getHostAddress().replaceFirst("%.*", "");
    }

    /** The path and the query of the request, percent-encoded. */
    static String pathAndQuery(HttpExchange exchange) {
        URI uri = URI.create(exchange.getRequestURI().toASCIIString());
        return uri.getRawPath() + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery());
    }

    private static void refuse(HttpExchange exchange, WebRoute.Unavailable reason)
            throws IOException {
        String path = exchange.getRequestURI().getPath();
        boolean api = path.equals("/api") || path.startsWith("/api/");
        String type = api ? "application/problem+json" : "text/html; charset=utf-8";
        String template =
                api
                        ? """
                        {"type":"about:blank","title":"Service Unavailable","status":503,\
                        "detail":"%1$s","instance":"/api","code":"UNREACHABLE","cause":"",\
                        "correction":"%2$s: %3$s","commands":["%3$s"],"job":null}
                        """
                        : """
                        <!doctype html>
                        <html lang="en"><meta name="viewport" content="width=device-width">
                        <meta name="color-scheme" content="light dark">
                        <title>%1$s</title>
                        <body style="font-family:sans-serif;max-width:40rem;margin:4rem auto;padding:0 1rem">
                        <h1>%1$s</h1>
                        <p>%2$s:</p>
                        <pre>%3$s</pre>
                        </body></html>
                        """;
        String text = template.formatted(reason.message(), reason.advice(), reason.command());
        new Response(UNAVAILABLE, type, text, Map.of()).send(exchange);
    }

    @Override
    public synchronized void close() {
        if (relay != null) {
            relay.close();
        }
    }
}
