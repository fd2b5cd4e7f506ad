package safekit.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.mirror.Control;
import safekit.core.ha.mirror.Effect.AckRule;
import safekit.core.ha.mirror.Event;

/** Each wait of the replication has an end. */
@Timeout(600)
@Tag("extended")
class EndsTest {
    private static final Host.Options IMPATIENT =
            new Host.Options(true, TimeUnit.SECONDS.toNanos(5), 0);

    /**
     * Removes a file behind the replication, so that its removal cannot be applied, or already its
     * times cannot: then nobody answers the removal, for there is no machine here.
     */
    private static void failToApply(Pair pair) throws Exception {
        Path file = pair.primary.directory.resolve("file");
        Files.writeString(file, "x");
        pair.secondary.replication.syncDisk(1);
        pair.secondary.await(Event.DiskSynced.class);
        Files.delete(pair.secondary.directory.resolve("file"));
        Thread.ofPlatform().daemon().start(() -> removed(file));
        pair.secondary.await(Event.ReplicationFailed.class);
    }

    private static void removed(Path file) {
        boolean _ = file.toFile().delete();
    }

    @Test
    void after_a_failed_operation_settle_waits_for_the_end_of_the_session() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            failToApply(pair);
            pair.secondary.replication.syncDisk(2);
            assertThat(pair.secondary.heard(Event.DiskSynced.class)).isFalse();
            pair.secondary.replication.endSession();
            pair.secondary.await(Event.SyncFailed.class, failed -> failed.token() == 2);
        }
    }

    /** The machine may end the session, to take over, before it hears of the failure. */
    @Test
    void a_failure_of_a_session_that_was_ended_is_told_once_to_who_settles() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            failToApply(pair);
            pair.secondary.replication.endSession();
            pair.secondary.replication.syncDisk(2);
            pair.secondary.await(Event.SyncFailed.class, failed -> failed.token() == 2);
            pair.secondary.replication.syncDisk(3);
            pair.secondary.await(Event.DiskSynced.class, settled -> settled.token() == 3);
        }
    }

    /** Each file is only applied when the next one has been received. */
    @Test
    void settle_ends_while_the_application_writes_faster_than_the_secondary() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            var applied = new Semaphore(0);
            pair.secondary.calls.after("create", _ -> applied.acquireUninterruptibly());
            var files = new AtomicInteger();
            made(pair, files);
            pair.secondary.replication.syncDisk(2);
            Host.until(() -> {
                made(pair, files);
                applied.release();
                return pair.secondary.heard(Event.DiskSynced.class);
            });
            applied.release(files.get());
        }
    }

    /** Each resync ends with a settle, while the application goes on. */
    @Test
    void a_change_is_confirmed_when_only_a_settle_follows_it() throws Exception {
        try (var pair = new Pair(Host.Options.DISK)) {
            File file = Files.createFile(pair.primary.directory.resolve("file")).toFile();
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            pair.quiesce();
            pair.primary.replication.reopen();
            // The change passes. The file's times follow it as the last operation, and are held.
            var applied = new Semaphore(1);
            pair.secondary.calls.after("setAttributes", _ -> applied.acquireUninterruptibly());
            Thread.ofPlatform().daemon().start(() -> assertThat(file.setReadOnly()).isTrue());
            Host.until(applied::hasQueuedThreads);
            pair.secondary.replication.syncDisk(2);
            Host.until(EndsTest::settleWaits);
            applied.release();
            Host primary = pair.primary;
            primary.replication.drain(3, pair.generation(pair.primaryLogs));
            Host.until(
                    () -> primary.heard(Event.Drained.class) || primary.heard(Event.Stalled.class));
            assertThat(primary.heard(Event.Stalled.class)).isFalse();
        }
    }

    private static boolean settleWaits() {
        return Thread.getAllStackTraces().values().stream()
                .map(Arrays::toString)
                .anyMatch(stack -> stack.matches(".*\\.await.*Secondary\\.awaitApplied.*"));
    }

    private static void made(Pair pair, AtomicInteger files) {
        try {
            Files.createFile(pair.primary.directory.resolve("file" + files.incrementAndGet()));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Test
    void after_a_failed_operation_that_nobody_answers_settle_says_that_it_failed()
            throws Exception {
        try (var pair = new Pair(IMPATIENT)) {
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            failToApply(pair);
            pair.secondary.replication.syncDisk(2);
            pair.secondary.await(Event.SyncFailed.class, failed -> failed.token() == 2);
            assertThat(pair.secondary.heard(Event.DiskSynced.class)).isFalse();
        }
    }

    /** A disk that hangs tells of its failure when the session is long over. */
    @Test
    void what_a_session_that_was_over_lost_is_there_after_the_next_copy() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            CountDownLatch hangs = pair.secondary.calls.hold("create");
            pair.secondary.calls.failNext("create");
            Files.writeString(pair.primary.directory.resolve("file"), "received");
            pair.cutStream();
            hangs.countDown();
            pair.secondary.await(Event.ReplicationFailed.class);
            pair.secondary.replication.syncDisk(2);
            pair.secondary.await(Event.SyncFailed.class, failed -> failed.token() == 2);
            pair.primary.replication.acknowledge(AckRule.ALONE);
            pair.copyActivities();
            pair.quiesce();
            Trees.equal(pair, "after the copy");
        }
    }

    /** The kernel tells of a lost write once: the decision that follows must know it, too. */
    @Test
    void a_disk_that_lost_something_vouches_for_nothing_in_this_session() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            pair.primary.calls.failNext("syncAll");
            pair.primary.replication.checkpoint(50);
            pair.primary.await(Event.DiskFailed.class);
            pair.primary.replication.syncDisk(51);
            pair.primary.await(Event.SyncFailed.class, failed -> failed.token() == 51);
            pair.primary.replication.endSession();
            pair.primary.replication.syncDisk(52);
            pair.primary.await(Event.DiskSynced.class, settled -> settled.token() == 52);
        }
    }

    @Test
    void a_receiver_that_sends_no_logs_loses_the_stream() throws Exception {
        try (var pair = new Pair(IMPATIENT)) {
            pair.alone();
            pair.connect();
            var generation = pair.generation(pair.primaryLogs);
            pair.primary.replication.sendControl(
                    new Control.Begin(7, pair.primary.heartbeat(generation)));
            pair.primary.replication.copy(7, GenerationComparison.Copy.EVERYTHING, generation, 0);
            pair.primary.await(Event.StreamDown.class);
            pair.primary.replication.endSession();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
        }
    }

    @Test
    void a_session_that_ended_is_not_opened_by_a_copy_that_was_waiting() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.alone();
            pair.connect();
            var generation = pair.generation(pair.primaryLogs);
            pair.primary.replication.sendControl(
                    new Control.Begin(7, pair.primary.heartbeat(generation)));
            pair.primary.replication.copy(7, GenerationComparison.Copy.EVERYTHING, generation, 0);
            pair.primary.replication.endSession();
            Host.until(() -> pair.primary.noted("interrupted"));
            pair.copy(GenerationComparison.Copy.EVERYTHING);
        }
    }
}
