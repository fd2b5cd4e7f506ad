package safekit.replication;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.mirror.Effect.AckRule;
import safekit.core.ha.mirror.Event;
import safekit.core.replication.CommitWindow;
import safekit.linux.sys.Errno;

/**
 * {@code <rfs commit="sync">} on real mounts, while the secondary reads nothing from its stream:
 * which calls return, which wait, and what ends the wait.
 */
@ParameterizedClass(name = "async={0}")
@ValueSource(strings = {"second", "none"})
@Tag("extended")
class CommitTest {
    private static final int BLOCK = 4096;
    private static final int BLOCKS = 16;
    private static final CommitWindow WINDOW = new CommitWindow(BLOCKS * BLOCK, HOURS.toNanos(1));

    /** A call that has not returned after this time counts as waiting. */
    private static final long WAITS_MILLIS = 150;

    private static final String SCRIPT = "src/test/resources/safekit/replication/syncs.py";

    /** The number of ways in the script. */
    private static final int WAYS = 8;

    @Parameter String async = "";

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Process> programs = new ArrayList<>();
    private Pair pair;
    private Path file;
    private CountDownLatch stall;

    @BeforeEach
    void a_pair_whose_secondary_stalls() throws IOException {
        pair = new Pair(async.equals("second") ? Host.Options.RECEIPT : Host.Options.DISK);
        pair.primary.commit(WINDOW);
        pair.alone();
        file = Files.createFile(pair.primary.directory.resolve("file"));
        pair.copy(GenerationComparison.Copy.EVERYTHING);
        pair.quiesce();
        pair.primary.replication.reopen();
        stall = pair.secondary.stallAtNextPulse();
        pair.toldAll();
    }

    @AfterEach
    void close() throws IOException, InterruptedException {
        stall.countDown();
        pair.primary.replication.acknowledge(AckRule.NOTHING);
        threads.close();
        for (Process program : programs) {
            program.waitFor();
        }
        pair.close();
    }

    @Test
    void a_directory_with_its_own_mode_waits_for_each_change() throws Exception {
        Future<?> upload = call(() -> Files.createFile(pair.primary.other.resolve("upload")));
        waits(upload);
        returns(append(BLOCK));
        stall.countDown();
        returns(upload);
    }

    @Test
    void changes_return_at_once_and_a_drain_waits_for_them() throws Exception {
        Path directory = pair.primary.directory.resolve("directory");
        returns(append(BLOCK));
        returns(call(() -> Files.createDirectory(directory)));
        returns(call(() -> Files.move(file, directory.resolve("moved"))));
        assertThat(pair.primary.replication.figures().unconfirmedBytes()).isEqualTo(BLOCK);
        assertThat(pair.secondary.directory.resolve("file")).isEmptyFile();
        pair.primary.replication.drain(1, pair.generation(pair.primaryLogs));
        Future<?> drain = call(() -> pair.primary.await(Event.Drained.class));
        waits(drain);
        stall.countDown();
        returns(drain);
        assertThat(pair.primary.replication.figures().unconfirmedBytes()).isZero();
        pair.takeOver();
        assertThat(pair.primary.directory.resolve("directory/moved")).hasSize(BLOCK);
    }

    @Test
    void every_kind_of_sync_waits_until_the_secondary_has_the_data() throws Exception {
        Future<List<String>> syncs = waitingSyncs();
        stall.countDown();
        assertThat(returns(syncs)).allMatch(line -> line.endsWith(" 0"));
        assertThat(pair.primary.replication.figures().answered())
                .as("latencies")
                .isGreaterThanOrEqualTo(WAYS);
        pair.takeOver();
        assertThat(pair.primary.directory.resolve("directory/renamed")).exists();
        for (String line : syncs.get()) {
            String way = line.split(" ", -1)[1];
            if (!way.equals("directory")) {
                assertThat(pair.primary.directory.resolve(way + "/file"))
                        .hasContent("x".repeat(BLOCK));
            }
        }
    }

    @Test
    void waiting_syncs_fail_when_the_node_may_answer_nothing() throws Exception {
        Future<List<String>> syncs = waitingSyncs();
        pair.primary.replication.acknowledge(AckRule.NOTHING);
        assertThat(returns(syncs)).allMatch(line -> line.endsWith(" " + Errno.EIO));
    }

    @Test
    void a_sync_outlasts_the_session_and_returns_when_the_node_is_alone() throws Exception {
        returns(append(BLOCK));
        Future<?> sync = fsync();
        waits(sync);
        pair.primary.replication.endSession();
        waits(sync);
        pair.primary.replication.acknowledge(AckRule.ALONE);
        returns(sync);
        returns(append(BLOCK));
        returns(fsync());
        assertThat(pair.primary.replication.figures().unconfirmedBytes()).isZero();
    }

    @Test
    void a_write_waits_when_the_window_is_full() throws Exception {
        for (int i = 0; i < BLOCKS; i++) {
            returns(append(BLOCK));
        }
        Future<?> beyond = append(1);
        waits(beyond);
        assertThat(pair.primary.replication.figures().unconfirmedBytes()).isEqualTo(WINDOW.bytes());
        stall.countDown();
        returns(beyond);
    }

    @Test
    void a_write_waits_when_the_window_is_old_and_locktimeout_applies() throws Exception {
        var now = new AtomicLong(System.nanoTime());
        pair.primary.clock = now::get;
        returns(append(1));
        now.addAndGet(WINDOW.nanos());
        pair.primary.await(Event.Stalled.class);
        assertThat(pair.primary.replication.figures().unconfirmedMillis())
                .isEqualTo(HOURS.toMillis(1));
        Future<?> late = append(1);
        waits(late);
        stall.countDown();
        returns(late);
    }

    @Test
    void a_sync_waits_for_early_answers_from_before_a_change_of_the_mode() throws Exception {
        returns(append(BLOCK));
        pair.primary.commit(CommitWindow.WRITE);
        Future<?> sync = fsync();
        waits(sync);
        Future<?> write = call(() -> Files.createFile(pair.primary.other.resolve("waits")));
        waits(write);
        pair.primary.commit(WINDOW);
        assertThat(sync).isNotDone();
        stall.countDown();
        returns(sync);
        returns(write);
        stall = pair.secondary.stallAtNextPulse();
        pair.toldAll();
        returns(append(BLOCK));
    }

    /** Starts the script, and returns the last lines of its syncs, of which none has ended yet. */
    private Future<List<String>> waitingSyncs() throws Exception {
        Process program =
                new ProcessBuilder("python3", SCRIPT, pair.primary.directory.toString())
                        .redirectErrorStream(true)
                        .start();
        programs.add(program);
        var lines = program.inputReader(StandardCharsets.UTF_8);
        for (int i = 0; i < WAYS; i++) {
            assertThat(returns(call(lines::readLine))).startsWith("begins");
        }
        Future<String> first = call(lines::readLine);
        waits(first);
        return call(() -> {
            var ends = new ArrayList<>(List.of(first.get()));
            lines.lines().forEach(ends::add);
            assertThat(ends).hasSize(WAYS);
            return ends;
        });
    }

    private Future<?> append(int bytes) {
        return call(() -> Files.write(file, new byte[bytes], APPEND));
    }

    private Future<?> fsync() {
        return call(() -> {
            try (var channel = FileChannel.open(file, WRITE)) {
                channel.force(true);
                return file;
            }
        });
    }

    private <T> Future<T> call(Callable<T> call) {
        return threads.submit(call);
    }

    private static <T> T returns(Future<T> call) throws Exception {
        return call.get(60, SECONDS);
    }

    private static void waits(Future<?> call) {
        assertThatThrownBy(() -> call.get(WAITS_MILLIS, MILLISECONDS), "the call must wait")
                .isInstanceOf(TimeoutException.class);
    }
}
