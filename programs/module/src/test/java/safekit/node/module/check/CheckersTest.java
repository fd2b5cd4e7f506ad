package safekit.node.module.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.xml.Source;
import safekit.core.ha.checker.Windows;
import safekit.node.web.ModuleStateProvider;
import safekit.node.web.PublicPages;
import safekit.node.web.WebRoute;

class CheckersTest {
    @TempDir private Path directory;

    private static ServerSocket listen() throws Exception {
        return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    private static int freePort() throws Exception {
        try (ServerSocket free = listen()) {
            return free.getLocalPort();
        }
    }

    private static Checker module(int port) {
        return new Checker.Module(
                "other", "other", Bench.target("127.0.0.1", port), false, Source.NOWHERE);
    }

    private static Checker secured(String ident, String host, int port) {
        return new Checker.Module(ident, "other", Bench.target(host, port), true, Source.NOWHERE);
    }

    /** A checker whose timeout is expected to expire. */
    private static Checker timingOut(int port, boolean secure) {
        var target = Bench.target("127.0.0.1", port, Duration.ofSeconds(2));
        return new Checker.Module("silent", "other", target, secure, Source.NOWHERE);
    }

    /** A web service with a certificate for this address. */
    private HttpsServer secureServer() throws Exception {
        String keystore = "-keystore " + directory.resolve("keys") + " -storepass secret -alias a";
        keytool(keystore + " -genkeypair -keyalg EC -dname CN=node9 -ext SAN=ip:127.0.0.1");
        keytool(keystore + " -exportcert -rfc -file " + directory.resolve("cacert.crt"));
        char[] password = "secret".toCharArray();
        var keys = KeyStore.getInstance(directory.resolve("keys").toFile(), password);
        var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, password);
        var context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        var server =
                HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        server.createContext(
                "/var/modules/other/ready.txt",
                exchange -> {
                    exchange.sendResponseHeaders(200, -1);
                    exchange.close();
                });
        server.start();
        return server;
    }

    private static void keytool(String words) throws Exception {
        var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
        command.addAll(List.of(words.split(" ", -1)));
        assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
    }

    @Test
    void a_connection_is_up_while_somebody_listens_and_init_while_nobody_asks() throws Exception {
        ServerSocket server = listen();
        try (var bench = new Bench(directory, Bench.tcp("web", server.getLocalPort()))) {
            bench.show(Windows.CLOSED.after("prestart"));
            assertThat(bench.resources).isEmpty();
            bench.show(Bench.RUNNING);
            bench.await("tcp.web", "up");
            server.close();
            bench.await("tcp.web", "down");
            bench.show(Bench.RUNNING.before("stop_both"));
            assertThat(bench.resources).containsEntry("tcp.web", "init");
        }
    }

    @Test
    void a_missing_address_has_the_interfaces_checked_at_once() throws Exception {
        var loopback = Bench.target("127.0.0.1", 0).address();
        var missing = Bench.target("2001:db8::1", 0).address();
        var link = new Checker.Intf("lo", loopback, Source.NOWHERE);
        var interval = Duration.ofMillis(20);
        var address = new Checker.Ip("vip", Checker.When.BOTH, missing, interval, Source.NOWHERE);
        try (var bench = new Bench(directory, link, address)) {
            bench.show(Bench.RUNNING);
            var results = new AtomicInteger();
            bench.await(
                    "more results than the interval of 10 s would give before the deadline",
                    () ->
                            bench.resources.remove("intf.lo", "up")
                                    && results.incrementAndGet() > 15);
        }
    }

    @Test
    void a_test_that_hangs_holds_up_no_other() throws Exception {
        try (ServerSocket silent = listen();
                var bench =
                        new Bench(
                                directory,
                                module(silent.getLocalPort()),
                                timingOut(silent.getLocalPort(), false),
                                Bench.tcp("web", silent.getLocalPort()))) {
            bench.show(Bench.RUNNING);
            bench.await("tcp.web", "up");
            assertThat(bench.resources).containsEntry("module.other", "init");
            bench.await("module.silent", "down");
        }
    }

    @Test
    void another_configuration_disturbs_only_what_it_changes() throws Exception {
        try (ServerSocket one = listen();
                ServerSocket two = listen();
                var bench = new Bench(directory, Bench.tcp("web", one.getLocalPort()))) {
            bench.show(Bench.RUNNING);
            bench.await("tcp.web", "up");
            bench.set("tcp.web", "undisturbed", "test");
            Checker web = Bench.tcp("web", one.getLocalPort());
            bench.reconfigure(web, Bench.tcp("mail", two.getLocalPort()));
            assertThat(bench.resources.get("tcp.web")).isNotEqualTo("init");
            assertThat(bench.resources).containsEntry("tcp.mail", "init");
            bench.show(Bench.RUNNING);
            assertThat(bench.resources.get("tcp.web")).isNotEqualTo("init");
            bench.await("tcp.mail", "up");
            bench.reconfigure(Bench.tcp("mail", freePort()));
            assertThat(bench.resources).containsOnlyKeys("tcp.mail");
            bench.show(Bench.RUNNING);
            bench.await("tcp.mail", "down");
            bench.reconfigure();
            assertThat(bench.resources).isEmpty();
        }
    }

    @Test
    void a_host_answers_a_ping() throws Exception {
        var ping =
                new Checker.Ping(
                        "self",
                        Checker.When.PRE,
                        Checker.Action.WAIT,
                        Bench.target("::1", 0),
                        Source.NOWHERE);
        try (var bench = new Bench(directory, ping)) {
            bench.show(Bench.RUNNING);
            bench.await("ping.self", "up");
        }
    }

    @Test
    void a_web_service_must_prove_who_it_is() throws Exception {
        HttpsServer server = secureServer();
        int port = server.getAddress().getPort();
        try (var bench =
                new Bench(
                        directory,
                        secured("itself", "127.0.0.1", port),
                        secured("renamed", "localhost", port))) {
            bench.show(Bench.RUNNING);
            bench.await("module.itself", "up");
            bench.await("module.renamed", "down");
            byte[] authority = Files.readAllBytes(directory.resolve("cacert.crt"));
            Files.writeString(directory.resolve("cacert.crt"), "");
            assertThat(bench.awaitDefect("module.itself")).contains("cacert.crt");
            assertThat(bench.resources).containsEntry("module.itself", "init");
            Files.write(directory.resolve("cacert.crt"), authority);
            bench.await("module.itself", "up");
            assertThat(bench.defects()).doesNotContainKey("module.itself");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void who_answers_slowly_does_not_hold_a_secured_test_for_ever() throws Exception {
        secureServer().stop(0); // Without its cacert.crt, the probe fails before the handshake.
        try (ServerSocket silent = listen();
                var bench = new Bench(directory, timingOut(silent.getLocalPort(), true))) {
            bench.show(Bench.RUNNING);
            bench.await("module.silent", "down");
        }
    }

    /** The public pages of another node, which has one module. */
    private static final class OtherNode implements ModuleStateProvider {
        private final AtomicReference<PublicState> shown = new AtomicReference<>();

        void shows(Substate substate, long epoch) {
            shown.set(new PublicState(new DisplayState(ModuleState.UP, substate), epoch, false));
        }

        @Override
        public String node() {
            return "node9";
        }

        @Override
        public int nodeIndex() {
            return 0;
        }

        @Override
        public @Nullable PublicState publicState(String module) {
            return module.equals("other") ? shown.get() : null;
        }
    }

    @Test
    void another_module_is_up_where_it_is_ready_and_its_restart_is_followed_once()
            throws Exception {
        var other = new OtherNode();
        other.shows(Substate.Transient, 1);
        int port = freePort();
        try (var _ = PublicPages.open(port, directory, other, () -> WebRoute.NOT_SET_UP);
                var bench = new Bench(directory, module(port))) {
            bench.show(Bench.RUNNING);
            bench.await("module.other", "down");
            other.shows(Substate.Ready, 1);
            bench.await("module.other", "up");
            assertThat(bench.takeRestart(true)).isFalse();
            other.shows(Substate.Ready, 2);
            bench.await("the restart is seen", () -> bench.takeRestart(true));
            assertThat(bench.takeRestart(true)).isFalse();
        }
    }
}
