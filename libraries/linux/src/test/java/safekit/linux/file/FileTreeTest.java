package safekit.linux.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTreeTest {
    @RepeatedTest(10)
    void a_tree_is_deleted_while_its_files_vanish_and_appear(@TempDir Path top) throws IOException {
        Path tree = Files.createDirectory(top.resolve("tree"));
        for (int number = 100; number < 300; number++) {
            Files.createFile(tree.resolve("file" + number));
        }
        var deleted = new CompletableFuture<Boolean>();
        var renamer =
                CompletableFuture.runAsync(() -> {
                    while (!deleted.isDone() && Files.exists(tree.resolve("file299"))) {
                        Thread.onSpinWait();
                    }
                    var last = tree.resolve("file100").toFile();
                    boolean _ = last.renameTo(tree.resolve("new").toFile());
                });
        try {
            FileTree.delete(tree);
        } finally {
            deleted.complete(true);
            renamer.join();
        }
        assertThat(tree).doesNotExist();
    }

    @Test
    void deleting_follows_no_symbolic_link(@TempDir Path top) throws IOException {
        Path outside = Files.createDirectory(top.resolve("outside"));
        Path kept = Files.createFile(outside.resolve("kept"));
        Path below = Files.createDirectories(top.resolve("tree/below"));
        Files.createSymbolicLink(below.resolve("link"), outside);
        Files.createSymbolicLink(below.resolve("dangling"), top.resolve("missing"));
        FileTree.delete(top.resolve("tree"));
        assertThat(top.resolve("tree")).doesNotExist();
        assertThat(kept).exists();
    }
}
