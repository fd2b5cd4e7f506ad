package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.product.Node;
import safekit.lab.product.Servers;

/** Targets that exist before a node joins, and who can read the passphrases of their secrets. */
@Tag("lab")
class NotificationSecretsTest {
    private static final String RECEIVER =
            """
            import http.server
            class Receiver(http.server.BaseHTTPRequestHandler):
                def do_POST(self):
                    self.rfile.read(int(self.headers["Content-Length"]))
                    self.send_response(204)
                    self.end_headers()
            http.server.HTTPServer(("127.0.0.1", 8080), Receiver).serve_forever()
            """;

    /** A program target that fails if it can open the passphrases, or the memory of safenotif. */
    private static final String PROGRAM =
            """
            #!/bin/sh
            for file in $SAFEVAR/crypto/root_passphrase $SAFEVAR/crypto/peer_passphrases \\
                $SAFEVAR/crypto/sender_passphrases /proc/$PPID/fd/0 /proc/$PPID/mem; do
                if true 2>/dev/null <$file; then echo can read $file >&2; exit 1; fi
            done
            grep -q safekit.notifier.Main /proc/$PPID/cmdline && [ $(id -un) = safekit-notify ]
            """;

    private static final String LOG_AN_EVENT =
            """
            set -e
            safekit/safekit module install -m light $PWD/safekit/Application_Modules/demo/notes.safe
            echo '<safe><service mode="light"/></safe>' >safekit/modules/light/conf/userconfig.xml
            safekit/safekit config -m light
            safekit/safekit printe hello -m light
            """;

    private static String notification(Node node, String words) {
        return node.safekit(("notification " + words).split(" ")).orThrow().out();
    }

    @Test
    void targets_survive_a_join_and_programs_cannot_read_their_passphrases() {
        try (Servers servers = Servers.installed(2, "notes", (_, _) -> {}, "default")) {
            Node node1 = servers.nodes().get(0);
            Node node2 = servers.nodes().get(1);
            String program = "/tmp/target";
            for (Node node : List.of(node1, node2)) {
                node.host()
                        .launch(
                                node.host().disk().resolve("receiver.out"),
                                "python3",
                                "-c",
                                RECEIVER);
                node.host()
                        .exec("sh", "-c", "printf %s \"$1\" >$0 && chmod 755 $0", program, PROGRAM)
                        .orThrow();
            }
            String options = " --url http://127.0.0.1:8080/ --events none --keys 522";
            notification(node1, "set webhook first" + options);
            notification(node2, "set webhook second" + options);
            notification(node1, "set program same --events none --command " + program);
            notification(node2, "set program same --command /bin/true");

            String shown = node2.safekit("cluster", "invite").orThrow().out();
            String join =
                    shown.lines().filter(each -> each.contains("join")).findFirst().orElseThrow();
            node1.safekit(join.strip().replaceFirst("^safekit ", "").split(" ")).orThrow();

            Await.until(
                    "both nodes have both webhooks",
                    OnServers.PROGRESS,
                    () ->
                            notification(node1, "status")
                                            .lines()
                                            .filter(line ->
                                                    line.matches(
                                                            "  node[12]: (nothing sent|last delivery).*"))
                                            .count()
                                    == 6);
            for (Node node : List.of(node1, node2)) {
                node.sh(LOG_AN_EVENT).orThrow();
            }

            Await.until(
                    "both running senders have delivered to both webhooks",
                    OnServers.PROGRESS.multipliedBy(3),
                    () ->
                            notification(node1, "status")
                                            .lines()
                                            .filter(line -> line.contains("last delivery"))
                                            .count()
                                    >= 4);
            assertThat(notification(node2, "test").lines())
                    .hasSize(6)
                    .allMatch(line -> line.endsWith(": delivered"));
            Await.until(
                    "status names the target that was replaced",
                    OnServers.PROGRESS,
                    () ->
                            node2.safekit("status")
                                    .out()
                                    .contains("target same of node2 was replaced"));
        }
    }
}
