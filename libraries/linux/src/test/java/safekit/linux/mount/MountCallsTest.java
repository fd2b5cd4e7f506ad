package safekit.linux.mount;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.linux.file.PinnedPath;
import safekit.linux.file.PinnedPath.UntrustedLink;

class MountCallsTest {
    @TempDir Path directory;

    @Test
    void a_failure_names_the_system_call() throws IOException {
        assertThatThrownBy(() -> MountCalls.setAttributes(-1, MountCalls.READ_ONLY, 0, 0))
                .hasMessageStartingWith("mount_setattr: ");
        try (PinnedPath target = PinnedPath.open(directory)) {
            assertThatThrownBy(() -> MountCalls.attach(-1, target))
                    .hasMessageStartingWith("move_mount: ");
        }
    }

    @Test
    void a_link_of_another_account_redirects_no_mount() throws IOException {
        Path decoy = Files.createDirectories(directory.resolve("decoy/data"));
        Path home = Files.createDirectory(directory.resolve("home"));
        Files.setAttribute(home, "unix:uid", 65534);
        Path data =
                Files.createSymbolicLink(home.resolve("app"), Path.of("../decoy")).resolve("data");

        assertThatThrownBy(() -> WriteProtection.raise(data)).isInstanceOf(UntrustedLink.class);
        assertThatThrownBy(() -> WriteProtection.openBelow(data)).isInstanceOf(UntrustedLink.class);
        assertThatThrownBy(() -> MountCalls.mount("sk-test", data, "tmpfs"))
                .isInstanceOf(UntrustedLink.class);
        assertThatThrownBy(() -> MountCalls.detach(data)).isInstanceOf(UntrustedLink.class);
        assertThat(MountTable.read().top(decoy)).isNull();
    }

    @Test
    void a_bind_mount_lands_on_the_pinned_directory_with_its_restrictions() throws IOException {
        Path data = Files.createDirectory(directory.resolve("data"));
        Files.writeString(data.resolve("file"), "text");
        Path point = Files.createDirectory(directory.resolve("point"));
        Path moved = directory.resolve("moved");
        try (PinnedPath source = PinnedPath.open(data);
                PinnedPath target = PinnedPath.open(point)) {
            Files.move(point, moved);
            Files.createDirectory(point);
            try (PinnedPath mounted =
                    MountCalls.bindAndPin(
                            source, target, MountCalls.NO_SETUID | MountCalls.NO_DEVICES)) {
                assertThat(mounted.names()).containsExactly(Path.of("file"));
            }
        }
        try {
            assertThat(moved.resolve("file")).hasContent("text");
            assertThat(Objects.requireNonNull(MountTable.read().top(moved)).options())
                    .contains("rw", "nosuid", "nodev");
        } finally {
            MountCalls.detach(moved);
        }
    }

    @Test
    void a_mount_whose_parent_was_replaced_is_neither_pinned_nor_deleted() throws IOException {
        Path point = Files.createDirectories(directory.resolve("parent/point"));
        try (PinnedPath top = PinnedPath.open(directory);
                PinnedPath covered = PinnedPath.open(point)) {
            MountCalls.mount("sk-test", point, "tmpfs");
            try {
                Mount mount = Objects.requireNonNull(MountTable.read().top(point));
                Files.createFile(point.resolve("file"));
                Files.move(directory.resolve("parent"), directory.resolve("moved"));
                Files.createDirectories(point);

                assertThatThrownBy(() -> PinnedMount.of(mount)).isInstanceOf(IOException.class);
                assertThatThrownBy(() -> top.delete("moved")).isInstanceOf(IOException.class);
                assertThat(directory.resolve("moved/point/file")).exists();
            } finally {
                MountCalls.detach(covered);
            }
        }
        assertThat(directory.resolve("moved/point")).isEmptyDirectory();
    }
}
