package safekit.node.admin.arbiter;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.base.BucketUrl;
import safekit.core.config.module.network.Arbiter;
import safekit.node.bucket.Bucket;
import safekit.node.bucket.BucketAccess;
import safekit.node.local.Reporter;

/**
 * Tests on a scratch object whether a store enforces conditional writes. Some stores silently
 * ignore the conditions, or check them without a lock.
 */
final class StoreTrial implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final int WRITERS = 4;
    private static final int RACES = 12;

    private final String name = "safekit-test-" + UUID.randomUUID();
    private final List<Bucket> writers;
    private final Bucket bucket;
    private boolean hasWritten;

    StoreTrial(BucketUrl url, BucketAccess access) {
        writers = Stream.generate(() -> new Bucket(url, access, TIMEOUT)).limit(WRITERS).toList();
        bucket = writers.getFirst();
    }

    /** Fails with the reason if the store cannot hold a lock. */
    void run(Reporter reporter) throws IOException {
        for (Bucket writer : writers) {
            require(writer.get(name) == null, "It returns an object that was never written");
        }
        hasWritten = true;
        Bucket.Content first = write(null);
        require(!bucket.replace(name, null, "again"), "It ignores the condition If-None-Match");
        long start = System.nanoTime();
        Bucket.Content second = write(first);
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        require(!bucket.replace(name, first, "late"), "It ignores the condition If-Match");
        for (int round = 1; round <= RACES; round++) {
            if (round % 3 == 0) {
                bucket.delete(name);
            }
            race(bucket.get(name));
        }
        bucket.delete(name);
        if (bucket.replace(name, second, "deleted")) {
            reporter.warn(
                    "Warning: this store accepts a conditional write to an object that was deleted. Never delete the lock object while the module runs, or both nodes could get the lock. A newer version of the store may not have this fault.");
        }
        if (millis > Arbiter.DEFAULT_TIMEOUT.toMillis() / 2) {
            reporter.warn(
                    "Warning: this store is slow. The timeout of <arbiter> should be at least %dms"
                            .formatted(2 * millis));
        }
        reporter.step(
                "The store enforces conditional writes. A write and a read took %d ms"
                        .formatted(millis));
    }

    private Bucket.Content write(Bucket.@Nullable Content expected) throws IOException {
        String text = UUID.randomUUID().toString();
        require(bucket.replace(name, expected, text), "It rejects a write whose condition is met");
        return read(text);
    }

    private Bucket.Content read(String expected) throws IOException {
        Bucket.Content content = bucket.get(name);
        if (content == null || !content.text().equals(expected)) {
            throw new IOException("It returns an outdated object after a write");
        }
        return content;
    }

    private void race(Bucket.@Nullable Content expected) throws IOException {
        var start = new CyclicBarrier(WRITERS);
        var writes = new HashMap<String, Future<Boolean>>();
        try (ExecutorService threads = Executors.newFixedThreadPool(WRITERS)) {
            for (Bucket writer : writers) {
                String text = UUID.randomUUID().toString();
                writes.put(
                        text,
                        threads.submit(
                                () -> {
                                    start.await();
                                    return writer.replace(name, expected, text);
                                }));
            }
        }
        for (Future<Boolean> write : writes.values()) {
            if (write.state() == Future.State.FAILED) {
                throw new IOException(write.exceptionNow().getMessage(), write.exceptionNow());
            }
        }
        writes.values().removeIf(write -> !write.resultNow());
        require(writes.size() <= 1, "It accepts several concurrent writes with the same condition");
        for (String winner : writes.keySet()) {
            var _ = read(winner);
        }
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
                bucket.delete(name);
            }
        } finally {
            writers.forEach(Bucket::close);
        }
    }
}
