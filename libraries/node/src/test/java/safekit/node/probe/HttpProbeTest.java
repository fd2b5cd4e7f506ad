package safekit.node.probe;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.core.config.Parsed;
import safekit.core.config.init.UrlCheck;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;

class HttpProbeTest {
    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    /** The first part of the path is the status, and the body repeats the request. */
    HttpProbeTest() throws IOException {
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        URI uri = exchange.getRequestURI();
                        exchange.sendResponseHeaders(
                                Integer.parseInt(uri.getPath().substring(1, 4)), 0);
                        exchange.getResponseBody()
                                .write(
                                        (exchange.getRequestHeaders().getFirst("Host")
                                                        + uri.getPath())
                                                .getBytes(StandardCharsets.UTF_8));
                    }
                });
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private static Parsed<ModuleConfig> read(String checker) {
        return ModuleReader.read(
                "",
                "<safe><service mode='light'><user/><check>"
                        + checker
                        + "</check></service></safe>",
                Map.of());
    }

    private static String ask(String checker) {
        Parsed<ModuleConfig> parsed = read(checker);
        assertThat(parsed.findings()).isEmpty();
        Probe.Answer answer =
                Probe.of(parsed.usable().checkers().getFirst(), Path.of("unused")).result();
        return answer.good() ? "up" : answer.symptom().word();
    }

    private String checker(String path, String attributes) {
        return "<http ident='h' when='both'><to url='http://127.0.0.1:%d/%s' %s/></http>"
                .formatted(server.getAddress().getPort(), path, attributes);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "up | 301 | verify='on'",
                "error | 301 | status='200'",
                "up | 401 | status='200-299, 401'",
                "error | 500 | text='500'",
                "refused | 502 | status='200'",
                "busy | 503 | status='200'",
                "error | 200 | text='Welcome'",
                "up | 200/é %C3%A9#top | host='wiki.example' text='wiki.example/200/é é'"
            })
    void the_answer_is_checked(String expected, String path, String attributes) {
        server.start();
        assertThat(ask(checker(path, attributes + " timeout='120s'"))).isEqualTo(expected);
    }

    @Test
    void a_server_that_never_answers_is_a_timeout() {
        assertThat(ask(checker("200", "timeout='1s'"))).isEqualTo("timeout");
    }

    @Test
    void init_asks_this_node_for_the_named_site() {
        server.start();
        String checker =
                UrlCheck.checker(
                        " wiki.example:%d/200?a=1&b=2".formatted(server.getAddress().getPort()),
                        false,
                        false);
        assertThat(
                        ask(
                                Objects.requireNonNull(checker)
                                        .replace(
                                                "<to ",
                                                "<to text='wiki.example:' timeout='120s' ")))
                .isEqualTo("up");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "url='ftp://h/'",
                "url='http://user:secret@h/'",
                "url='http://h:99999/'",
                "url='http://h/' status='2xx'",
                "url='http://h/' host='a&#10;X: y'",
                "text='no url'"
            })
    void an_invalid_setting_is_refused(String attributes) {
        assertThat(read("<http ident='h' when='both'><to " + attributes + "/></http>").isUsable())
                .isFalse();
    }
}
