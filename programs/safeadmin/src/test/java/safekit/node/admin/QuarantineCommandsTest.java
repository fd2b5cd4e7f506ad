package safekit.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.FileId;
import safekit.core.replication.Moment;
import safekit.core.replication.quarantine.ManifestLine;
import safekit.core.replication.quarantine.QuarantineReason;

/** What acknowledging a quarantine and uninstalling its module do to it. */
class QuarantineCommandsTest {
    private static final String ID = "20261129T094000Z-0000000000000011";
    private static final String MODULE = "module=mirror";

    @TempDir Path directory;
    private TestNode node;
    private Path manifest;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory);
        TestNode.ok(node.run("module install", MODULE));
        Path quarantine = node.home.module("mirror").quarantine().resolve(ID);
        manifest = Files.createDirectories(quarantine).resolve("manifest");
        String reason = QuarantineReason.SPLIT_BRAIN.text();
        var heading = new ManifestLine.Heading("2026-11-29T09:40:00Z", 17, 18, false, reason);
        Files.writeString(manifest, heading.text() + "\n");
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    @Test
    void without_a_directory_files_are_restored_where_only_root_can_read_them() throws IOException {
        Path parent = node.home.var().resolve("restored");
        assertThat(node.run("quarantine restore", MODULE, "id=" + ID).out())
                .contains(parent + "/mirror-" + ID);
        assertThat(Files.getPosixFilePermissions(parent))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    private void keep(int number, ManifestLine.Kind kind, String path, String target)
            throws IOException {
        var kept =
                new ManifestLine.Kept(
                        number,
                        new FileId(number, 1),
                        kind,
                        0777,
                        12,
                        13,
                        new Moment(0, 0),
                        0,
                        0,
                        Bytes.copyOf(path.getBytes(StandardCharsets.UTF_8)),
                        Bytes.copyOf(target.getBytes(StandardCharsets.UTF_8)));
        Files.writeString(manifest, kept.text() + "\n", StandardOpenOption.APPEND);
    }

    @Test
    void a_restored_link_does_not_become_the_parent_of_a_later_entry() throws IOException {
        Path decoy = Files.createDirectory(directory.resolve("decoy"));
        Files.createFile(manifest.resolveSibling("content"));
        keep(1, ManifestLine.Kind.SYMLINK, "name", decoy.toString());
        keep(2, ManifestLine.Kind.DIRECTORY, "name", "");
        keep(3, ManifestLine.Kind.FILE, "name/file", "");

        TestNode.ok(node.run("quarantine restore", MODULE, "id=" + ID));

        Path restored = node.home.var().resolve("restored/mirror-" + ID + "/directory0");
        assertThat(decoy).isEmptyDirectory();
        assertThat(Files.getAttribute(decoy, "unix:uid")).isEqualTo(0);
        assertThat(Files.getAttribute(restored.resolve("name/file"), "unix:uid")).isEqualTo(12);
        assertThat(Files.readSymbolicLink(restored.resolve("name.1"))).isEqualTo(decoy);
    }

    @Test
    void an_acknowledgement_covers_only_what_the_quarantine_held_then() throws IOException {
        assertThat(node.run("quarantine acknowledge", MODULE).out())
                .isEqualTo("acknowledged " + ID + "\n");
        assertThat(node.run("quarantine list", MODULE).out()).contains("acknowledged");
        Files.writeString(manifest, "removed 0 /more\n", StandardOpenOption.APPEND);
        assertThat(node.run("quarantine list", MODULE).out()).doesNotContain("acknowledged");
        TestNode.ok(node.run("quarantine purge", MODULE, "id=" + ID));
        assertThat(node.run("quarantine list", MODULE).out()).isEmpty();
    }

    @Test
    void uninstall_keeps_the_only_copy_of_the_files_and_says_so() throws IOException {
        assertThat(node.run("module uninstall", MODULE).out())
                .contains("quarantines of mirror stay");
        TestNode.ok(node.run("module install", MODULE));
        assertThat(node.run("quarantine list", MODULE).out()).startsWith(ID);
    }
}
