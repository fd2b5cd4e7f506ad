package safekit.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.mirror.Effect.AckRule;
import safekit.core.replication.FileId;
import safekit.core.replication.Moment;
import safekit.core.replication.Name;
import safekit.linux.sys.Directories;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Scratch;

/** Real files, a real mount and real TCP: what the secondary has is what the primary has. */
class ReplicationTest {
    private static final int WHITEOUT = 4;

    private static void equal(Pair pair, String what) throws Exception {
        Trees.equal(pair, what);
    }

    @Test
    void writes_reach_the_second_directory() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            Files.writeString(pair.primary.directory.resolve("hello"), "world");
            pair.quiesce();
            assertThat(Files.readString(pair.secondary.directory.resolve("hello")))
                    .isEqualTo("world");
            equal(pair, "one file");
        }
    }

    /** Nothing follows the write: no checkpoint, no stop. */
    @Test
    void a_written_file_gets_its_time_although_nothing_follows() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.alone();
            Path file = pair.primary.directory.resolve("file");
            Files.writeString(file, "old");
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            try (var open = FileChannel.open(file, StandardOpenOption.WRITE)) {
                open.write(ByteBuffer.wrap("new".getBytes(UTF_8)));
                Moment written = modified(pair.primary, "file");
                Host.until(() -> has(pair.secondary, "file", written));
            }
        }
    }

    /** ext4 makes the whiteout before it looks whether it can rename. */
    @Test
    void a_refused_rename_that_changed_a_time_makes_no_difference() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.alone();
            Path in = pair.primary.directory.resolve("in");
            Files.createDirectories(in.resolve("moved"));
            Files.createDirectories(in.resolve("full/of/it"));
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            Moment before = modified(pair.primary, "in");
            assertThat(renamed(in.resolve("moved"), in.resolve("full")))
                    .isEqualTo(-Errno.ENOTEMPTY);
            assertThat(modified(pair.primary, "in")).isNotEqualTo(before);
            pair.quiesce();
            equal(pair, "after the refusal");
        }
    }

    private static Moment modified(Host host, String name) throws IOException {
        var found = host.tree.lookup(FileId.root(0), Name.of(name.getBytes(UTF_8)));
        return found.orElseThrow().attributes().modified();
    }

    private static boolean has(Host host, String name, Moment time) {
        try {
            return modified(host, name).equals(time);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    private static int renamed(Path from, Path to) {
        int here = safekit.linux.sys.Files.NO_DIRECTORY;
        Scratch scratch = Scratch.mine();
        long old = scratch.path(from.toString().getBytes(UTF_8));
        long other = scratch.secondPath(to.toString().getBytes(UTF_8));
        return Directories.rename(here, old, here, other, WHITEOUT);
    }

    /** The primary's word counts, whatever the secondary was told and when. */
    @Test
    void async_changes_while_files_are_written() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            var application = new Application(pair.primary.directory, 7, 6);
            for (boolean onReceipt : new boolean[] {false, true, false}) {
                application.steps(100);
                pair.primary.async(onReceipt);
                application.steps(100);
                pair.secondary.async(onReceipt);
            }
            Path written = pair.primary.directory.resolve("written");
            Files.writeString(written, "here");
            assertThat(pair.secondary.directory.resolve("written")).hasContent("here");
            pair.quiesce();
            equal(pair, "after three changes");
        }
    }

    /** A node whose process began with async="none" does not count on its memory. */
    @Test
    void a_secondary_that_began_with_the_disk_confirms_what_is_applied() throws Exception {
        try (var pair = new Pair(Host.Options.DISK)) {
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            pair.primary.async(true);
            for (int i = 0; i < 200; i++) {
                Files.writeString(pair.primary.directory.resolve("f" + i), "" + i);
                assertThat(pair.secondary.directory.resolve("f" + i)).hasContent("" + i);
            }
            pair.quiesce(); // Times follow later.
            equal(pair, "applied when confirmed");
        }
    }

    /** The application waits for this confirmation: it does nothing that would bring the next. */
    @Test
    void a_write_is_confirmed_when_only_a_checkpoint_follows_it() throws Exception {
        try (var pair = new Pair(Host.Options.DISK);
                var threads = Executors.newCachedThreadPool()) {
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            Path path = pair.primary.directory.resolve("file");
            try (var file =
                    FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                pair.quiesce();
                pair.primary.replication.reopen();
                pair.primary.calls.reset();
                pair.secondary.calls.reset();
                CountDownLatch held = pair.secondary.calls.hold();
                var written = threads.submit(() -> file.write(ByteBuffer.allocate(1)));
                Host.until(pair.secondary.calls::asked);
                var checkpoint = threads.submit(pair::checkpoint);
                Host.until(() -> pair.primary.calls.count("syncAll") > 0);
                pair.toldAll();
                held.countDown();
                checkpoint.get(120, TimeUnit.SECONDS);
                assertThat(written.get(120, TimeUnit.SECONDS)).isEqualTo(1);
            } finally {
                pair.primary.replication.acknowledge(AckRule.ALONE); // Who waits for ever ends.
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void random_operations_end_in_equal_trees(long seed) throws Exception {
        var options = seed % 2 == 0 ? Host.Options.RECEIPT : Host.Options.DISK;
        try (var pair = new Pair(seed > 4 ? options.over(3) : options)) {
            pair.alone();
            var application = new Application(pair.primary.directory, seed, 6);
            application.steps(200);
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            application.steps(700);
            pair.checkpoint();
            application.steps(300);
            pair.quiesce();
            equal(pair, "seed " + seed);
        }
    }
}
