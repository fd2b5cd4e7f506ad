package safekit.node.admin.web.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.node.admin.web.gateway.TestGateway.PASSWORD;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.api.Role;
import safekit.api.catalog.EventOperations;
import safekit.api.web.Envelope;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.web.WebConfig;
import safekit.node.admin.web.account.Account;
import safekit.node.local.LocalConnection;

class GatewayLoginTest {
    private static final Output ACCEPTED = new Output(2, new byte[0]);

    private final TestGateway node;
    private final WebClient stranger;

    GatewayLoginTest(@TempDir Path directory) throws IOException {
        node = new TestGateway(directory);
        stranger = node.stranger;
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void nothing_is_served_before_the_setup_or_without_a_credential() throws Exception {
        WebClient key = node.key("ci", Role.ADMIN);
        assertThat(key.ask("job list").out()).contains("UNAUTHENTICATED", "safekit webservercfg");

        node.accounts.setPassword("alice", PASSWORD, Role.ADMIN);

        assertThat(key.ask("web me").member("user")).isEqualTo("key:ci");
        assertThat(stranger.code("job list")).isEqualTo("UNAUTHENTICATED");
        assertThat(stranger.code("no such operation")).isEqualTo("UNAUTHENTICATED");
        assertThat(stranger.with(Envelope.SESSION, "guess").code("job list"))
                .isEqualTo("UNAUTHENTICATED");
        node.run("apikey delete", "name=ci");
        assertThat(key.code("job list")).isEqualTo("UNAUTHENTICATED");
    }

    @Test
    void a_session_follows_its_user_and_ends_with_logout_new_login_password_or_user()
            throws Exception {
        node.accounts.setPassword("admin", PASSWORD, Role.ADMIN);
        WebClient first = node.user("alice", Role.CONTROL);
        node.run("user role", "name=alice", "role=Monitor");
        assertThat(first.ask("web me").member("role")).isEqualTo("MONITOR");

        WebClient second = first.login("alice", PASSWORD);
        assertThat(first.code("web me")).isEqualTo("UNAUTHENTICATED");
        assertThat(second.code("web logout")).isEqualTo("OK");
        assertThat(second.code("web me")).isEqualTo("UNAUTHENTICATED");

        WebClient third = stranger.login("alice", PASSWORD);
        WebClient fourth = node.user("alice", Role.MONITOR);
        assertThat(third.code("web me")).isEqualTo("UNAUTHENTICATED");
        assertThat(fourth.code("web me")).isEqualTo("OK");
        node.run("user remove", "name=alice");
        assertThat(fourth.code("web me")).isEqualTo("UNAUTHENTICATED");
    }

    @Test
    void a_monitor_changes_only_the_own_password_and_needs_the_current_one() throws Exception {
        WebClient mona = node.user("mona", Role.MONITOR);
        String current = "current=" + PASSWORD;
        String next = "password=another password";
        assertThat(stranger.code("web password", current, next)).isEqualTo("UNAUTHENTICATED");
        assertThat(node.key("mona", Role.ADMIN).code("web password", current, next))
                .isEqualTo("CONFLICT");
        assertThat(mona.code("web password", current, next, "name=admin"))
                .isEqualTo("INVALID_ARGUMENT");
        assertThat(mona.code("web password", "current=mistyped", next)).isEqualTo("FORBIDDEN");

        assertThat(mona.ask("web password", current, next).out()).contains("\"warnings\":[]");
        assertThat(mona.code("web me")).isEqualTo("UNAUTHENTICATED");
        assertThat(stranger.login("mona", "another password").ask("web me").member("role"))
                .isEqualTo("MONITOR");
    }

    @Test
    void background_requests_do_not_keep_a_session_alive() throws Exception {
        node.accounts.setPassword("admin", PASSWORD, Role.ADMIN);
        Path conf =
                Files.createDirectories(node.home.safe().resolve("web/conf")).resolve("httpd.conf");
        Files.writeString(conf, "Define SessionMaxAge 2\n");
        WebClient poller = stranger.login("admin", PASSWORD).with(Envelope.BACKGROUND, "on");

        // The default timeout fails the test if the session lives on.
        while (!poller.code("job list").equals("UNAUTHENTICATED")) {
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
        assertThat(poller.ask("job list").out()).contains("the session has ended");
    }

    @Test
    void only_activity_keeps_a_session_alive_and_a_user_displaces_only_own_sessions()
            throws Exception {
        var clock = new AtomicLong();
        var sessions = new Sessions(() -> TimeUnit.SECONDS.toNanos(clock.get()));
        WebConfig config = WebConfig.parse("Define SessionMaxAge 10\nDefine SessionMaxLifetime 1");
        String token = sessions.open(new Account("alice", Role.ADMIN), List.of());
        String oldest = sessions.open(new Account("bob", Role.ADMIN), List.of());
        for (int i = 0; i < Sessions.MAX_PER_USER; i++) {
            sessions.open(new Account("bob", Role.ADMIN), List.of());
        }
        assertThat(sessions.find(oldest, config, false)).isNull();

        clock.set(9);
        assertThat(sessions.find(token, config, true)).isNotNull();
        clock.set(18);
        assertThat(sessions.find(token, config, false)).isNotNull();
        clock.set(19);
        assertThat(sessions.find(token, config, true)).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "useldap, '', 43200",
        "useopenid, Define SessionMaxLifetime 600, 600",
        "useldap, Define SessionMaxAge 86400, 86400"
    })
    void a_directory_session_ends_with_its_lifetime_despite_activity(
            String method, String line, long seconds) throws Exception {
        WebConfig config = WebConfig.parse("Define " + method + "\n" + line);
        var clock = new AtomicLong();
        var sessions = new Sessions(() -> TimeUnit.SECONDS.toNanos(clock.get()));
        String token = sessions.open(new Account("ann", Role.ADMIN), List.of());
        for (; clock.get() < seconds; clock.addAndGet(300)) {
            assertThat(sessions.find(token, config, true)).isNotNull();
        }
        assertThat(sessions.find(token, config, true)).isNull();
    }

    @Test
    void guessing_is_throttled_per_ipv6_network_and_unknown_users_get_the_same_answer()
            throws Exception {
        node.accounts.setPassword("alice", PASSWORD, Role.ADMIN);
        WebClient.Reply unknown = stranger.ask("web login", "name=nobody", "password=guess");
        for (int i = 0; i < 5; i++) {
            WebClient guesser = stranger.with(Envelope.ADDRESS, "2001:db8::" + i);
            assertThat(guesser.ask("web login", "name=alice", "password=guess")).isEqualTo(unknown);
        }

        String[] right = {"web login", "name=alice", "password=" + PASSWORD};
        assertThat(stranger.with(Envelope.ADDRESS, "[2001:db8::9]").code(right))
                .isEqualTo("THROTTLED");
        assertThat(stranger.code(right)).isEqualTo("OK");
    }

    @Test
    void anonymous_access_needs_plain_http_and_a_broken_file_is_not_shown_to_strangers()
            throws Exception {
        Path conf =
                Files.createDirectories(node.home.safe().resolve("web/conf")).resolve("httpd.conf");
        Files.writeString(conf, "Define plainhttp\nDefine httpcontrol\n");
        assertThat(stranger.ask("web me").member("role")).isEqualTo("CONTROL");

        Files.writeString(conf, "Define plainhttp\nDefine httpmonitor\n");
        assertThat(stranger.ask("web me").member("role")).isEqualTo("MONITOR");

        Files.writeString(conf, "Define httpadmin\n");
        assertThat(stranger.code("job list")).isNotEqualTo("OK");

        Files.writeString(conf, "Define usefile\nDefine SessionMaxAge private\n");
        assertThat(stranger.ask("job list").out()).contains("FAILED").doesNotContain("private");
    }

    @Test
    void a_stream_ends_when_its_session_does() throws Exception {
        node.handlers.addStream(
                EventOperations.EVENTS,
                (call, _) -> {
                    while (!call.isAbandoned()) {
                        LockSupport.park();
                    }
                });
        WebClient alice = node.user("alice", Role.MONITOR);
        try (LocalConnection stream = alice.send("events")) {
            assertThat(stream.receive()).isEqualTo(ACCEPTED);
            alice.ask("web logout");

            assertThat(WebClient.reply(stream).code()).isEqualTo("UNAUTHENTICATED");
        }
    }

    @Test
    void the_service_follows_its_settings_and_is_present_while_its_request_is_open()
            throws Exception {
        var service = new WebClient(node.home, Map.of());
        try (LocalConnection settings = service.send("web settings");
                LocalConnection listening = service.send("web listening", "port=9453")) {
            assertThat(listening.receive()).isEqualTo(ACCEPTED);
            assertThat(settings.receive()).isEqualTo(ACCEPTED);
            assertThat(String.valueOf(settings.receive())).contains("\"logLevel\":\"info\"");
            node.logLevel = "debug";
            node.gateway.settingsChanged();
            assertThat(String.valueOf(settings.receive())).contains("\"logLevel\":\"debug\"");
            assertThat(node.presence).containsExactly("listens on 9453");
            node.presence.clear();
        }

        assertThat(node.presence.take()).isEqualTo("gone");
        assertThat(stranger.code("web settings")).isEqualTo("FORBIDDEN");
    }

    @Test
    void the_socket_is_closed_to_other_users_and_its_directory_is_not_writable()
            throws IOException {
        Path socket = node.home.var().resolve(Envelope.SOCKET);

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket)))
                .endsWith("---");
        assertThat(Files.getPosixFilePermissions(socket.resolveSibling(".")))
                .isEqualTo(PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
