package safekit.node.admin.web.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.CommandFailed;
import safekit.api.Role;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.EventOperations;
import safekit.api.web.Envelope;
import safekit.node.admin.platform.operation.Json;
import safekit.node.local.LocalConnection;

/** API keys with an expiry or a scope. */
class KeyLimitsTest {
    private final TestGateway node;
    private final WebClient admin;

    KeyLimitsTest(@TempDir Path directory) throws IOException, CommandFailed {
        node = new TestGateway(directory);
        admin = node.user("admin", Role.ADMIN);
        node.handlers.addAction(ControlOperations.STOP, _ -> {});
    }

    @AfterEach
    void close() {
        node.close();
    }

    private WebClient.Reply create(String role, String limit) throws IOException {
        return admin.ask("apikey create", "name=ci", "role=" + role, limit);
    }

    private WebClient key(String limit) throws IOException {
        WebClient.Reply created = create("Control", limit);
        assertThat(created.code()).isEqualTo("OK");
        return node.stranger.with(Envelope.API_KEY, created.member("token"));
    }

    private static String stop(WebClient client, String module) throws IOException {
        String json = client.ask("stop", "module=" + module, "detach=on").out();
        return "id="
                + ((Map<?, ?>) Objects.requireNonNull(Json.readObject(json).get("job"))).get("id");
    }

    @Test
    void a_scoped_key_reaches_only_its_modules_and_their_jobs() throws Exception {
        WebClient key = key("modules=db\nweb");
        assertThat(key.code("web me")).isEqualTo("OK");
        assertThat(key.code("job wait", stop(key, "web"))).isEqualTo("OK");
        assertThat(key.code("job show", stop(admin, "db"))).isEqualTo("OK");
        assertThat(key.code("job show", "id=1")).isEqualTo("NOT_FOUND");

        String foreign = stop(admin, "db2");
        var refused =
                List.of(
                        "stop module=db2",
                        "stop module=db,web",
                        "status",
                        "events",
                        "shutdown",
                        "metrics",
                        "cmdlog");
        for (String request : refused) {
            assertThat(key.ask(request.split(" ", -1)).out())
                    .as(request)
                    .contains("FORBIDDEN", "key:ci is limited to db, web");
        }
        assertThat(key.code("stop", "module=db", "module=db2")).isEqualTo("FORBIDDEN");
        assertThat(key.code("job list")).isEqualTo("FORBIDDEN");
        for (String operation : List.of("job show", "job wait", "job cancel")) {
            assertThat(key.code(operation, foreign)).as(operation).isEqualTo("FORBIDDEN");
        }
    }

    @Test
    @Tag("extended") // The stream must be open before the key expires.
    void an_expired_key_loses_its_open_streams_and_stays_listed() throws Exception {
        node.handlers.addStream(
                EventOperations.EVENTS,
                (call, _) -> {
                    while (!call.isAbandoned()) {
                        LockSupport.park();
                    }
                });
        Instant expires = Instant.now().plusSeconds(2);
        WebClient key = key("expires=" + expires);
        try (LocalConnection stream = key.send("events")) {
            assertThat(WebClient.reply(stream).out())
                    .contains("UNAUTHENTICATED", "the API key ci expired at");
        }
        assertThat(Instant.now()).isAfter(expires.minusSeconds(1));
        assertThat(key.code("job list")).isEqualTo("UNAUTHENTICATED");
        assertThat(node.run("apikey list")).containsPattern("ci +Control +\\S+ +expired +\\*");
    }

    @Test
    void a_lifetime_counts_from_now() throws Exception {
        Instant before = Instant.now().minusSeconds(1);
        Instant expires = Instant.parse(create("Admin", "expires=90d").member("expires"));
        assertThat(expires.minus(Duration.ofDays(90))).isBetween(before, Instant.now());
    }

    @Test
    void a_day_is_valid_until_its_end() throws Exception {
        assertThat(create("Admin", "expires=2999-06-30Z").member("expires"))
                .isEqualTo("2999-06-30T23:59:59Z");
    }

    @Test
    void an_unusable_limit_creates_no_key() throws Exception {
        for (String limit :
                List.of(
                        "expires=",
                        "expires=0d",
                        "expires=3m",
                        "expires=2020-01-01",
                        "expires=2999-02-30",
                        "modules=",
                        "modules=*",
                        "modules=a,b",
                        "modules=db\n")) {
            assertThat(create("Control", limit).code()).as(limit).isEqualTo("INVALID_ARGUMENT");
        }
        assertThat(create("Admin", "modules=db").out()).contains("an Admin key cannot be limited");
        assertThat(admin.ask("apikey list").member("keys")).isEqualTo("[]");
    }
}
