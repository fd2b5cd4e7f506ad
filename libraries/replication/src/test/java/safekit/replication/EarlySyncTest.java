package safekit.replication;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.replication.CommitWindow;
import safekit.linux.concurrent.Threads;

/** A sync that begins with the write of a log gives the same guarantees as the application's. */
@Tag("extended")
class EarlySyncTest {
    private static final int COMMITS = 20;

    /** The size of the secondary's log after each of its syncs. */
    private final List<Long> synced = new CopyOnWriteArrayList<>();

    private Pair pair;
    private FileChannel log;

    @BeforeEach
    void a_log_that_is_synced_after_each_write() throws IOException {
        pair = new Pair(Host.Options.DISK);
        pair.primary.commit(CommitWindow.SYNC);
        pair.alone();
        log = FileChannel.open(Files.createFile(pair.primary.directory.resolve("log")), WRITE);
        Files.createFile(pair.primary.directory.resolve("other"));
        pair.copy(GenerationComparison.Copy.EVERYTHING);
        pair.secondary.calls.after(
                "sync", _ -> synced.add(Files.size(pair.secondary.directory.resolve("log"))));
        for (int i = 0; i < COMMITS; i++) {
            log.write(ByteBuffer.allocate(1));
            log.force(false);
        }
        assertThat(synced).hasSize(COMMITS);
    }

    @AfterEach
    void close() throws IOException {
        log.close();
        pair.close();
    }

    private void writeAndAwaitEarlySync() throws IOException {
        log.write(ByteBuffer.allocate(1));
        Host.until(() -> synced.size() == COMMITS + 1);
    }

    private void syncWaitsFor(CountDownLatch secondary) throws Exception {
        Future<Long> sync =
                Threads.call(
                        "fdatasync",
                        () -> {
                            log.force(false);
                            return log.size();
                        });
        try {
            assertThatThrownBy(() -> sync.get(150, MILLISECONDS))
                    .isInstanceOf(TimeoutException.class);
        } finally {
            secondary.countDown();
        }
        assertThat(sync.get()).isEqualTo(COMMITS + 1);
    }

    @Test
    void the_application_waits_for_it_and_causes_no_second_flush() throws Exception {
        CountDownLatch disk = pair.secondary.calls.hold("sync");
        log.write(ByteBuffer.allocate(1));
        syncWaitsFor(disk);
        assertThat(synced).hasSize(COMMITS + 1).endsWith(COMMITS + 1L);
    }

    @Test
    void a_later_write_is_synced_again() throws IOException {
        writeAndAwaitEarlySync();
        log.write(ByteBuffer.allocate(1));
        log.force(false);
        assertThat(synced).endsWith(COMMITS + 1L, COMMITS + 2L);
    }

    @Test
    void so_is_a_later_truncation() throws IOException {
        writeAndAwaitEarlySync();
        log.truncate(3);
        log.force(false);
        assertThat(synced).endsWith(COMMITS + 1L, 3L);
    }

    @Test
    void one_that_has_not_waited_for_the_secondarys_disk_does_not_count_later() throws IOException {
        pair.primary.async(true);
        writeAndAwaitEarlySync();
        pair.primary.async(false);
        log.force(false);
        assertThat(synced).hasSize(COMMITS + 2);
    }

    @Test
    void it_never_stands_for_a_full_fsync() throws IOException {
        writeAndAwaitEarlySync();
        log.force(true);
        assertThat(synced).hasSize(COMMITS + 2);
    }

    @Test
    void the_application_still_waits_for_later_changes_of_other_files() throws Exception {
        writeAndAwaitEarlySync();
        CountDownLatch stall = pair.secondary.stallAtNextPulse();
        pair.toldAll();
        Files.write(pair.primary.directory.resolve("other"), new byte[1], APPEND);
        syncWaitsFor(stall);
        assertThat(pair.secondary.directory.resolve("other")).hasSize(1);
    }
}
