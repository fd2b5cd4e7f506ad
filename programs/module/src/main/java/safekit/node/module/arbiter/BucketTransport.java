package safekit.node.module.arbiter;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.protection.BucketRecord;
import safekit.core.ha.protection.LockAnswer;
import safekit.core.ha.protection.LockRequest;
import safekit.core.ha.protection.StoredLock;
import safekit.core.protocol.wire.ClusterKey;
import safekit.node.bucket.Bucket;
import safekit.node.bucket.LockLocation;
import safekit.node.home.ModuleHome;
import safekit.node.setup.ActiveCluster;

/** Applies requests to the lock in a bucket, by the rules of {@link BucketRecord}. */
public final class BucketTransport implements Transport {
    /**
     * An unchanged record is rewritten this often, so that a read-only store is noticed in time.
     */
    private static final long WRITE_TEST_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final int MAX_CONFLICTS = 4;

    private final ModuleHome module;
    private final String url;
    private final String pair;
    private final Duration timeout;
    private final Consumer<Problem> replaced;
    private final SecureRandom random = new SecureRandom();
    private @Nullable LockLocation location;
    private @Nullable Bucket bucket;
    private @Nullable BucketRecord written;
    private long writeDueAt = System.nanoTime();

    /**
     * @param timeout the arbiter timeout
     * @param replaced receives the reason why this node had to create a new record
     */
    public BucketTransport(
            ModuleHome module,
            String url,
            String pair,
            Duration timeout,
            Consumer<Problem> replaced) {
        this.module = module;
        this.url = url;
        this.pair = pair;
        this.timeout = timeout;
        this.replaced = replaced;
    }

    /**
     * Reads the credentials and the cluster key each time, because both can change while the module
     * runs.
     */
    @Override
    public LockAnswer exchange(LockRequest request) throws IOException {
        LockLocation current = LockLocation.required(module.home(), module.name(), url);
        if (bucket == null || !current.equals(location)) {
            close();
            location = current;
            written = null;
            bucket = new Bucket(current.url(), current.access(), timeout.dividedBy(2));
        }
        ClusterKey key = ActiveCluster.read(module.home()).key();
        if (key == null) {
            throw new IOException("The cluster has no key: run safekit cluster genkey");
        }
        for (int attempt = 0; attempt < MAX_CONFLICTS; attempt++) {
            LockAnswer answer = tryOnce(bucket, current, key, request);
            if (answer != null) {
                return answer;
            }
        }
        throw new IOException(
                "The store keeps rejecting conditional writes; a cache may be serving outdated objects");
    }

    /** Null if the object has changed between the read and the write. */
    private @Nullable LockAnswer tryOnce(
            Bucket store, LockLocation lock, ClusterKey key, LockRequest request)
            throws IOException {
        String name = lock.objectName();
        UnaryOperator<String> sign = text -> key.signObject(name, text);
        Bucket.Content content = store.get(name);
        BucketRecord found =
                content == null ? null : BucketRecord.parse(content.text(), pair, sign);
        BucketRecord.Step step =
                BucketRecord.apply(
                        found,
                        written,
                        request,
                        random.nextLong(1, StoredLock.NUMBER_LIMIT),
                        List.of());
        if (!step.mustWrite() && System.nanoTime() - writeDueAt < 0) {
            return step.answer();
        }
        writeDueAt = System.nanoTime();
        Bucket.Content expected =
                content != null && lock.unquotedEtags() ? content.withUnquotedEtag() : content;
        if (!store.replace(name, expected, step.next().print(pair, sign))) {
            return null;
        }
        writeDueAt += WRITE_TEST_NANOS;
        if (step.next().version() == 1 && written != null) {
            replaced.accept(replacement(content, found));
        }
        written = step.next();
        return step.answer();
    }

    private Problem replacement(Bucket.@Nullable Content content, @Nullable BucketRecord found) {
        Problem problem = ProblemCode.BUCKET_LOCK_REPLACED.here().in(module.name()).about(url);
        if (content == null) {
            return problem.with("change", Text.phrase("bucket.deleted"));
        }
        return found == null
                ? problem.with("change", Text.phrase("bucket.foreign")).with(Severity.NOTICE)
                : problem.with("change", Text.phrase("bucket.restored"));
    }

    @Override
    public void close() {
        if (bucket != null) {
            bucket.close();
        }
    }
}
