package safekit.node.admin.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.CommandFailed;
import safekit.core.imports.DockerObjects.Container;
import safekit.core.imports.DockerObjects.Mount;
import safekit.core.imports.DockerObjects.Port;
import safekit.linux.mount.MountTable;
import safekit.node.home.Home;

class DockerSurveyTest {
    @Test
    void a_container_is_read_from_its_json() throws IOException {
        String json =
                """
                {"Name":"/web","Status":"paused","Running":true,"Labels":null,
                 "Mounts":[{"Type":"bind","Source":"/srv/a \\"b\\u0026","RW":false}],
                 "HostConfig":{"AutoRemove":true,"Devices":[{"PathOnHost":"/dev/dri"}],
                  "PortBindings":{"53/udp":[{"HostIp":"10.1.0.1","HostPort":"5353"}],"80/tcp":null}}}
                """;
        assertThat(DockerClient.container(DockerClient.Value.parse(json)))
                .isEqualTo(
                        new Container(
                                "web",
                                "paused",
                                true,
                                true,
                                List.of(new Mount(true, "", "/srv/a \"b&", false)),
                                Map.of(),
                                List.of("/dev/dri"),
                                List.of(new Port("10.1.0.1", "5353", false))));
    }

    @Test
    void a_link_of_an_account_leads_only_to_its_own_files(@TempDir Path top) throws IOException {
        Path home = Files.createDirectory(top.resolve("home"));
        Path project = Files.createDirectory(home.resolve("project"));
        Path secret = Files.createDirectory(top.resolve("secret"));
        for (Path directory : List.of(project, secret)) {
            Files.writeString(directory.resolve("compose.yml"), "services:");
        }
        Files.setAttribute(home, "unix:uid", 65534);
        Files.setAttribute(project, "unix:uid", 65534);
        Files.createSymbolicLink(home.resolve("own"), Path.of("../home/./project"));
        Files.createSymbolicLink(home.resolve("foreign"), secret);
        Path tree = Path.of(System.getProperty("repository.root"), "packaging/tree");
        var disk = new NodeDisk(new Home(tree, top), MountTable.read());

        assertThat(disk.realPath(home + "/own/new/")).isEqualTo(project + "/new");
        assertThat(disk.read(home + "/own/compose.yml")).isEqualTo("services:");
        assertThat(disk.isTrusted(home + "/foreign")).isFalse();
        assertThat(disk.read(home + "/foreign/compose.yml")).isEmpty();
    }

    @Test
    void a_dialog_surveys_its_source_once() throws IOException, CommandFailed {
        var entry = new AtomicReference<LastSurvey.@Nullable Entry>();
        var count = new AtomicInteger();
        var first = new LastSurvey(entry, false);
        var later = new LastSurvey(entry, true);
        assertThat(first.get(Integer.class, "a", count::incrementAndGet)).isEqualTo(1);
        assertThat(later.get(Integer.class, "a", count::incrementAndGet)).isEqualTo(1);
        assertThat(later.get(Integer.class, "b", count::incrementAndGet)).isEqualTo(2);
        assertThat(first.get(Integer.class, "b", count::incrementAndGet)).isEqualTo(3);
    }
}
