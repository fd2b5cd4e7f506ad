package safekit.replication;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Threads;
import safekit.linux.file.LowerTree;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.OpenFlags;
import safekit.linux.sys.Scratch;

/**
 * Tests periodically whether the disks of the replicated directories complete writes, also while
 * the application is idle. It writes and syncs one byte in a file without a name, which changes
 * neither the entries nor the timestamps of the directory. The write blocks on a frozen file
 * system, and the sync blocks on a device that does not respond. Thread-safe.
 */
public final class DiskProbe implements AutoCloseable {
    private static final byte[] CONTENT = {'x'};
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final List<LowerTree> trees;
    private final Duration interval;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final CountDownLatch firstRound = new CountDownLatch(1);
    private final Thread thread;
    private volatile @Nullable Write pending;
    private volatile @Nullable Failure failure;

    /**
     * A test write.
     *
     * @param number differs from that of every earlier write
     * @param directory the position of the directory in the configuration
     */
    public record Write(long number, int directory) {}

    /** A disk that rejects writes with this error: it has failed or has become read-only. */
    public record Failure(int directory, String error) {}

    /**
     * @param trees a thread-safe list, which may change
     */
    DiskProbe(List<LowerTree> trees, Duration interval) {
        this.trees = trees;
        this.interval = interval;
        thread = Threads.start("disk probe", this::run);
    }

    /** The test write that has begun and not completed. */
    public Optional<Write> pending() {
        return Optional.ofNullable(pending);
    }

    /** The first failure in the last complete round. A full disk is not a failure. */
    public Optional<Failure> failure() {
        return Optional.ofNullable(failure);
    }

    /**
     * Waits until every disk has responded once. There is no deadline, because the process could
     * not exit while its test write hangs.
     */
    public void awaitFirstRound() throws InterruptedIOException {
        try {
            firstRound.await();
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the module ends");
        }
    }

    private void run() throws InterruptedException {
        long number = 0;
        do {
            Failure found = null;
            List<LowerTree> round = List.copyOf(trees);
            for (int i = 0; i < round.size() && closed.getCount() > 0; i++) {
                pending = new Write(++number, i);
                int errno = -write(round.get(i));
                if (found == null && (errno == Errno.EIO || errno == Errno.EROFS)) {
                    found = new Failure(i, CallFailed.text(errno));
                }
            }
            pending = null;
            failure = found;
            firstRound.countDown();
        } while (!closed.await(interval.toNanos(), TimeUnit.NANOSECONDS));
    }

    /** Returns 0 or the negated errno. */
    private static int write(LowerTree tree) {
        int file = tree.temporaryFile(tree.root(), OpenFlags.WRITE_ONLY, 0600);
        if (file < 0) {
            return file;
        }
        long written = Files.write(file, Scratch.mine().path(CONTENT), CONTENT.length);
        int result = written < 0 ? (int) written : Files.sync(file);
        int _ = Files.close(file);
        return result;
    }

    /** Stops testing. Call it before the directories are closed. */
    @Override
    public void close() {
        closed.countDown();
        Interrupts.run(() -> thread.join(CLOSE_TIMEOUT));
    }
}
