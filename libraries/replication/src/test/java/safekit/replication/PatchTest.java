package safekit.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.core.ha.generation.GenerationComparison;
import safekit.linux.process.Program;
import safekit.replication.patch.Patch;
import safekit.replication.patch.PointComparison;

/** Rollbacks between plain copies of a primary's files. {@code -Dfsx.seed} repeats a random run. */
class PatchTest {
    private static final int OPERATIONS = 150;

    /** Its copy is below the name, at the same path. */
    private static Path point(Pair pair, String name) throws IOException {
        Path point = pair.base.resolve(name);
        sh(
                pair,
                "mkdir $0 && cd / && cp -a --parents %s %s $0"
                        .formatted(pair.primary.directory, pair.primary.other),
                point);
        return point;
    }

    private static void sh(Pair pair, String script, Path argument) throws IOException {
        Program.Result result =
                Program.of("sh", "-ec", script, argument.toString())
                        .directory(pair.base)
                        .run(Duration.ofMinutes(1));
        assertThat(result.succeeded()).as(result.errors()).isTrue();
    }

    private static Path patch(Pair pair, Path current, Path wanted) throws IOException {
        Path file = pair.base.resolve("patch");
        try (OutputStream out = Files.newOutputStream(file)) {
            var _ =
                    PointComparison.compare(
                            current,
                            wanted,
                            List.of(
                                    pair.primary.directory.toString(),
                                    pair.primary.other.toString()),
                            out);
        }
        return file;
    }

    /** The second application stands for the one after a crash. Returns the state before. */
    private static Path rollBack(Pair pair, Path wanted, String name) throws IOException {
        pair.part();
        pair.primary.unmount();
        Path current = point(pair, name);
        Patch patch = pair.primary.replication.patch(patch(pair, current, wanted));
        patch.verify();
        pair.primary.replication.apply(patch);
        pair.primary.replication.apply(patch);
        pair.primary.mount();
        pair.copy(GenerationComparison.Copy.SENDER_CHANGES);
        assertThat(pair.primary.copies.getLast().everything()).isFalse();
        try (var copy =
                ReplicatedDirectories.open(
                        Stream.of(pair.primary.directory, pair.primary.other)
                                .map(each -> Path.of(wanted.toString(), each.toString()))
                                .toList())) {
            assertThat(Trees.of(pair.primary.visible())).as(name).isEqualTo(Trees.of(copy.tree()));
            assertThat(Trees.of(pair.secondary.visible()))
                    .as(name)
                    .isEqualTo(Trees.of(copy.tree()));
        }
        return current;
    }

    private static Pair paired() throws IOException {
        var pair = new Pair(Host.Options.RECEIPT);
        Files.setPosixFilePermissions(pair.base, PosixFilePermissions.fromString("rwxr-xr-x"));
        pair.alone();
        pair.copy(GenerationComparison.Copy.EVERYTHING);
        return pair;
    }

    @Test
    void links_types_holes_and_attributes_return_on_both_nodes() throws IOException {
        try (Pair pair = paired()) {
            sh(
                    pair,
                    """
                    cd $0; mkdir -p tree/deep to-file; echo x >tree/deep/file; echo 1 >to-directory
                    echo same >joined-a; echo same >joined-b; echo both >split-a; ln split-a split-b; ln split-a tree/split-c
                    head -c 3M /dev/urandom >large; truncate -s 5M sparse; echo end >>sparse; echo 12345 >hidden
                    ln -s tree link; mkfifo pipe; echo x >"$(printf 'odd\\377\\nname')"; setfattr -n user.a -v 1 large; chmod 4755 large
                    """,
                    pair.primary.directory);
            Path first = point(pair, "first");
            sh(
                    pair,
                    """
                    cd $0; mv tree moved; rmdir to-file; echo 2 >to-file; rm to-directory; mkdir to-directory; echo y >to-directory/file
                    ln -f joined-a joined-b; rm split-b odd*; echo both >split-b; echo more >>split-a
                    dd if=/dev/urandom of=large bs=1000 seek=1500 count=9 conv=notrunc; dd if=/dev/urandom of=sparse bs=1M seek=1 count=1
                    touch -r hidden stamp; echo 54321 >hidden; touch -r stamp hidden
                    ln -sfn moved link; rm pipe; setfattr -x user.a large; setfattr -n user.b -v 2 .; chown 7:8 large
                    """,
                    pair.primary.directory);
            Path second = rollBack(pair, first, "second");
            assertThat(Files.size(pair.base.resolve("patch"))).isLessThan(100_000);
            Path _ = rollBack(pair, second, "third");
        }
    }

    @Test
    void an_incomplete_patch_is_refused() throws IOException {
        try (Pair pair = paired()) {
            Path empty = point(pair, "empty");
            Files.writeString(pair.primary.directory.resolve("file"), "content");
            Path file = patch(pair, point(pair, "current"), empty);
            sh(pair, "truncate -s -1 $0", file);
            assertThatThrownBy(pair.primary.replication.patch(file)::verify)
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    @Tag("extended")
    void random_changes_are_undone_and_redone() throws IOException {
        long seed = Long.getLong("fsx.seed", System.nanoTime() % 1_000_000);
        try (Pair pair = paired();
                var testers = new Testers(seed, 2)) {
            Path plain = Files.createDirectory(pair.base.resolve("plain"));
            testers.make(pair.primary.directory, plain);
            for (int round = 0; round < 5; round++) {
                Path before = point(pair, "before" + round);
                testers.at(pair.primary.directory, plain);
                testers.run(OPERATIONS);
                testers.closeFiles();
                Path after = rollBack(pair, before, "after%d-seed%d".formatted(round, seed));
                Path _ = rollBack(pair, after, "again%d-seed%d".formatted(round, seed));
            }
        }
    }
}
