package safekit.lab.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import safekit.lab.acceptance.ApiContract.Endpoint;
import safekit.lab.acceptance.WebClient.Response;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tries each operation of the OpenAPI description as each caller. Queries read the real module, so
 * that real results are validated. Actions name a module or a node that does not exist, which the
 * service notices only after it has checked the role.
 *
 * @param module a module that runs
 * @param ownAddress the address of the node that is asked
 */
record AccessTable(ApiContract contract, String module, String ownAddress) {
    private static final List<String> ROLES = List.of("Monitor", "Control", "Admin");
    private static final String ABSENT = "absent";

    /** Actions that cannot be sent to another node, and do no harm with these arguments. */
    private static final Set<String> RUN_HERE =
            Set.of("init", "init questions", "init verify", "cluster invite", "cluster join");

    /** Neither can these, which do nothing with a name that no target can have. */
    private static final String TARGETS = "/notifications/(test|\\w+/\\{name})";

    /**
     * @param role null without a valid credential
     */
    record Caller(String name, @Nullable String role, WebClient client) {}

    /** The cells whose response is wrong. */
    List<String> deviations(List<Caller> callers) {
        var deviations = new ArrayList<String>();
        for (Endpoint endpoint : contract.endpoints()) {
            for (Caller caller : callers) {
                Response response =
                        caller.client()
                                .send(
                                        endpoint.method(),
                                        target(endpoint),
                                        WebClient.JSON,
                                        body(endpoint, caller));
                var faults = new ArrayList<>(contract.violations(endpoint, response));
                if (!isExpected(endpoint, caller, response)) {
                    faults.add(response.status() + " " + response.body());
                }
                if (!faults.isEmpty()) {
                    deviations.add(endpoint + " as " + caller.name() + ": " + faults);
                }
            }
        }
        return deviations;
    }

    private static boolean isExpected(Endpoint endpoint, Caller caller, Response response) {
        if (caller.role() == null) {
            return response.status() == 401;
        }
        if (ROLES.indexOf(caller.role()) < ROLES.indexOf(endpoint.role())) {
            return response.status() == 403;
        }
        // A job has passed the role check, even if it fails because of a wrong invitation code.
        return response.status() < 400
                || (response.status() == 403 && response.json().has("job"))
                || !Set.of("UNAUTHENTICATED", "FORBIDDEN", "THROTTLED", "BUSY", "INTERNAL")
                        .contains(response.json().path("code").asString());
    }

    private String target(Endpoint endpoint) {
        String path = endpoint.path();
        var query = new StringJoiner("&", "?", "").setEmptyValue("");
        for (JsonNode parameter : endpoint.description().path("parameters")) {
            String name = parameter.get("name").asString();
            String value = replacements(endpoint).get(name);
            if (value == null && parameter.path("required").asBoolean()) {
                value = parameter.get("example").asString();
            }
            if (value != null && parameter.get("in").asString().equals("path")) {
                path = path.replace("{" + name + "}", value);
            } else if (value != null) {
                query.add(name + "=" + URLEncoder.encode(value, UTF_8));
            }
        }
        return WebClient.API + (needsAbsentNode(endpoint) ? "/nodes/" + ABSENT : "") + path + query;
    }

    private Map<String, String> replacements(Endpoint endpoint) {
        String name = endpoint.path().matches(TARGETS) ? "in~valid" : ABSENT;
        return endpoint.method().equals("GET")
                ? Map.of("module", module, "seconds", "1")
                : Map.of("module", ABSENT, "name", name, "nodes", ABSENT, "wait", "60");
    }

    /** Unless an action is known to be harmless, it gets no node on which it could run. */
    private static boolean needsAbsentNode(Endpoint endpoint) {
        return !endpoint.method().equals("GET")
                && !endpoint.path().matches("/(me|modules|users|apikey)\\b.*")
                && !endpoint.path().matches(TARGETS)
                && !json(endpoint).at("/schema/properties").has("nodes")
                && !RUN_HERE.contains(endpoint.operation());
    }

    private byte[] body(Endpoint endpoint, Caller caller) {
        JsonNode json = json(endpoint);
        if (json.isMissingNode()) {
            return new byte[0];
        }
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        json.path("example").properties().forEach(each -> body.set(each.getKey(), each.getValue()));
        if (caller.role() != null) {
            body.remove("current"); // A wrong password would count as a failed login.
        }
        Map.of("module", ABSENT, "name", ABSENT, "address", ownAddress)
                .forEach((name, value) -> {
                    if (body.has(name)) {
                        body.put(name, value);
                    }
                });
        if (json.at("/schema/properties").has("nodes")) {
            body.put("nodes", ABSENT);
        }
        return body.toString().getBytes(UTF_8);
    }

    private static JsonNode json(Endpoint endpoint) {
        return endpoint.description().path("requestBody").path("content").path(WebClient.JSON);
    }
}
