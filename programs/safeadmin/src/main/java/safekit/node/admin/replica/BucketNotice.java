package safekit.node.admin.replica;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import safekit.core.diagnostics.notification.SharedTargets;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.node.admin.platform.operation.Json;
import safekit.node.bucket.Bucket;
import safekit.node.bucket.LockLocation;

/**
 * Passes a promotion on through the module's bucket, which cannot exchange the shared entries as an
 * arbiter node does. The copy has an earlier version than the record itself, so anything that the
 * replica has recorded overrides it.
 */
record BucketNotice(Replicas replicas, String module) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Its plan lacks the values of the macros. */
    public record Notice(long version, Promotion promotion) {}

    private Optional<LockLocation> location() throws IOException {
        return replicas.entries().all().entrySet().stream()
                .filter(each -> each.getKey().startsWith(SharedTargets.BUCKET + module + "/"))
                .flatMap(each -> Stream.ofNullable(LockLocation.parse(each.getValue())))
                .findFirst();
    }

    private static String name(LockLocation lock) {
        return lock.objectName() + ".promoted";
    }

    /** Writes the present promotion, or removes one that has ended. */
    void publish() throws IOException {
        LockLocation lock = location().orElse(null);
        if (lock == null) {
            return;
        }
        Promotion promotion = replicas.promotion(module);
        try (var bucket = new Bucket(lock.url(), lock.access(), TIMEOUT)) {
            bucket.delete(name(lock));
            if (promotion != null
                    && !bucket.replace(
                            name(lock),
                            null,
                            Json.write(
                                    new Notice(
                                            replicas.promotionEntry(module).version() - 1,
                                            promotion.masked())))) {
                throw new IOException("another node is writing " + name(lock));
            }
        }
    }

    /** Adopts a promotion that the bucket has. Returns false if the module has no bucket. */
    boolean fetch() throws IOException {
        LockLocation lock = location().orElse(null);
        if (lock == null) {
            return false;
        }
        try (var bucket = new Bucket(lock.url(), lock.access(), TIMEOUT)) {
            Bucket.Content content = bucket.get(name(lock));
            Notice notice = content == null ? null : Json.read(Notice.class, content.text());
            ReplicaPlan plan = replicas.find(module);
            // Only these nodes' own plan says where files are stored.
            if (notice != null && plan != null && notice.promotion().plan().equals(plan.masked())) {
                replicas.adoptPromotion(notice.promotion(), notice.version());
            }
        }
        return true;
    }
}
