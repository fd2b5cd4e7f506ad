package safekit.replication.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.Name;
import safekit.linux.file.LowerTree;
import safekit.linux.mount.MountCalls;
import safekit.linux.sys.Errno;

/** An administrator reads paths and plain words, never the number of a file. */
class FailureMessagesTest {
    @TempDir Path directory;

    private String of(HandleTree tree, IOException failure) {
        return new FailureMessages(tree, _ -> "/srv/data").of(failure);
    }

    @Test
    void a_lack_of_inodes_is_not_called_a_full_disk() throws IOException {
        MountCalls.mount("tmpfs", directory, "tmpfs", 0, "size=64m,nr_inodes=2");
        try (LowerTree lower = LowerTree.open(directory)) {
            Files.createFile(directory.resolve("last"));
            var tree = new HandleTree(List.of(lower));
            var more = new Entry(FileId.root(0), Name.of("more"));
            assertThatThrownBy(() -> tree.make(more, TreeAccess.Modes.REGULAR, 0, Bytes.NONE))
                    .isInstanceOfSatisfying(
                            FileFailed.class,
                            failed ->
                                    assertThat(of(tree, failed))
                                            .isEqualTo(
                                                    "the file system of /srv/data has no free inodes"));
        } finally {
            MountCalls.detach(directory);
        }
    }

    @Test
    void a_failure_names_the_path_and_what_is_wrong() throws IOException {
        Files.createDirectories(directory.resolve("a"));
        Files.writeString(directory.resolve("a/file"), "x");
        var tree = new HandleTree(List.of(LowerTree.open(directory)));
        FileId root = FileId.root(0);
        FileId a = tree.lookup(root, Name.of("a")).orElseThrow().id();
        FileId file = tree.lookup(a, Name.of("file")).orElseThrow().id();

        assertThat(of(tree, new FileFailed(file, "", Errno.ENOSPC)))
                .isEqualTo("the disk of /srv/data is full");
        assertThat(of(tree, new FileFailed(file, "", Errno.EIO)))
                .isEqualTo("the disk of /srv/data fails at /srv/data/a/file: Input/output error");
        assertThat(of(tree, new FileFailed(new Entry(a, Name.of("b")), "is not here")))
                .isEqualTo("/srv/data/a/b: is not here");
        assertThat(of(tree, new FileFailed(file, "", Errno.EFBIG)))
                .isEqualTo("/srv/data/a/file: the file system cannot store it (File too large)");
        assertThat(of(tree, new FileFailed(new Entry(a, Name.of("b")), "", Errno.EXDEV)))
                .startsWith("/srv/data/a/b is a btrfs subvolume or a mount point");
        assertThatThrownBy(() -> tree.removeDirectory(new Entry(root, Name.of("a"))))
                .isInstanceOfSatisfying(
                        FileFailed.class,
                        failed ->
                                assertThat(of(tree, failed))
                                        .isEqualTo("/srv/data/a: Directory not empty"));
    }
}
