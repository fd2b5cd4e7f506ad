package safekit.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.linux.process.Program;

/** The drill probe of the Apache template, on a site whose home page redirects. */
class ApacheProbeTest {
    @ParameterizedTest
    @CsvSource({
        "/200, 0",
        "http://127.0.0.1:%d/200, 0",
        "/500, 1",
        "/404, 77",
        "/, 77",
        "https://127.0.0.1:0/, 77",
        "http://localhost:%d/200, 77"
    })
    void only_a_page_that_was_read_passes(String location, int code) throws IOException {
        var here = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        HttpServer server = HttpServer.create(here, 0);
        int port = server.getAddress().getPort();
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        String status = exchange.getRequestURI().getPath().substring(1);
                        exchange.getResponseHeaders().add("Location", location.formatted(port));
                        exchange.sendResponseHeaders(
                                status.isEmpty() ? 302 : Integer.parseInt(status), -1);
                    }
                });
        server.start();
        try {
            // Without the suffix, the probe would use TLS on a random port that ends in 443.
            Program.Result result =
                    Program.of(TestNode.ROOT.resolve("templates/apache/bin/drill_probe").toString())
                            .directory(TestNode.ROOT.resolve("packaging/tree/private/bin"))
                            .environment(Map.of("VIRTUAL_IP", "127.0.0.1", "PORT", port + "/."))
                            .run(Duration.ofMinutes(2));
            assertThat(result.code()).as(result.output()).isEqualTo(code);
        } finally {
            server.stop(0);
        }
    }
}
