package safekit.node.admin.arbiter;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.base.BucketUrl;
import safekit.core.config.module.network.Arbiter;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.node.bucket.Bucket;
import safekit.node.bucket.BucketAccess;
import safekit.node.bucket.LockLocation;
import safekit.node.local.Reporter;

/**
 * Tests on a scratch object whether a store enforces conditional writes. Some stores silently
 * ignore the conditions, check them without a lock, or check them only within one of several sites.
 * The tests fail with the reason if the store cannot hold a lock.
 */
final class StoreTrial implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final int WRITERS = 4;
    private static final int RACES = 12;
    private static final int THROTTLED_ATTEMPTS = 5;

    /** Enough for a lock request to wait behind one write of each node. */
    private static final Duration THROTTLED_TIMEOUT = Bucket.Throttled.PAUSE.multipliedBy(4);

    private static final String REJECTS = "It rejects a write whose condition is met";
    private static final String SITES =
            "The two nodes see different versions of an object, so both could get the lock. If the store has several active sites, give an --endpoint that leads both nodes to the same site";

    private final LockLocation scratch;
    private final String name;
    private final Duration pause;
    private final List<Bucket> writers;
    private final Bucket bucket;
    private boolean hasWritten;
    private boolean needsUnquotedEtags;
    private boolean writesDeletedObjects;
    private volatile boolean isThrottled;
    private Duration latency = Duration.ZERO;

    /** The other node's access to the scratch object. */
    interface Peer {
        String read() throws IOException;

        /** As {@link Bucket#replace}. */
        boolean replace(Bucket.@Nullable Content expected, String text) throws IOException;
    }

    private interface Request<T extends @Nullable Object> {
        T send() throws IOException;
    }

    /**
     * @param pause how long to wait for a store that limits the rate of requests
     */
    StoreTrial(BucketUrl url, BucketAccess access, Duration pause) {
        this.pause = pause;
        scratch = new LockLocation("test", url, unique(), access, false);
        name = scratch.objectName();
        writers = Stream.generate(() -> new Bucket(url, access, TIMEOUT)).limit(WRITERS).toList();
        bucket = writers.getFirst();
    }

    LockLocation scratch() {
        return scratch;
    }

    /** Known after {@link #testConditions}. */
    boolean needsUnquotedEtags() {
        return needsUnquotedEtags;
    }

    /** Tests the conditions with a single writer. */
    void testConditions() throws IOException {
        for (Bucket writer : writers) {
            require(
                    paced(() -> writer.get(name)) == null,
                    "It returns an object that was never written");
        }
        hasWritten = true;
        Bucket.Content first = write(null);
        require(!replace(null, unique()), "It ignores the condition If-None-Match");
        String second = unique();
        if (!replace(first, second)) {
            // Only now: a store that needs the quotes might ignore a condition without them.
            needsUnquotedEtags = true;
            require(replace(first, second), REJECTS);
        }
        var _ = read(second);
        require(!replace(first, unique()), "It ignores the condition If-Match");
        delete();
        writesDeletedObjects = replace(first, unique());
    }

    /**
     * @param peer null if the other node cannot take part
     */
    void testConcurrency(@Nullable Peer peer) throws IOException {
        Bucket.Content before = get();
        pauseIfThrottled();
        long start = System.nanoTime();
        Bucket.Content current = write(before);
        latency = Duration.ofNanos(System.nanoTime() - start);
        Duration peerLatency = peer == null ? Duration.ZERO : testVisibility(peer, current);
        int won = 0;
        for (int round = 0; round < RACES; round++) {
            if (round % 3 == 2) {
                delete();
            }
            // The peer's write starts later. With one of these delays, both arrive together.
            won += race(get(), peer, peerLatency.multipliedBy(round).dividedBy(RACES)) ? 1 : 0;
        }
        require(won >= RACES / 2, REJECTS);
    }

    /** Each node must see the other's write at once. Returns how long the peer took to read. */
    private Duration testVisibility(Peer peer, Bucket.Content current) throws IOException {
        String ours = unique();
        require(replace(current, ours), REJECTS);
        long start = System.nanoTime();
        require(paced(peer::read).equals(ours), SITES);
        Duration peerLatency = Duration.ofNanos(System.nanoTime() - start);
        Bucket.Content expected = condition(read(ours));
        String theirs = unique();
        require(paced(() -> peer.replace(expected, theirs)), SITES);
        Bucket.Content seen = get();
        require(seen != null && seen.text().equals(theirs), SITES);
        return peerLatency;
    }

    /** Returns whether a writer has won. */
    private boolean race(Bucket.@Nullable Content current, @Nullable Peer peer, Duration delay)
            throws IOException {
        pauseIfThrottled();
        Bucket.Content expected = condition(current);
        var start = new CyclicBarrier(peer == null ? WRITERS : WRITERS + 1);
        var writes = new HashMap<String, Future<Boolean>>();
        String theirs = unique();
        try (ExecutorService threads = Threads.pool("store trial")) {
            for (Bucket writer : writers) {
                String text = unique();
                Request<Boolean> write = () -> writer.replace(name, expected, text);
                writes.put(text, threads.submit(() -> compete(start, delay, write)));
            }
            if (peer != null) {
                Request<Boolean> write = () -> peer.replace(expected, theirs);
                writes.put(theirs, threads.submit(() -> compete(start, Duration.ZERO, write)));
            }
        }
        for (Future<Boolean> write : writes.values()) {
            if (write.state() == Future.State.FAILED) {
                throw new IOException(write.exceptionNow().getMessage(), write.exceptionNow());
            }
        }
        writes.values().removeIf(write -> !write.resultNow());
        require(
                writes.size() <= 1,
                writes.size() == 2 && writes.containsKey(theirs)
                        ? SITES
                        : "It accepts several concurrent writes with the same condition");
        for (String winner : writes.keySet()) {
            var _ = read(winner);
        }
        return !writes.isEmpty();
    }

    private boolean compete(CyclicBarrier start, Duration delay, Request<Boolean> write)
            throws IOException, InterruptedException, BrokenBarrierException {
        start.await();
        Poll.sleep(delay);
        try {
            return write.send();
        } catch (Bucket.Throttled _) {
            isThrottled = true;
            return false;
        }
    }

    /** Reports what the tests have found. */
    void report(Reporter reporter) {
        if (writesDeletedObjects) {
            reporter.warn(
                    "Warning: this store accepts a conditional write to an object that was deleted. Never delete the lock object while the module runs, or both nodes could get the lock. A newer version of the store may not have this fault.");
        }
        Duration needed =
                latency.multipliedBy(2).plus(isThrottled ? THROTTLED_TIMEOUT : Duration.ZERO);
        if (needed.compareTo(Arbiter.DEFAULT_TIMEOUT) > 0) {
            reporter.warn(
                    "Warning: this store %s. The timeout of <arbiter> should be at least %dms"
                            .formatted(
                                    isThrottled ? "limits the rate of writes" : "is slow",
                                    needed.toMillis()));
        }
        reporter.step(
                "The store enforces conditional writes. A write and a read took %d ms"
                        .formatted(latency.toMillis()));
    }

    private Bucket.Content write(Bucket.@Nullable Content expected) throws IOException {
        String text = unique();
        require(replace(expected, text), REJECTS);
        return read(text);
    }

    private Bucket.Content read(String expected) throws IOException {
        Bucket.Content content = get();
        if (content == null || !content.text().equals(expected)) {
            throw new IOException("It returns an outdated object after a write");
        }
        return content;
    }

    private Bucket.@Nullable Content get() throws IOException {
        return this.<Bucket.@Nullable Content>paced(() -> bucket.get(name));
    }

    private boolean replace(Bucket.@Nullable Content expected, String text) throws IOException {
        return paced(() -> bucket.replace(name, condition(expected), text));
    }

    private void delete() throws IOException {
        var _ =
                paced(() -> {
                    bucket.delete(name);
                    return true;
                });
    }

    private Bucket.@Nullable Content condition(Bucket.@Nullable Content read) {
        return read != null && needsUnquotedEtags ? read.withUnquotedEtag() : read;
    }

    /** Repeats a throttled request, which proves nothing about the conditions. */
    private <T extends @Nullable Object> T paced(Request<T> request) throws IOException {
        for (int attempt = 1; attempt < THROTTLED_ATTEMPTS; attempt++) {
            try {
                return request.send();
            } catch (Bucket.Throttled _) {
                isThrottled = true;
                pauseIfThrottled();
            }
        }
        return request.send();
    }

    private void pauseIfThrottled() throws InterruptedIOException {
        Interrupts.run(() -> Poll.sleep(isThrottled ? pause : Duration.ZERO));
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted");
        }
    }

    private static String unique() {
        return UUID.randomUUID().toString();
    }

    private static void require(boolean passed, String fault) throws IOException {
        if (!passed) {
            throw new IOException(fault);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            if (hasWritten) {
                delete();
            }
        } finally {
            writers.forEach(Bucket::close);
        }
    }
}
