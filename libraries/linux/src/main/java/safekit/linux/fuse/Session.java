package safekit.linux.fuse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import safekit.linux.concurrent.Threads;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.OpenFlags;
import safekit.linux.sys.ResourceLimits;
import safekit.linux.sys.Scratch;

/**
 * A connection to the kernel, with the threads that serve it. Each thread reads from its own clone
 * of the device, because an answer must be written where its request was read. The session ends
 * when somebody unmounts or aborts the mount.
 */
final class Session {
    /**
     * The ioctl that joins a new descriptor of the device to this connection: _IOR(229, 0,
     * uint32_t).
     */
    private static final long CLONE = 0x8004E500L;

    private static final byte[] DEVICE = "/dev/fuse".getBytes(StandardCharsets.US_ASCII);

    private final MountState served;
    private final Dispatch dispatch;
    private final DeviceChannel first;
    private final List<DeviceChannel> channels = new ArrayList<>();
    private final Consumer<Throwable> failures;
    private final CountDownLatch running;

    /** Opens the device. {@code failures} is notified when it can no longer be read. */
    Session(MountState served, Consumer<Throwable> failures) throws IOException {
        this.served = served;
        this.failures = failures;
        dispatch = new Dispatch(served);
        first = new DeviceChannel(openDevice());
        served.backings.device(first.descriptor());
        channels.add(first);
        running = new CountDownLatch(served.options.workers());
    }

    /** The descriptor for mount(2). */
    int descriptor() {
        return first.descriptor();
    }

    /**
     * Starts the workers, and returns when the kernel's first request is answered. The first worker
     * is enough for that; the others follow in the background.
     */
    void start(String name) throws IOException {
        var negotiated = new CountDownLatch(1);
        startWorker(name + "-1", first, () -> {}, negotiated);
        try {
            negotiated.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while mounting", e);
        }
        while (channels.size() < served.options.workers()) {
            channels.add(cloned());
        }
        startWorkersFrom(1, name);
    }

    /**
     * Each worker starts the next one when it has its buffers. Clearing all buffers at the same
     * time would take every CPU away from the rest of a takeover.
     */
    private void startWorkersFrom(int index, String name) {
        if (index < channels.size()) {
            startWorker(
                    name + "-" + (index + 1),
                    channels.get(index),
                    () -> startWorkersFrom(index + 1, name),
                    new CountDownLatch(1));
        }
    }

    /** Waits until every worker has ended. Returns whether that came in time. */
    boolean awaitEnd(Duration atMost) throws InterruptedException {
        return running.await(atMost.toMillis(), TimeUnit.MILLISECONDS);
    }

    boolean hasEnded() {
        return running.getCount() == 0;
    }

    /** Closes the device; later answers are dropped. */
    void close() {
        channels.forEach(DeviceChannel::close);
    }

    private void startWorker(
            String name, DeviceChannel channel, Runnable ready, CountDownLatch firstAnswered) {
        Threads.start(
                name,
                () -> {
                    try {
                        // Only a precaution: without CAP_SYS_RESOURCE the mount works too.
                        int _ = ResourceLimits.becomeIoFlusher();
                        var exchange = new Exchange(served, channel);
                        ready.run();
                        work(exchange, channel, firstAnswered);
                    } finally {
                        firstAnswered.countDown();
                        running.countDown();
                    }
                });
    }

    private void work(Exchange x, DeviceChannel channel, CountDownLatch firstAnswered) {
        while (true) {
            long length = Files.read(channel.descriptor(), x.requestAddress, Exchange.BUFFER_BYTES);
            if (length >= 0) {
                // A bug of ours or of the sink ends the process: a change that was begun and
                // never ended would hold up everything after it.
                dispatch.serve(x, (int) length);
                firstAnswered.countDown();
            } else if (!isTransient((int) -length)) {
                reportEnd((int) -length);
                return;
            }
        }
    }

    /** Whether reading can simply continue: the request was taken back, or a signal came. */
    private static boolean isTransient(int errno) {
        return errno == Errno.ENOENT || errno == Errno.EINTR || errno == Errno.EAGAIN;
    }

    /** Reports why reading ended, unless somebody wanted that by unmounting or aborting. */
    private void reportEnd(int errno) {
        if (errno != Errno.ENODEV && errno != Errno.ECONNABORTED) {
            failures.accept(new IOException("/dev/fuse cannot be read: errno " + errno));
        }
    }

    private DeviceChannel cloned() throws IOException {
        int descriptor = openDevice();
        long number = Scratch.mine().structure();
        Memory.putInt(number, first.descriptor());
        int result = Files.control(descriptor, CLONE, number);
        if (result < 0) {
            Files.close(descriptor);
            throw new IOException("/dev/fuse cannot be cloned: errno " + -result);
        }
        return new DeviceChannel(descriptor);
    }

    private static int openDevice() throws IOException {
        int flags = OpenFlags.READ_WRITE | OpenFlags.CLOSE_ON_EXEC;
        int result = Files.open(Files.NO_DIRECTORY, Scratch.mine().path(DEVICE), flags, 0);
        if (result < 0) {
            throw new IOException("/dev/fuse cannot be opened: errno " + -result);
        }
        return result;
    }
}
