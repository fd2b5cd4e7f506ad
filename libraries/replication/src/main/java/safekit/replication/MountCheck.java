package safekit.replication;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import safekit.linux.concurrent.Threads;
import safekit.linux.sys.AttributeCalls;
import safekit.linux.sys.Files;
import safekit.linux.sys.OpenFlags;
import safekit.linux.sys.Scratch;
import safekit.replication.settings.FatalErrors;

/**
 * Detects hung mounts by calling statfs on each of them periodically ({@code checkintv}, {@code
 * checktime}). A call to a hung mount blocks until the connection is aborted, so each call has its
 * own thread. Close this before the mounts.
 */
final class MountCheck implements AutoCloseable {
    private final List<Path> mounts;
    private final Duration interval;
    private final Duration timeout;
    private final Consumer<String> hung;
    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * Starts the thread that checks these mounts.
     *
     * @param interval the pause between two rounds
     * @param timeout how long a call may take
     * @param hung called once with a message after a timeout; must abort the mounts. If they are
     *     not unmounted within another timeout, the process exits
     */
    MountCheck(List<Path> mounts, Duration interval, Duration timeout, Consumer<String> hung) {
        this.mounts = List.copyOf(mounts);
        this.interval = interval;
        this.timeout = timeout;
        this.hung = hung;
        Threads.start("checks mounts", this::watch);
    }

    private void watch() throws InterruptedException {
        while (!isClosedWithin(interval)) {
            for (Path mount : mounts) {
                if (!responds(mount) && !isClosedWithin(Duration.ZERO)) {
                    reportHung(mount);
                    return;
                }
            }
        }
    }

    private void reportHung(Path mount) throws InterruptedException {
        String what = mount + " does not answer within " + timeout.toMillis() + " ms (checktime)";
        hung.accept(what);
        if (!isClosedWithin(timeout)) {
            FatalErrors.report(new IllegalStateException(what + ", and does not end either"));
        }
    }

    private boolean responds(Path mount) throws InterruptedException {
        var answered = new CountDownLatch(1);

        Threads.start(
                "asks " + mount,
                () -> {
                    statfs(mount);
                    answered.countDown();
                });
        return answered.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Calls statfs. An error counts as a response, because a closed connection blocks no program.
     */
    private static void statfs(Path mount) {
        Scratch scratch = Scratch.mine();
        byte[] path = mount.toString().getBytes(StandardCharsets.UTF_8);
        int flags = OpenFlags.PATH | OpenFlags.CLOSE_ON_EXEC;
        int descriptor = Files.open(Files.NO_DIRECTORY, scratch.path(path), flags, 0);
        if (descriptor >= 0) {
            int _ = AttributeCalls.space(descriptor, scratch.structure());
            int _ = Files.close(descriptor);
        }
    }

    private boolean isClosedWithin(Duration time) throws InterruptedException {
        return closed.await(time.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
