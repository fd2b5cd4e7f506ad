package safekit.node.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.web.Envelope;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.linux.file.FileTree;
import safekit.node.admin.web.gateway.WebClient;
import safekit.node.local.LocalConnection;

/** Requests of network clients to a whole safeadmin. */
class WebRequestsTest {
    private final TestNode node;
    private final WebClient alice;

    WebRequestsTest(@TempDir Path directory) throws IOException {
        node = new TestNode(directory);
        TestNode.ok(node.run("user add", "name=alice", "role=Admin", "password=correct horse"));
        alice = new WebClient(node.home).login("alice", "correct horse");
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private static String content(byte[] bytes) {
        return "content=" + Base64.getEncoder().encodeToString(bytes);
    }

    private static String archive(String name, byte[] piece, int times) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry(name));
            for (int i = 0; i < times; i++) {
                zip.write(piece);
            }
        }
        return content(bytes.toByteArray());
    }

    @Test
    void an_action_is_refused_if_the_module_has_another_state_than_expected() throws IOException {
        node.configureMirror("30s");
        String jobs = alice.ask("job list").out();

        assertThat(
                        alice.ask(
                                        "start",
                                        "module=mirror",
                                        "nodes=node1",
                                        "expectstate=PRIM Ready",
                                        "detach=on")
                                .out())
                .contains("OUTDATED", "mirror is STOP NotReady, not PRIM Ready");
        assertThat(alice.code("start", "module=mirror", "expectstate=STOP Ready"))
                .isEqualTo("OUTDATED");
        assertThat(alice.code("start", "module=mirror", "expectstate=running"))
                .isEqualTo("INVALID_ARGUMENT");
        assertThat(alice.ask("job list").out()).isEqualTo(jobs);
        assertThat(alice.code("boot", "module=mirror", "value=off", "expectstate=stop"))
                .isEqualTo("OK");
        // On the loopback interface, this daemon also answers as node2.
        assertThat(alice.code("start", "module=mirror", "nodes=node2", "expectstate=PRIM"))
                .isEqualTo("OUTDATED");
        assertThat(node.records.commands)
                .contains("-H node2 start -m mirror (alice@web:10.0.0.5@node1)");
        assertThat(alice.code("job list", "nodes=node3")).isEqualTo("NOT_FOUND");
    }

    @Test
    void cluster_xml_is_checked_and_replaced_only_if_it_is_unchanged() throws IOException {
        String valid = content(TestNode.CLUSTER.formatted(4800).getBytes(UTF_8));
        String invalid = content("<cluster>\n<lans>".getBytes(UTF_8));
        assertThat(alice.code("cluster file read")).isEqualTo("NOT_FOUND");
        assertThat(alice.code("cluster confcheck", valid)).isEqualTo("OK");
        assertThat(alice.ask("cluster confcheck", invalid).out())
                .contains("INVALID_CONFIGURATION", "cluster.xml:2");
        assertThat(alice.code("cluster file write", "expect=none", invalid))
                .isEqualTo("INVALID_CONFIGURATION");

        String signature =
                alice.ask("cluster file write", "expect=none", valid).member("signature");

        assertThat(alice.ask("cluster file read").member("signature")).isEqualTo(signature);
        assertThat(alice.code("cluster file write", "expect=none", valid)).isEqualTo("OUTDATED");
        assertThat(alice.code("cluster file write", "expect=" + signature, valid)).isEqualTo("OK");
        assertThat(FileTree.files(node.home.cluster()))
                .containsExactly(node.home.cluster().resolve("cluster.xml"));
    }

    @Test
    @Tag("slow")
    void an_upload_cannot_escape_fill_the_disk_or_read_files_through_entities() throws IOException {
        assertThat(
                        alice.ask(
                                        "module install",
                                        "module=a",
                                        archive("../../escaped", new byte[1], 1))
                                .out())
                .contains("outside of the module");
        assertThat(
                        alice.code(
                                "module install",
                                "module=a",
                                archive("conf/userconfig.xml", new byte[1 << 20], 65)))
                .isEqualTo("TOO_LARGE");
        assertThat(alice.ask("module list").out()).doesNotContain("\"a\"");

        node.configureMirror("30s");
        Path secret = Files.writeString(node.home.var().resolve("secret"), "swordfish");
        String xml =
                "<!DOCTYPE safe [<!ENTITY e SYSTEM \"%s\">]><safe>&e;</safe>"
                        .formatted(secret.toUri());
        alice.ask(
                "module install",
                "module=a",
                archive("conf/userconfig.xml", xml.getBytes(UTF_8), 1));
        TestNode.Result checked = node.run("confcheck", "module=a");
        assertThat(checked.out() + checked.err())
                .contains("never resolved")
                .doesNotContain("swordfish");
    }

    @Test
    void safeadmin_starts_although_the_socket_cannot_be_opened() throws IOException {
        node.close();
        Path directory = node.home.var().resolve(Envelope.SOCKET).resolveSibling("");
        FileTree.delete(directory);
        Files.writeString(directory, "in the way");

        node.restartDaemon();

        assertThat(node.run("module list").code()).isZero();
    }

    @Test
    @Tag("slow")
    void two_hundred_event_streams_leave_room_for_500_requests_per_second() throws IOException {
        var streams = new ArrayList<LocalConnection>();
        for (int round = 0; round < 2; round++) {
            for (LocalConnection closed : streams) {
                closed.close();
            }
            streams.clear();
            for (int i = 0; i < 200; i++) {
                streams.add(alice.send("events"));
                assertThat(streams.getLast().receive()).isEqualTo(new Output(2, new byte[0]));
            }
        }
        Duration _ = cpuTimeOf500Requests(); // Warms up.
        assertThat(cpuTimeOf500Requests()).isLessThan(Duration.ofSeconds(1));
        for (LocalConnection each : streams) {
            each.close();
        }
    }

    private Duration cpuTimeOf500Requests() throws IOException {
        Duration before = ProcessHandle.current().info().totalCpuDuration().orElseThrow();
        try (LocalConnection connection = alice.connect()) {
            for (int i = 0; i < 500; i++) {
                connection.send(alice.request("job list"));
                assertThat(WebClient.reply(connection).code()).isEqualTo("OK");
            }
        }
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().minus(before);
    }
}
