package safekit.lab.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static safekit.lab.acceptance.WebClient.API;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import safekit.lab.acceptance.AccessTable.Caller;
import safekit.lab.acceptance.WebClient.Response;
import safekit.lab.host.Await;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.Servers;
import tools.jackson.databind.JsonNode;

/**
 * The REST API of a cluster that the manual's walk-through has built from two fresh hosts. After
 * the walk-through, node2 is the primary. The last tests stop the service and switch off a node.
 */
@Tag("lab")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RestApiTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String PASSWORD = RestWalkThrough.PASSWORD;
    private static final String MODULE = API + "/modules/notes";

    private final ApiContract contract = new ApiContract();
    private Servers servers;
    private Node node1;
    private Node node2;
    private RestWalkThrough walkThrough;
    private WebClient anonymous;
    private WebClient admin;
    private String apiKey;

    @RegisterExtension final FailureReport report = new FailureReport(() -> servers.nodes());

    @BeforeAll
    void followTheManual(@TempDir Path workstation) throws Exception {
        servers = Servers.installed(2, "notes", (_, _) -> {}, "default");
        node1 = servers.nodes().getFirst();
        node2 = servers.nodes().getLast();
        walkThrough = RestWalkThrough.run(servers, workstation);
        anonymous = WebClient.of(servers.lab(), node1);
        admin = anonymous.loggedIn("admin", PASSWORD);
        Response created = admin.post(API + "/apikey/Control/deploy", "{}").hasStatus(200);
        apiKey = created.json().get("token").asString();
    }

    @AfterAll
    void close() {
        if (servers != null) {
            servers.close();
        }
    }

    private String address(Node node) {
        return node.host().address(servers.lab().lans().getFirst());
    }

    @Test
    @Order(1)
    void curl_builds_a_mirror_switches_it_over_and_watches_that() {
        node2.becomes("PRIM Ready");
        node1.becomes("SECOND Ready");
        walkThrough.awaitEvent("node2", "PRIM Ready");
    }

    @Test
    @Order(2)
    void the_joined_node_accepts_the_same_password_ca_and_api_key() {
        WebClient other = anonymous.at("https://" + address(node2) + ":9453");
        Await.until("node2 serves HTTPS with the CA of node1", TIMEOUT, other::isServed);
        other.loggedIn("admin", PASSWORD).get(MODULE).hasStatus(200);
        other.with("Authorization", "Bearer " + apiKey).get(MODULE).hasStatus(200);
    }

    @Test
    @Order(3)
    void each_operation_answers_each_caller_as_the_description_says() throws IOException {
        WebClient expired = expiredSession();
        admin = anonymous.loggedIn("admin", PASSWORD);
        List<Caller> callers =
                List.of(
                        new Caller("anonymous", null, anonymous),
                        new Caller("expired session", null, expired),
                        user("Monitor"),
                        user("Control"),
                        new Caller("Admin", "Admin", admin),
                        new Caller(
                                "API key",
                                "Control",
                                anonymous.with("Authorization", "Bearer " + apiKey)));
        assertThat(contract.endpoints()).hasSizeGreaterThan(100);
        assertThat(new AccessTable(contract, "notes", address(node1)).deviations(callers))
                .isEmpty();
        assertThat(node2.state()).isEqualTo("PRIM Ready");
    }

    private Caller user(String role) {
        String user =
                "{\"name\":\"a%s\",\"role\":\"%s\",\"password\":\"%s\"}"
                        .formatted(role, role, PASSWORD);
        admin.post(API + "/users", user).hasStatus(200);
        return new Caller(role, role, anonymous.loggedIn("a" + role, PASSWORD));
    }

    private WebClient expiredSession() throws IOException {
        Path file = node1.host().path(node1.safe().resolve("web/conf/httpd.conf"));
        String usual = Files.exists(file) ? Files.readString(file) : "";
        Files.writeString(file, "Define SessionMaxAge 1\n");
        WebClient client = anonymous.loggedIn("admin", PASSWORD);
        Await.until("the session expires", TIMEOUT, () -> client.get(API + "/me").status() == 401);
        Files.writeString(file, usual);
        return client;
    }

    @Test
    @Order(4)
    void an_action_needs_the_expected_state_and_the_acceptance_of_data_loss() {
        String stop = API + "/nodes/node2/modules/notes/actions/stop?wait=60";
        Response outdated = admin.post(stop, "{\"expect\":\"SECOND\"}").hasStatus(412);
        assertThat(outdated.body()).contains("PRIM");

        String force = MODULE + "/actions/primforce?wait=60";
        assertThat(admin.post(force, "{}").hasStatus(409).body()).contains("NOT_ACCEPTED");
        // Once it is accepted, the next obstacle is that the module runs.
        assertThat(admin.post(force, "{\"accept\":[\"data-loss\"]}").hasStatus(409).body())
                .doesNotContain("NOT_ACCEPTED");
        assertThat(node2.state()).isEqualTo("PRIM Ready");
    }

    @Test
    @Order(5)
    void a_retry_with_the_same_idempotency_key_switches_over_once() {
        WebClient retrying = admin.with("Idempotency-Key", "swap-1");
        String swap = MODULE + "/actions/swap";
        ApiContract.Endpoint endpoint = contract.endpoint("POST /modules/{module}/actions/swap");
        Response started = retrying.post(swap, "{}").hasStatus(202);
        Response ended = retrying.post(swap + "?wait=100", "{}").hasStatus(200);
        assertThat(ended.header("Location")).isEqualTo(started.header("Location"));
        assertThat(contract.violations(endpoint, started)).isEmpty();
        assertThat(contract.violations(endpoint, ended)).isEmpty();
        assertThat(contract.violations(contract.endpoint("GET /level"), ended)).isNotEmpty();
        retrying.post(MODULE + "/actions/stop", "{}").hasStatus(422);
        node1.becomes("PRIM Ready");
        node2.becomes("SECOND Ready");
    }

    @Test
    @Order(6)
    void a_monitor_reads_the_layout_and_the_history_of_another_node() {
        WebClient monitor = anonymous.loggedIn("aMonitor", PASSWORD);
        String remote = API + "/nodes/node2/modules/notes";
        JsonNode layout = read(monitor, API + "/layout");
        assertThat(layout.at("/web/port").asInt()).isEqualTo(9453);
        assertThat(layout.at("/modules/0/nodes")).hasSize(2);
        read(
                monitor,
                remote + "/resources/" + layout.at("/modules/0/heartbeats/0/resource").asString());
        assertThat(sample(monitor, "", "safekit_virtual_ip_assigned")).isEqualTo(1);
        assertThat(sample(monitor, "/nodes/node2", "safekit_virtual_ip_assigned")).isZero();

        JsonNode timeline = read(monitor, remote + "/timeline");
        assertThat(Math.abs(timeline.at("/clocks/0/offsetMillis").asLong()))
                .isLessThanOrEqualTo(timeline.at("/clocks/0/errorMillis").asLong() + 1);
        JsonNode change =
                timeline.get("changes")
                        .valueStream()
                        .filter(each -> each.get("node").asString().equals("node2"))
                        .filter(each -> each.get("state").asString().equals("PRIM Ready"))
                        .findFirst()
                        .orElseThrow();
        JsonNode why = read(monitor, remote + "/why?id=" + change.get("logId"));
        assertThat(why.get("state").asString()).isEqualTo("PRIM Ready");
        assertThat(why.get("causes")).isNotEmpty();
        String range = "/log?from=%1$s&until=%1$s".formatted(change.get("time").asString());
        assertThat(read(monitor, remote + range).at("/lines/0/id")).isEqualTo(change.get("logId"));

        JsonNode script = read(monitor, remote + "/log?level=S&contains=start_prim").at("/lines/0");
        assertThat(
                        read(monitor, remote + "/log/" + script.get("id") + "/output")
                                .get("text")
                                .asString())
                .contains("start_prim");
        assertThat(read(monitor, API + "/nodes/node2/actions").get("jobs")).isNotEmpty();
    }

    @Test
    @Order(7)
    void a_switch_on_another_node_is_guarded_and_reported_with_its_remedy() {
        String outdated = "{\"expect\":\"node1=PRIM Ready,node2=STOP\"}";
        for (String action :
                List.of(
                        "actions/start-all",
                        "actions/stop-all",
                        "actions/swap",
                        "maintenance/on")) {
            admin.post(MODULE + "/" + action, outdated).hasStatus(412);
        }
        String checker = API + "/nodes/node2/modules/notes/settings/checker";
        put(checker, "{\"value\":\"off\",\"expect\":\"PRIM\"}").hasStatus(412);
        put(checker, "{\"value\":\"off\",\"expect\":\"node1=PRIM,node2=SECOND\"}").hasStatus(200);

        Await.until("status reports the switch", TIMEOUT, () -> switchedOff() != null);
        JsonNode matter = Objects.requireNonNull(switchedOff());
        assertThat(matter.at("/suspension/node").asString()).isEqualTo("node2");
        assertThat(matter.at("/suspension/author").asString()).startsWith("admin");
        assertThat(matter.at("/steps/0/action").toString())
                .isEqualTo(
                        "{\"operation\":\"checker\",\"module\":\"notes\",\"arguments\":{\"value\":\"on\"}}");
        put(checker, "{\"value\":\"on\"}").hasStatus(200);
    }

    @Test
    @Order(8)
    void both_nodes_report_the_impact_of_an_unsaved_text() {
        JsonNode saved = read(admin, MODULE + "/config/files/conf/userconfig.xml");
        String xml = new String(Base64.getDecoder().decode(saved.get("content").asString()), UTF_8);
        String slower = xml.replaceFirst("<heart\\b[^>]*>", "<heart timeout=\"77s\">");
        String body =
                "{\"content\":\"%s\"}"
                        .formatted(Base64.getEncoder().encodeToString(slower.getBytes(UTF_8)));

        assertThat(effects(body)).containsExactly("NEEDS_SECONDARY_STOP", "NEEDS_SECONDARY_STOP");
        assertThat(effects("{}")).containsExactly("LIVE", "LIVE");
        assertThat(
                        admin.post(API + "/cluster/config/impact", "{}")
                                .hasStatus(200)
                                .json()
                                .get("nodes"))
                .hasSize(2)
                .allMatch(each -> !each.has("error") && each.get("modules").isEmpty());
    }

    private List<String> effects(String body) {
        JsonNode impact = admin.post(MODULE + "/config/impact", body).hasStatus(200).json();
        return impact.findValuesAsString("effect");
    }

    private Response put(String path, String body) {
        return admin.send("PUT", path, WebClient.JSON, body.getBytes(UTF_8));
    }

    private static JsonNode read(WebClient client, String path) {
        return client.get(path).hasStatus(200).json();
    }

    private static double sample(WebClient client, String prefix, String metric) {
        return read(client, API + prefix + "/metrics")
                .get("metrics")
                .valueStream()
                .filter(each -> each.get("name").asString().equals(metric))
                .findFirst()
                .orElseThrow()
                .at("/samples/0/value")
                .asDouble();
    }

    private @Nullable JsonNode switchedOff() {
        return read(admin, API + "/status")
                .get("matters")
                .valueStream()
                .filter(each -> each.at("/suspension/kind").asString("").equals("checker"))
                .findFirst()
                .orElse(null);
    }

    @Test
    @Order(9)
    void the_command_log_names_user_and_origin_and_no_file_has_a_secret() {
        anonymous
                .with("Authorization", "Bearer " + apiKey)
                .post(API + "/nodes/node2/modules/notes/resetloop", "{}")
                .hasStatus(200);
        assertThat(node1.safekit("cmdlog").orThrow().out())
                .containsPattern("swap -m notes")
                .containsPattern("admin@web:[0-9.]+");
        assertThat(node2.safekit("cmdlog").orThrow().out())
                .containsPattern("key:deploy@web:[0-9.]+");
        String session = admin.headers().getOrDefault("Cookie", "").replace("sessionSK=", "");
        for (Node node : servers.nodes()) {
            Outcome found =
                    node.sh(
                            "grep -rlF -e '%s' -e '%s' -e '%s' var safeadmin.out safekit/web/conf"
                                    .formatted(PASSWORD, apiKey, session));
            assertThat(found.out()).isEmpty();
            assertThat(found.exit()).as(found.err()).isEqualTo(1);
        }
    }

    @Test
    @Order(10)
    void the_command_line_reaches_a_url_with_an_api_key() {
        // With another SAFEVAR, the command belongs to no cluster and has no daemon to ask.
        Outcome state =
                node2.sh(
                        "SAFEVAR=/tmp SAFEKIT_API_KEY='%s' safekit/safekit -H %s state -m notes"
                                .formatted(apiKey, anonymous.base()));
        assertThat(state.orThrow().out()).contains(anonymous.base(), "PRIM");
    }

    @Test
    @Order(11)
    void a_key_for_the_module_stops_the_secondary_and_must_accept_a_risky_prim() {
        String limits = "{\"modules\":[\"notes\"],\"expires\":\"1d\"}";
        JsonNode created = admin.post(API + "/apikey/Control/scoped", limits).hasStatus(200).json();
        WebClient key =
                anonymous.with("Authorization", "Bearer " + created.get("token").asString());
        key.post(API + "/nodes/node2/shutdown", "{}").hasStatus(403);
        String actions = API + "/nodes/node2/modules/notes/actions/";
        key.post(actions + "stop?wait=60", "{}").hasStatus(200);
        node2.becomes("STOP NotReady");
        node1.becomes("ALONE Ready");

        assertThat(key.post(actions + "prim", "{}").hasStatus(409).body())
                .contains("NOT_ACCEPTED", "the changes that only node1 has");
        assertThat(
                        key.post(actions + "prim?wait=60", "{\"accept\":[\"data-loss\"]}")
                                .hasStatus(409)
                                .body())
                .contains("prim refused");
    }

    @Test
    @Order(12)
    void a_dead_node_is_reported_within_three_seconds() {
        node2.host().powerOff();
        long start = System.nanoTime();
        Response response = admin.get(API + "/nodes/node2/level");
        assertThat(Duration.ofNanos(System.nanoTime() - start))
                .isLessThan(Await.patient(Duration.ofSeconds(3)));
        assertThat(response.status()).as(response.body()).isIn(502, 504);
        admin.get(API + "/level").hasStatus(200);
    }

    @Test
    @Order(13)
    void the_health_probe_answers_while_the_web_service_is_stopped() {
        node1.sh("touch var/webservice/port-9010-open").orThrow();
        node1.safekit("webserver", "stop").orThrow();
        assertThat(anonymous.isServed()).isFalse();
        Await.until("ready.txt answers", TIMEOUT, () -> servers.isReady(node1));
    }
}
