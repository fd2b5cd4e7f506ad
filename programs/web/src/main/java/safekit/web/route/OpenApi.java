package safekit.web.route;

import static safekit.web.route.Schemas.object;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import safekit.api.Operation;
import safekit.api.Parameter;
import safekit.api.job.JobReport;
import safekit.api.web.DataLoss;
import safekit.api.web.GatewayOperations;
import safekit.web.http.Exchange;
import safekit.web.http.Json;
import safekit.web.http.ProblemDetails;

/** Generates the OpenAPI 3.1 description of the routes. */
public final class OpenApi {
    private static final String DESCRIPTION =
            "Log in at [/login](/login), or send an API key as a Bearer token. `x-role` is the least role that may call an operation, and `x-command` is the equivalent command. The prefix `/nodes/{node}` sends a request to another node of the cluster. A result without a job has the additional member `diagnostics`, an array of strings, if the operation has printed warnings. Later versions may add members and enum values, so ignore those that you do not know.";

    private final Schemas schemas = new Schemas();

    private static final class Cached {
        static final byte[] JSON = Json.write(document());
    }

    private OpenApi() {}

    /** The document as JSON. The array is shared and must not be changed. */
    public static byte[] json() {
        return Cached.JSON;
    }

    /** The document as maps and lists. */
    static Map<String, Object> document() {
        return new OpenApi().build();
    }

    private Map<String, Object> build() {
        var paths = new LinkedHashMap<String, Map<String, Object>>();
        for (Route route : Routes.all()) {
            paths.computeIfAbsent(route.path(), _ -> object())
                    .put(route.method().toLowerCase(Locale.ROOT), operation(route));
        }
        var node = object("node", object("default", "node2"));
        var document = object("openapi", "3.1.0");
        document.put(
                "info",
                object("title", "SafeKit REST API", "version", "1.0", "description", DESCRIPTION));
        document.put(
                "servers",
                List.of(
                        object("url", Routes.BASE),
                        object("url", Routes.BASE + "/nodes/{node}", "variables", node)));
        document.put(
                "security", List.of(object("session", List.of()), object("apiKey", List.of())));
        document.put(
                "tags",
                Arrays.stream(Operation.Group.values())
                        .map(group -> object("name", group.keyword(), "description", group.title()))
                        .toList());
        document.put("paths", paths);
        document.put("components", components());
        return document;
    }

    private Map<String, Object> components() {
        var problem = object(ProblemDetails.MEDIA_TYPE, content(ProblemDetails.class));
        var cookie = object("type", "apiKey", "in", "cookie", "name", Exchange.SESSION_COOKIE);
        var bearer = object("type", "http", "scheme", "bearer");
        var components = object("securitySchemes", object("session", cookie, "apiKey", bearer));
        components.put("responses", object("Problem", response("An error (RFC 9457)", problem)));
        components.put("schemas", schemas.components());
        return components;
    }

    private Map<String, Object> operation(Route route) {
        Operation<?> operation = route.operation();
        boolean isCommand = !GatewayOperations.SUBJECT.operations().contains(operation);
        var result = object("operationId", operationId(route));
        result.put("tags", List.of(operation.group().keyword()));
        result.put("summary", sentence(operation.summary()));
        if (!operation.description().isEmpty()) {
            result.put("description", operation.description());
        }
        result.put("x-role", operation.role().title());
        result.put("x-operation", operation.name());
        result.put("x-command", isCommand ? command(route) : "");
        List<Object> parameters = parameters(route);
        if (!parameters.isEmpty()) {
            result.put("parameters", parameters);
        }
        addBody(route, result);
        result.put("responses", responses(route));
        return result;
    }

    /** {@code POST /modules/{module}/actions/swap} becomes {@code postModuleActionsSwap}. */
    private static String operationId(Route route) {
        var id = new StringBuilder(route.method().toLowerCase(Locale.ROOT));
        String path = route.path().replace("modules/{module}", "module").replace("{", "by-");
        for (String word : path.split("[^A-Za-z0-9]+", -1)) {
            id.append(sentence(word));
        }
        return id.toString();
    }

    private static String sentence(String text) {
        return text.isEmpty() ? "" : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    private static String command(Route route) {
        Operation<?> operation = route.operation();
        var words = new ArrayList<>(List.of("safekit"));
        if (operation.is(Operation.Trait.COORDINATES_NODES)) {
            words.add("-H \"*\"");
        }
        words.add(operation.name());
        for (Parameter<?> each : operation.parameters()) {
            if (each.isRequired() || route.isInPath(each.key())) {
                words.add((each.option() + " " + each.label()).strip());
            }
        }
        return String.join(" ", words).strip();
    }

    /**
     * Some parameters are tolerated by all actions, but described only where they have an effect.
     */
    private static boolean isDescribed(Route route, Parameter<?> parameter) {
        if (parameter.equals(Route.ACCEPT)) {
            return DataLoss.isPossible(route.operation());
        }
        return !parameter.equals(Route.WAIT) || route.style() != Route.Style.RESULT;
    }

    private static boolean isInBody(Route route, String name, Parameter<?> parameter) {
        return (route.method().equals("POST") || route.method().equals("PUT"))
                && !route.isInPath(name)
                && !parameter.equals(Route.WAIT);
    }

    private static List<Object> parameters(Route route) {
        var parameters = new ArrayList<Object>();
        for (var field : route.fields().entrySet()) {
            String name = field.getKey();
            Parameter<?> parameter = field.getValue();
            if (isDescribed(route, parameter) && !isInBody(route, name, parameter)) {
                boolean inPath = route.isInPath(name);
                var described = object("name", name, "in", inPath ? "path" : "query");
                if (inPath || parameter.isRequired()) {
                    described.put("required", true);
                    described.put("example", Examples.of(route, parameter));
                }
                addDescription(described, parameter);
                described.put("schema", Schemas.of(parameter));
                parameters.add(described);
            }
        }
        if (route.operation().isJob()) {
            parameters.add(header("Idempotency-Key", "A retry with this key returns the same job"));
        }
        if (route.style() == Route.Style.EVENTS && route.fields().containsKey("after")) {
            parameters.add(header("Last-Event-ID", "Resume after this event"));
        }
        return parameters;
    }

    private static void addDescription(Map<String, Object> target, Parameter<?> parameter) {
        if (!parameter.description().isEmpty()) {
            target.put("description", sentence(parameter.description()));
        }
    }

    private static Map<String, Object> header(String name, String description) {
        var header = object("name", name, "in", "header", "description", description);
        header.put("schema", object("type", "string"));
        return header;
    }

    private static void addBody(Route route, Map<String, Object> operation) {
        var properties = object();
        var example = object();
        for (var field : route.fields().entrySet()) {
            Parameter<?> parameter = field.getValue();
            if (isDescribed(route, parameter) && isInBody(route, field.getKey(), parameter)) {
                Map<String, Object> schema = Schemas.of(parameter);
                addDescription(schema, parameter);
                if (parameter.isRequired()) {
                    example.put(field.getKey(), Examples.of(route, parameter));
                    schema.put("examples", List.of(Examples.of(route, parameter)));
                }
                properties.put(field.getKey(), schema);
            }
        }
        if (properties.isEmpty()) {
            return;
        }
        Map<String, Object> schema = Schemas.ofObject(properties, List.copyOf(example.keySet()));
        schema.put("additionalProperties", false);
        var types = object(Exchange.JSON, object("schema", schema, "example", example));
        var body = object("required", !example.isEmpty(), "content", types);
        if (route.upload() != null) {
            types.put(Exchange.BINARY, object());
            body.put("description", "If the body is the file itself, put the rest in the query.");
        }
        operation.put("requestBody", body);
    }

    private Map<String, Object> responses(Route route) {
        Class<?> result = route.operation().resultType();
        var responses =
                switch (route.style()) {
                    case RESULT, JOB_STATUS -> success(object(Exchange.JSON, content(result)));
                    case JOB -> jobResponses(route);
                    case ARCHIVE -> success(object(route.archiveType(), object()));
                    case FILE -> {
                        var json = content(result);
                        yield success(object(Exchange.JSON, json, Exchange.BINARY, object()));
                    }
                    case LOG -> {
                        var types = object(Exchange.JSON, content(result));
                        types.putAll(object("text/plain", object(), "text/csv", object()));
                        yield success(types);
                    }
                    case EVENTS -> {
                        var types = object("text/event-stream", content(result));
                        yield object(
                                "200", response("Events; the schema is that of their data", types));
                    }
                };
        responses.put("default", object("$ref", "#/components/responses/Problem"));
        return responses;
    }

    private Map<String, Object> jobResponses(Route route) {
        Class<?> result = route.operation().resultType();
        var typedResult = object("properties", object("result", schemas.reference(result)));
        var ended = object("allOf", List.of(schemas.reference(JobReport.class), typedResult));
        if (route.operation().hasDryRun()) {
            ended = object("anyOf", List.of(ended, schemas.reference(result)));
        }
        var started =
                response("The job has started", object(Exchange.JSON, content(JobReport.class)));
        started.put("headers", object("Location", object("schema", object("type", "string"))));
        var types = object(Exchange.JSON, object("schema", ended));
        return object("200", response("With wait: the job has ended", types), "202", started);
    }

    private Map<String, Object> content(Class<?> record) {
        return object("schema", schemas.reference(record));
    }

    private static Map<String, Object> success(Map<String, Object> types) {
        return object("200", response("The result", types));
    }

    private static Map<String, Object> response(String description, Map<String, Object> types) {
        return object("description", description, "content", types);
    }
}
