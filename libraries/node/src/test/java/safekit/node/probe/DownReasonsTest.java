package safekit.node.probe;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import safekit.core.config.HostAddress;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.xml.Source;

/** Each probe that fails says why. */
class DownReasonsTest {
    private static final InetAddress HERE = InetAddress.getLoopbackAddress();
    private static final Duration LONG = Duration.ofMinutes(1);

    private static String why(Probe probe) {
        Probe.Answer answer = probe.result();
        assertThat(answer.good()).isFalse();
        return answer.why();
    }

    private static HostAddress address(String host) {
        return Objects.requireNonNull(HostAddress.parse(host));
    }

    private static Checker.Target here(int port, Duration timeout) {
        return new Checker.Target(address("127.0.0.1"), port, LONG, timeout);
    }

    private static Probe module(Checker.Target to) {
        return new ModuleProbe(
                new Checker.Module("db", "db", to, false, Source.NOWHERE), Path.of("cacert.crt"));
    }

    @Test
    void a_connection_is_refused() throws Exception {
        try (var deaf = new Socket()) {
            deaf.bind(new InetSocketAddress(HERE, 0));
            assertThat(why(new TcpProbe(here(deaf.getLocalPort(), LONG)))).contains("refused");
        }
    }

    @Test
    void a_server_never_answers() throws Exception {
        try (var silent = new ServerSocket(0, 1, HERE)) {
            assertThat(why(module(here(silent.getLocalPort(), Duration.ofMillis(50)))))
                    .contains("time");
        }
    }

    @Test
    void a_name_is_not_known() {
        var host =
                new Host(
                        address("server.example"),
                        name -> {
                            throw new UnknownHostException(name);
                        });
        assertThat(why(InterfaceProbes.address(host)))
                .isEqualTo("the name server.example cannot be resolved");
        assertThat(new TcpProbe(here(1, LONG), host).result().isBroken()).isTrue();
    }

    @Test
    void an_address_is_missing() {
        var host = new Host(address("203.0.113.9"));
        String missing = "this node has no address 203.0.113.9";
        assertThat(why(InterfaceProbes.link(host))).isEqualTo(missing);
        assertThat(why(InterfaceProbes.address(host))).isEqualTo(missing);
    }

    @Test
    void a_ping_has_no_echo() {
        assertThat(new PingProbe(here(0, LONG)).answer(false).why())
                .isEqualTo("127.0.0.1 answers no ping within 60000 ms");
    }

    @Test
    void another_module_is_not_ready() throws Exception {
        HttpServer empty = HttpServer.create(new InetSocketAddress(HERE, 0), 0);
        empty.start();
        try {
            assertThat(why(module(here(empty.getAddress().getPort(), LONG))))
                    .isEqualTo("the module db is not ready on 127.0.0.1 (HTTP 404)");
        } finally {
            empty.stop(0);
        }
    }
}
