package safekit.node.web;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** A read-only page (GET and HEAD) that must not be cached. */
@FunctionalInterface
interface Page extends HttpHandler {
    int OK = 200;
    int BAD_REQUEST = 400;
    int NOT_FOUND = 404;
    int NOT_ALLOWED = 405;

    /** {@code headers} are sent in addition to the standard ones. */
    record Response(int status, String type, String text, Map<String, String> headers) {
        static Response plain(int status, String text) {
            return new Response(status, "text/plain; charset=utf-8", text, Map.of());
        }

        static Response html(String text) {
            return new Response(OK, "text/html; charset=utf-8", text, Map.of());
        }

        Response with(String header, String value) {
            return new Response(status, type, text, Map.of(header, value));
        }

        /** Sends the response and closes the connection. */
        void send(HttpExchange exchange) throws IOException {
            try (exchange) {
                boolean head = exchange.getRequestMethod().equals("HEAD");
                byte[] body = text.getBytes(StandardCharsets.UTF_8);
                Headers responseHeaders = exchange.getResponseHeaders();
                responseHeaders.set("Content-Type", type);
                responseHeaders.set("Cache-Control", "no-store");
                // One connection per request: in a farm, each can reach another node.
                responseHeaders.set("Connection", "close");
                headers.forEach(responseHeaders::set);
                exchange.sendResponseHeaders(status, head ? -1 : body.length);
                if (!head) {
                    exchange.getResponseBody().write(body);
                }
            }
        }
    }

    Response respond(String path, String query) throws IOException;

    @Override
    default void handle(HttpExchange exchange) throws IOException {
        String method = exchange.getRequestMethod();
        String query = exchange.getRequestURI().getQuery();
        Response response =
                method.equals("HEAD") || method.equals("GET")
                        ? respond(exchange.getRequestURI().getPath(), query == null ? "" : query)
                        : Response.plain(NOT_ALLOWED, "GET and HEAD only\n");
        response.send(exchange);
    }
}
