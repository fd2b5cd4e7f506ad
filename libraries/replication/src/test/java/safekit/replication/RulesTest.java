package safekit.replication;

import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.generation.Logs;
import safekit.core.ha.mirror.Effect.AckRule;
import safekit.core.ha.mirror.Event;
import safekit.core.replication.FileId;
import safekit.core.replication.Name;
import safekit.linux.fuse.Change;
import safekit.linux.fuse.ChangeSink;
import safekit.linux.fuse.Reply;
import safekit.linux.sys.Errno;
import safekit.replication.selection.Selection;

/** When the application is answered, and what comes from strangers. */
@Timeout(600)
@Tag("extended")
class RulesTest {
    private static final Host.Options IMPATIENT =
            new Host.Options(true, TimeUnit.SECONDS.toNanos(5), 0);

    @Test
    void nothing_is_written_before_a_rule_is_given_and_after_nothing() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            Path file = pair.primary.directory.resolve("file");
            pair.primary.replication.track(1, pair.generation(pair.primaryLogs));
            pair.primary.mount();
            assertThatThrownBy(() -> Files.writeString(file, "x")).isInstanceOf(IOException.class);
            pair.primary.replication.acknowledge(AckRule.ALONE);
            Files.writeString(file, "y");
            pair.primary.replication.acknowledge(AckRule.NOTHING);
            assertThatThrownBy(() -> Files.writeString(file, "z")).isInstanceOf(IOException.class);
            pair.primary.unmount();
            assertThat(Files.readString(file)).isEqualTo("y");
        }
    }

    @Test
    void a_drained_primary_refuses_writes_until_it_is_reopened() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.alone();
            Path file = pair.primary.directory.resolve("file");
            Files.writeString(file, "a");
            pair.primary.replication.drain(5, pair.generation(pair.primaryLogs));
            pair.primary.await(Event.Drained.class, drained -> drained.token() == 5);
            assertThatThrownBy(() -> Files.writeString(file, "b"))
                    .hasMessageContaining("Read-only");
            pair.primary.replication.reopen();
            Files.writeString(file, "c");
        }
    }

    @Test
    void a_paired_write_waits_for_the_secondary_stalls_and_goes_on_alone() throws Exception {
        try (var pair = new Pair(IMPATIENT)) {
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            pair.secondary.replication.endSession();
            Path file = pair.primary.directory.resolve("late");
            try (var threads = Executors.newSingleThreadExecutor()) {
                var write = threads.submit(() -> Files.writeString(file, "late"));
                assertThatThrownBy(() -> write.get(300, TimeUnit.MILLISECONDS))
                        .isInstanceOf(TimeoutException.class);
                pair.primary.await(
                        Event.Stalled.class, stalled -> stalled.session() == pair.session);
                pair.primary.replication.endSession();
                assertThatThrownBy(() -> write.get(300, TimeUnit.MILLISECONDS))
                        .isInstanceOf(TimeoutException.class);
                pair.primary.replication.acknowledge(AckRule.ALONE);
                write.get(10, TimeUnit.SECONDS);
            }
            assertThat(Files.exists(pair.secondary.directory.resolve("late"))).isFalse();
        }
    }

    /** A clock that stands still, and counts who looks at it. */
    private static final class StoppedClock implements LongSupplier {
        private final AtomicLong looks = new AtomicLong();
        private volatile long time = System.nanoTime();

        @Override
        public long getAsLong() {
            long now = time;
            looks.incrementAndGet();
            return now;
        }

        /** It is so late now, and who looks at it has seen that. */
        void set(long nanos) {
            time = nanos;
            long before = looks.get();
            Host.until(() -> looks.get() > before + 2);
        }
    }

    /** Of a file, on the primary's disk. */
    private static long sizeBelow(Pair pair, String name) {
        var entry = Name.of(name.getBytes(StandardCharsets.UTF_8));
        try {
            return pair.primary.tree.lookup(FileId.root(0), entry).orElseThrow().size();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Test
    void a_secondary_is_given_up_after_locktimeout_and_not_before() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT);
                var threads = Executors.newSingleThreadExecutor()) {
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            Path file = pair.primary.directory.resolve("file");
            Files.createFile(file);
            pair.quiesce();
            pair.primary.replication.reopen();
            var clock = new StoppedClock();
            long begun = clock.time;
            pair.primary.clock = clock;
            pair.secondary.replication.endSession();
            var write = threads.submit(() -> Files.write(file, new byte[9], WRITE));
            Host.until(() -> sizeBelow(pair, "file") == 9);
            clock.set(begun + Host.Options.RECEIPT.lockTimeoutNanos());
            assertThat(pair.primary.heard(Event.Stalled.class)).isFalse();
            clock.set(begun + Host.Options.RECEIPT.lockTimeoutNanos() + 1);
            pair.primary.await(Event.Stalled.class, stalled -> stalled.session() == pair.session);
            pair.primary.replication.endSession();
            pair.primary.replication.acknowledge(AckRule.ALONE);
            write.get(10, TimeUnit.SECONDS);
        }
    }

    @Test
    void a_sync_for_both_disks_fails_when_nothing_may_be_answered_any_more() throws Exception {
        try (var pair = new Pair(Host.Options.DISK)) {
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            Change sync = ofRoot(pair, Change.Kind.SYNC);
            sync.inode = sync.parentInode;
            sync.generation = sync.parentGeneration;
            ChangeSink sink = pair.primary.replication.sink(0);
            assertThat(sink.before(sync)).isZero();
            pair.primary.replication.acknowledge(AckRule.NOTHING);
            var answer = new Answer();
            sink.after(sync, 0, answer);
            assertThat(answer.errno.get(10, TimeUnit.SECONDS)).isEqualTo(Errno.EIO);
        }
    }

    @Test
    void a_change_of_which_nobody_knows_whether_it_was_made_drops_the_secondary() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            Change made = ofRoot(pair, Change.Kind.MKDIR);
            made.name = "d".getBytes(StandardCharsets.UTF_8);
            ChangeSink sink = pair.primary.replication.sink(0);
            assertThat(sink.before(made)).isZero();
            var root = pair.primary.lower.getFirst().root();
            assertThat(pair.primary.lower.getFirst().makeDirectory(root, made.name, 0755)).isZero();
            made.uncertain = true;
            var answer = new Answer();
            sink.after(made, Errno.EMFILE, answer);
            pair.primary.await(Event.Stalled.class, stalled -> stalled.session() == pair.session);
            assertThat(answer.errno).isNotDone();
            pair.loseSecondary();
            assertThat(answer.errno.get(10, TimeUnit.SECONDS)).as("what the disk said").isZero();
            pair.copy(GenerationComparison.Copy.SENDER_CHANGES);
            pair.quiesce();
            assertThat(pair.secondary.directory.resolve("d")).isDirectory();
        }
    }

    private static Change ofRoot(Pair pair, Change.Kind kind) {
        var change = new Change();
        change.kind = kind;
        change.parentInode = pair.primary.lower.getFirst().root().inode();
        change.parentGeneration = pair.primary.lower.getFirst().root().generation();
        return change;
    }

    /** What the application is given in place of the result of the disk, 0 for that result. */
    private static final class Answer implements Reply {
        final CompletableFuture<Integer> errno = new CompletableFuture<>();

        @Override
        public void send() {
            errno.complete(0);
        }

        @Override
        public void fail(int error) {
            errno.complete(error);
        }
    }

    @Test
    void frames_of_an_old_session_are_refused() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            pair.primary.replication.acknowledge(AckRule.ALONE);
            long before = pair.secondary.replication.refused();
            pair.secondary.replication.receive(
                    pair.session + 1000, pair.generation(pair.primaryLogs), Optional.empty());
            Files.writeString(pair.primary.directory.resolve("old"), "old");
            Host.until(() -> pair.secondary.replication.refused() > before);
            assertThat(Files.exists(pair.secondary.directory.resolve("old"))).isFalse();
        }
    }

    @Test
    void noise_is_counted_and_disturbs_nothing() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            try (var socket = new Socket(Loopback.ADDRESS, pair.addresses.getFirst().getPort())) {
                socket.getOutputStream()
                        .write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                Host.until(() -> pair.primary.replication.refused() == 1);
            }
            Files.writeString(pair.primary.directory.resolve("still"), "there");
            pair.quiesce();
            assertThat(pair.secondary.directory.resolve("still")).hasContent("there");
            assertThat(pair.primary.heard(Event.StreamDown.class)).isFalse();
        }
    }

    @Test
    void roles_are_exchanged_in_the_same_session() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            Files.writeString(pair.primary.directory.resolve("before"), "swap");
            pair.quiesce();
            pair.primary.unmount();
            pair.primary.replication.follow(pair.session);
            pair.secondary.replication.track(50, pair.generation(Logs.NONE));
            pair.secondary.replication.lead(pair.session);
            pair.secondary.replication.acknowledge(AckRule.PAIRED);
            pair.secondary.mount();
            Files.writeString(pair.secondary.directory.resolve("before"), "changed");
            Files.createDirectory(pair.secondary.directory.resolve("after"));
            pair.secondary.replication.drain(1, pair.generation(Logs.NONE));
            pair.secondary.await(Event.Drained.class);
            pair.primary.replication.syncDisk(2);
            pair.primary.await(Event.DiskSynced.class);
            Trees.equal(pair, "the trees");
        }
    }

    /** Numbers of logs begin again at 1 when two nodes are one. */
    @Test
    void a_log_with_a_number_of_before_names_what_the_other_node_renamed() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            int log = pair.log();
            Files.writeString(pair.primary.directory.resolve("old"), "made by the first node");
            pair.swap();
            Path renamed = pair.primary.directory.resolve("new");
            Files.move(pair.primary.directory.resolve("old"), renamed);
            pair.takeOver(log);
            Files.writeString(pair.primary.directory.resolve("new"), "changed by it, later");
            pair.copy(GenerationComparison.Copy.ALL_CHANGES);
            pair.quiesce();
            Trees.equal(pair, "after the copy");
        }
    }

    @Test
    void a_node_leads_without_a_stream_until_it_is_alone() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.primary.replication.track(1, pair.generation(pair.primaryLogs));
            pair.primary.replication.lead(9);
            pair.primary.replication.acknowledge(AckRule.PAIRED);
            pair.primary.mount();
            Path file = pair.primary.directory.resolve("file");
            try (var threads = Executors.newSingleThreadExecutor()) {
                var write = threads.submit(() -> Files.writeString(file, "x"));
                assertThatThrownBy(() -> write.get(100, TimeUnit.MILLISECONDS))
                        .isInstanceOf(TimeoutException.class);
                pair.primary.replication.endSession();
                pair.primary.replication.acknowledge(AckRule.ALONE);
                write.get(10, TimeUnit.SECONDS);
            }
        }
    }

    @Test
    void the_anchor_and_its_predecessor_hold() throws Exception {
        Path base = Files.createTempDirectory(Path.of("/var/tmp"), "safekit-anchor");
        try (var directories = ReplicatedDirectories.open(List.of(base), Selection.everything(1))) {
            assertThat(directories.anchorHolds(0)).isTrue();
            assertThat(directories.anchorHolds(7)).isFalse();
            directories.writeAnchor(8, 7);
            assertThat(directories.anchorHolds(7)).isTrue();
            assertThat(directories.anchorHolds(8)).isTrue();
            assertThat(directories.anchorHolds(9)).isFalse();
        } finally {
            Files.delete(base);
        }
    }
}
