package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import safekit.lab.host.Await;
import safekit.lab.product.Node;

/** What the tests of failover drills share. */
final class Drills {
    static final Duration RECOVERY = Duration.ofMinutes(2);

    private Drills() {}

    /** Waits until the pair is healthy and no earlier drill is unfinished on either node. */
    static void awaitReadiness(Node node) {
        Await.until(
                "a drill could begin",
                RECOVERY,
                () -> !node.look("drill", "--dry-run", "--port", "1").isEmpty());
    }

    /** Asserts that the pair returns to these roles without help, and that nothing else remains. */
    static void leavesNothing(Node primary, Node secondary) {
        awaitReadiness(primary);
        assertThat(primary.state()).isEqualTo("PRIM Ready");
        assertThat(secondary.state()).isEqualTo("SECOND Ready");
        for (Node node : List.of(primary, secondary)) {
            assertThat(node.sh("ls -A " + node.replicated()).orThrow().out())
                    .doesNotContain(".safekit-drill");
            assertThat(node.sh("cat var/modules/" + node.module() + "/loopcounter").out())
                    .doesNotContainPattern("count\\W+[1-9]");
            assertThat(node.host().processes("boundcmd")).isEmpty();
        }
    }

    /** Runs a web server on port 8099, which redirects to a port that nobody serves. */
    static void serveRedirect(Node node) {
        String server =
                """
                import http.server as h
                class Page(h.BaseHTTPRequestHandler):
                    def do_GET(self):
                        self.send_response(302)
                        self.send_header('Location', 'http://wiki.example:8098/gone')
                        self.end_headers()
                h.HTTPServer(('', 8099), Page).serve_forever()
                """;
        node.host().launch(node.host().disk().resolve("redirect.out"), "python3", "-c", server);
        Await.until(
                "the web server listens",
                RECOVERY,
                () -> node.sh("curl -s --noproxy '*' http://127.0.0.1:8099/").succeeded());
    }

    /** Edits the module's userconfig.xml with sed, and applies it. */
    static void reconfigure(Node node, String script) {
        node.host()
                .exec(
                        "sed",
                        "-i",
                        script,
                        node.safe() + "/modules/" + node.module() + "/conf/userconfig.xml")
                .orThrow();
        node.order("config");
    }

    /** Starts a drill with all steps in the background. Its output goes to drill.out. */
    static void launch(Node node, String... options) {
        var line =
                new ArrayList<>(
                        List.of(
                                node.safe() + "/safekit",
                                "drill",
                                "-m",
                                node.module(),
                                "--yes",
                                "--lose-primary"));
        line.addAll(List.of(options));
        node.host().launch(node.host().disk().resolve("drill.out"), line.toArray(String[]::new));
    }
}
