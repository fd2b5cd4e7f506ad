package safekit.node.web;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** A page that can only be read (GET and HEAD). No cache keeps it. */
@FunctionalInterface
interface Page extends HttpHandler {
    int OK = 200;
    int BAD_REQUEST = 400;
    int NOT_FOUND = 404;
    int NOT_ALLOWED = 405;

    /**
     * An answer to a request.
     *
     * @param headers those that only this answer has
     */
    record Answer(int status, String type, String text, Map<String, String> headers) {
        static Answer plain(int status, String text) {
            return new Answer(status, "text/plain; charset=utf-8", text, Map.of());
        }

        static Answer html(String text) {
            return new Answer(OK, "text/html; charset=utf-8", text, Map.of());
        }

        Answer with(String header, String value) {
            return new Answer(status, type, text, Map.of(header, value));
        }

        /** Sends this answer and closes the connection. */
        void send(HttpExchange exchange) throws IOException {
            try (exchange) {
                boolean head = exchange.getRequestMethod().equals("HEAD");
                byte[] body = text.getBytes(StandardCharsets.UTF_8);
                Headers sent = exchange.getResponseHeaders();
                sent.set("Content-Type", type);
                sent.set("Cache-Control", "no-store");
                // One connection per request: in a farm, each can reach another node.
                sent.set("Connection", "close");
                headers.forEach(sent::set);
                exchange.sendResponseHeaders(status, head ? -1 : body.length);
                if (!head) {
                    exchange.getResponseBody().write(body);
                }
            }
        }
    }

    /** Answers a request for this path with this query. */
    Answer answer(String path, String query) throws IOException;

    @Override
    default void handle(HttpExchange exchange) throws IOException {
        String method = exchange.getRequestMethod();
        String query = exchange.getRequestURI().getQuery();
        Answer answer =
                method.equals("HEAD") || method.equals("GET")
                        ? answer(exchange.getRequestURI().getPath(), query == null ? "" : query)
                        : Answer.plain(NOT_ALLOWED, "GET and HEAD only\n");
        answer.send(exchange);
    }
}
