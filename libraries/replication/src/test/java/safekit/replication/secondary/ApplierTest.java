package safekit.replication.secondary;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.Moment;
import safekit.core.replication.Name;
import safekit.core.replication.Operation;
import safekit.linux.file.LowerTree;
import safekit.replication.selection.Exclusions;
import safekit.replication.selection.MovedNames;
import safekit.replication.tree.HandleTree;
import safekit.replication.tree.TreeAccess;

/** Single operations on a real directory. */
@Tag("extended")
class ApplierTest {
    @TempDir Path directory;

    private static Name name(String text) {
        return Name.of(text.getBytes(UTF_8));
    }

    @Test
    void a_rename_gives_each_of_the_two_directories_its_own_time() throws IOException {
        Files.createDirectory(directory.resolve("old"));
        Files.createDirectory(directory.resolve("new"));
        Files.createFile(directory.resolve("old/file"));
        var tree = new HandleTree(List.of(LowerTree.open(directory)));
        var applier =
                new Applier(
                        tree, false, OverwriteListener.NONE, _ -> {}, new VerificationResults());
        var from = new FileId(1, 1);
        var to = new FileId(2, 1);
        FileId root = FileId.root(0);
        for (Operation each :
                List.of(
                        new Operation.Introduce(from, new Entry(root, name("old"))),
                        new Operation.Introduce(to, new Entry(root, name("new"))),
                        new Operation.Rename(
                                new Entry(from, name("file")),
                                new Entry(to, name("file")),
                                Operation.Rename.How.REPLACE,
                                new Moment(1000, 0),
                                new Moment(2000, 0)))) {
            assertThat(applier.apply(each, 1)).isNull();
        }
        assertThat(Files.getLastModifiedTime(directory.resolve("old")))
                .isEqualTo(FileTime.fromMillis(1_000_000));
        assertThat(Files.getLastModifiedTime(directory.resolve("new")))
                .isEqualTo(FileTime.fromMillis(2_000_000));
        assertThat(directory.resolve("new/file")).exists();
    }

    /** After a swap there is no mixture: the sender never says "forget" about such a file. */
    @Test
    void a_file_whose_last_name_went_is_forgotten_unless_the_tree_is_a_mixture()
            throws IOException {
        Files.createFile(directory.resolve("file"));
        var tree = new HandleTree(List.of(LowerTree.open(directory)));
        var applier =
                new Applier(
                        tree, false, OverwriteListener.NONE, _ -> {}, new VerificationResults());
        var file = new FileId(1, 1);
        FileId root = FileId.root(0);
        var at = new Moment(1000, 0);
        for (Operation each :
                List.of(
                        new Operation.Introduce(file, new Entry(root, name("file"))),
                        new Operation.Unlink(root, name("file"), at))) {
            assertThat(applier.apply(each, 1)).isNull();
        }
        assertThatThrownBy(() -> applier.file(file)).hasMessageContaining("was not introduced");
    }

    /** Deeper than any recursion on a thread of the usual size would get. */
    @Test
    void a_tree_of_any_depth_is_removed_and_looked_through() throws IOException {
        var tree = new HandleTree(List.of(LowerTree.open(directory)));
        FileId root = FileId.root(0);
        FileId last = root;
        for (int depth = 0; depth < 20_000; depth++) {
            int mode = TreeAccess.Modes.DIRECTORY | 0700;
            last = tree.make(new Entry(last, name("d")), mode, 0, Bytes.NONE).id();
        }
        tree.make(new Entry(last, name("file")), TreeAccess.Modes.REGULAR | 0600, 0, Bytes.NONE);
        var top = new Entry(root, name("d"));
        TreeAccess.Node node = tree.lookup(root, name("d")).orElseThrow();
        byte[] way = "d".getBytes(UTF_8);
        new MovedNames(tree, Exclusions.NONE, each -> fail("nothing differs, not " + each))
                .visit(node.id(), way, way);
        new Applier(tree, true, OverwriteListener.NONE, _ -> {}, new VerificationResults())
                .removeAll(top, node);
        assertThat(directory).isEmptyDirectory();
    }
}
