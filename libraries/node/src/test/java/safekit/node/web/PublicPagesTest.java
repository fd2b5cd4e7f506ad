package safekit.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;

class PublicPagesTest {
    private static final Map<String, DisplayState> MODULES =
            Map.of(
                    "prim", new DisplayState(ModuleState.PRIM, Substate.Ready),
                    "alone", new DisplayState(ModuleState.ALONE, Substate.Ready),
                    "second", new DisplayState(ModuleState.SECOND, Substate.Ready),
                    "up", new DisplayState(ModuleState.UP, Substate.Ready),
                    "starting", new DisplayState(ModuleState.UP, Substate.Transient),
                    "stopped", new DisplayState(ModuleState.STOP, Substate.NotReady));

    @TempDir private Path htdocs;
    private PublicPages pages;

    private static final class FixedStates implements ModuleStateProvider {
        @Override
        public String node() {
            return "node2";
        }

        @Override
        public int nodeIndex() {
            return 1;
        }

        @Override
        public @Nullable PublicState publicState(String module) {
            DisplayState state = MODULES.get(module);
            return state == null ? null : new PublicState(state, 1234, false);
        }
    }

    @BeforeEach
    void open() throws IOException {
        Files.writeString(htdocs.resolve("mosaic.html"), "the page");
        pages = PublicPages.open(0, htdocs, new FixedStates(), () -> WebRoute.NOT_SET_UP);
    }

    @AfterEach
    void close() {
        pages.close();
    }

    /** Reads the response until the server closes the connection. */
    private String fetch(String request) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), pages.port())) {
            socket.getOutputStream()
                    .write((request + " HTTP/1.1\r\nHost: x\r\n\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "prim, 200",
        "alone, 200",
        "up, 200",
        "second, 404",
        "starting, 404",
        "stopped, 404",
        "none, 404",
        "../prim, 404",
        "'', 404"
    })
    void health_check_succeeds_only_for_an_active_and_ready_module(String module, int status)
            throws IOException {
        String path = "/var/modules/" + module + "/ready.txt";
        assertThat(fetch("GET " + path))
                .startsWith("HTTP/1.1 " + status)
                .endsWith(status == Page.OK ? "\r\n\r\nOK" : "\r\n\r\nNOT FOUND");
        assertThat(fetch("HEAD " + path)).startsWith("HTTP/1.1 " + status).endsWith("\r\n\r\n");
        assertThat(fetch("GET " + path)).containsIgnoringCase("cache-control: no-store");
        assertThat(fetch("GET " + path).contains("X-start-epoch: 1234"))
                .isEqualTo(status == Page.OK);
    }

    @Test
    void other_methods_and_paths_are_rejected() throws IOException {
        assertThat(fetch("DELETE /var/modules/prim/ready.txt")).startsWith("HTTP/1.1 405");
        assertThat(fetch("GET /var/modules/prim/other.txt")).startsWith("HTTP/1.1 404");
        assertThat(fetch("GET /safekit/../mosaic.html")).startsWith("HTTP/1.1 404");
        assertThat(fetch("GET /")).startsWith("HTTP/1.1 503");
    }

    @Test
    void tile_names_the_node_and_does_not_echo_the_request() throws IOException {
        assertThat(fetch("GET /safekit/mosaic.html")).endsWith("the page");
        assertThat(fetch("GET /safekit/mosaic-tile?module=up&tile=3"))
                .contains("<div>node2</div>", "hsl(217 ");
        assertThat(fetch("GET /safekit/mosaic-tile?module=%3Cscript%3E"))
                .contains("node2<br>", "not ready")
                .doesNotContain("script");
    }
}
