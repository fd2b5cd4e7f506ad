package safekit.web.rest;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.Operation;
import safekit.api.Problem.Code;
import safekit.api.catalog.HistoryOperations;
import safekit.api.catalog.SupportOperations;
import safekit.api.config.ArchivePiece;
import safekit.api.config.FileContent;
import safekit.api.web.GatewayOperations;
import safekit.web.daemon.DaemonCall;
import safekit.web.daemon.Safeadmin;
import safekit.web.http.Exchange;
import safekit.web.http.HttpProblem;
import safekit.web.http.Json;
import safekit.web.http.Urls;
import safekit.web.route.OpenApi;
import safekit.web.route.Route;
import safekit.web.route.Routes;

/** Answers the requests below {@link Routes#BASE}. Thread-safe. */
public final class RestApi {
    /** A result that is longer is passed on while it arrives. */
    private static final int BUFFERED_BYTES = 16 << 10;

    /** The end of a long result waits for the warnings, which are inserted there. */
    private static final int HELD_BACK_BYTES = 8;

    /** A reverse proxy may accept only 4 KiB of headers. */
    private static final int MISSING_CHARS = 1000;

    private final Safeadmin safeadmin;
    private final Uploads uploads;

    public RestApi(Safeadmin safeadmin) {
        this.safeadmin = safeadmin;
        uploads = new Uploads(safeadmin);
    }

    /**
     * @param path the segments that follow {@link Routes#BASE}
     */
    public void serve(Exchange exchange, List<String> path) throws HttpProblem, IOException {
        if (path.equals(List.of("openapi.json"))) {
            exchange.requireMethod(List.of("GET"));
            exchange.send(200, Exchange.JSON, OpenApi.json());
            return;
        }
        if (path.equals(List.of("commands"))) {
            CommandRelay.serve(safeadmin, exchange);
            return;
        }
        boolean prefixed = path.size() > 2 && path.getFirst().equals("nodes");
        Routes.Match match = match(exchange, prefixed ? path.subList(2, path.size()) : path);
        Route route = match.route();
        String node = prefixed ? otherNode(exchange, route.operation(), path.get(1)) : null;
        try (Uploads.Body body = uploads.open(exchange, route)) {
            ApiRequest request = ApiRequest.read(exchange, match, node, body.read());
            switch (route.style()) {
                case JOB -> Jobs.start(safeadmin, exchange, request, body::close);
                case JOB_STATUS -> Jobs.show(safeadmin, exchange, request);
                case EVENTS -> EventStream.serve(safeadmin, exchange, request);
                case ARCHIVE -> sendArchive(exchange, request);
                case FILE -> sendFile(exchange, request);
                case LOG -> sendLog(exchange, request);
                case RESULT -> sendResult(exchange, request);
            }
        }
    }

    private static Routes.Match match(Exchange exchange, List<String> path) throws HttpProblem {
        Map<String, Routes.Match> byMethod = Routes.find(path);
        Routes.Match match = byMethod.get(exchange.method());
        if (match == null && !byMethod.isEmpty()) {
            exchange.requireMethod(List.copyOf(byMethod.keySet()));
        }
        if (match == null) {
            throw new HttpProblem(Code.NOT_FOUND, "the API has no such path")
                    .advise("see /swagger-ui for the list of paths");
        }
        return match;
    }

    /** Null if the name is that of this node. */
    private static @Nullable String otherNode(
            Exchange exchange, Operation<?> operation, String name) throws HttpProblem {
        if (name.equalsIgnoreCase(exchange.settings().node())) {
            return null;
        }
        if (!name.matches("[^*,/:\\[\\]\\s\\p{Cntrl}]+")) {
            throw HttpProblem.invalid("/nodes must be followed by the name of one node");
        }
        // For an operation that coordinates nodes, safeadmin would read the name as a target.
        if (operation.is(Operation.Trait.COORDINATES_NODES)
                || operation.is(Operation.Trait.THIS_NODE_ONLY)
                || operation.equals(GatewayOperations.ME)) {
            throw HttpProblem.invalid("this request cannot be passed on to another node")
                    .advise("leave out /nodes/" + name + ", or connect to that node");
        }
        return name;
    }

    private DaemonCall call(Exchange exchange, ApiRequest request) throws HttpProblem {
        return safeadmin.call(exchange, request.envelope(), request.arguments());
    }

    private void sendResult(Exchange exchange, ApiRequest request) throws HttpProblem, IOException {
        byte[] result;
        try (DaemonCall call = call(exchange, request)) {
            if (request.route().isLongRunning()) {
                call.setTimeout(Duration.ofSeconds(Route.MAX_WAIT_SECONDS + 10));
            }
            var pending = new ByteArrayOutputStream();
            for (byte[] data = call.nextData(); data != null; data = call.nextData()) {
                pending.writeBytes(data);
                if (pending.size() > BUFFERED_BYTES
                        && (exchange.hasResponded()
                                || DaemonCall.isResult(pending.toByteArray()))) {
                    int ready = pending.size() - HELD_BACK_BYTES;
                    byte[] bytes = pending.toByteArray();
                    exchange.write(Exchange.JSON, Arrays.copyOf(bytes, ready));
                    pending.reset();
                    pending.write(bytes, ready, HELD_BACK_BYTES);
                }
            }
            if (exchange.hasResponded()) {
                exchange.write(
                        Exchange.JSON, withDiagnostics(pending.toByteArray(), call.diagnostics()));
                return;
            }
            result = withDiagnostics(call.checked(pending.toByteArray()), call.diagnostics());
        }
        // Only now, so that the connection is back in the pool before the client's next request.
        exchange.send(200, Exchange.JSON, result);
    }

    /**
     * Without a job, this is the only place for a warning, such as that a node was not reached.
     *
     * @param end a JSON object, or its last bytes
     */
    static byte[] withDiagnostics(byte[] end, List<String> lines) {
        int brace = new String(end, StandardCharsets.ISO_8859_1).lastIndexOf('}');
        if (lines.isEmpty() || brace < 1) {
            return end;
        }
        byte[] member = Json.write(Map.of("diagnostics", lines));
        var merged = new ByteArrayOutputStream();
        merged.write(end, 0, brace);
        if (end[brace - 1] != '{') {
            merged.write(',');
        }
        merged.write(member, 1, member.length - 2);
        merged.write(end, brace, end.length - brace);
        return merged.toByteArray();
    }

    private void sendLog(Exchange exchange, ApiRequest request) throws HttpProblem, IOException {
        String type = exchange.negotiate(Exchange.JSON, LogDownload.TEXT, LogDownload.CSV);
        if (type.equals(Exchange.JSON)) {
            sendResult(exchange, request);
        } else {
            LogDownload.serve(safeadmin, exchange, request, type);
        }
    }

    private void sendFile(Exchange exchange, ApiRequest request) throws HttpProblem, IOException {
        byte[] json = safeadmin.fetch(exchange, request.envelope(), request.arguments());
        FileContent file = Json.readAnswer(FileContent.class, json);
        exchange.setHeader("ETag", "\"" + file.signature().replaceAll("\\W", "") + "\"");
        if (exchange.negotiate(Exchange.JSON, Exchange.BINARY).equals(Exchange.JSON)) {
            exchange.send(200, Exchange.JSON, json);
        } else {
            exchange.setFileName(file.name().substring(file.name().lastIndexOf('/') + 1));
            exchange.send(200, Exchange.BINARY, file.content());
        }
    }

    private static String archiveName(Arguments<?> arguments) {
        if (arguments.operation().equals(HistoryOperations.DOWNLOAD)) {
            return arguments.moduleName() + ".tar";
        }
        if (!arguments.operation().equals(SupportOperations.DOWNLOAD)) {
            return arguments.moduleName() + ".safe";
        }
        String node = arguments.text(SupportOperations.NODE);
        String prefix = node.matches("[\\w.-]+") ? node + "_" : "";
        return "snapshot_" + prefix + arguments.moduleName() + ".zip";
    }

    private static String missing(List<String> warnings) {
        String text = String.join("\n", warnings).replaceAll("(?m)^Warning: ", "");
        return Urls.encode(
                text.length() > MISSING_CHARS ? text.substring(0, MISSING_CHARS) + "..." : text);
    }

    private void sendArchive(Exchange exchange, ApiRequest request)
            throws HttpProblem, IOException {
        try (DaemonCall call = call(exchange, request)) {
            boolean isSnapshot = request.route().operation().equals(SupportOperations.DOWNLOAD);
            if (isSnapshot) {
                call.setTimeout(
                        exchange.limits().daemonTimeout().plus(SupportOperations.MAX_SILENCE));
            }
            for (byte[] item = call.nextItem(); item != null; item = call.nextItem()) {
                ArchivePiece piece = Json.readAnswer(ArchivePiece.class, item);
                if (!exchange.hasResponded()) {
                    exchange.setFileName(archiveName(request.arguments()));
                    if (piece.size() != 0) {
                        exchange.setHeader("Content-Length", Long.toString(piece.size()));
                    } else { // Without chunks, a failure would look like the end.
                        exchange.setHeader("Transfer-Encoding", "chunked");
                    }
                    if (isSnapshot && !call.diagnostics().isEmpty()) {
                        exchange.setHeader("X-Snapshot-Missing", missing(call.diagnostics()));
                    }
                }
                exchange.write(request.route().archiveType(), piece.content());
                call.setTimeout(exchange.limits().daemonTimeout());
            }
        }
    }
}
