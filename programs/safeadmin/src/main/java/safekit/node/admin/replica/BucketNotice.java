package safekit.node.admin.replica;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.HmacAlgorithms;
import org.apache.commons.codec.digest.HmacUtils;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.diagnostics.notification.SharedTargets;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.node.admin.platform.operation.Json;
import safekit.node.bucket.Bucket;
import safekit.node.bucket.LockLocation;
import safekit.node.cluster.Cluster;

/**
 * Passes a promotion on through the module's bucket, which cannot exchange the shared entries as an
 * arbiter node does. The copy has an earlier version than the record itself, so anything that the
 * replica has recorded overrides it.
 */
record BucketNotice(Nodes nodes, Replicas replicas, String module) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The longest that S3 allows for a presigned URL. */
    private static final Duration VALIDITY = Duration.ofDays(7);

    private static final Duration RENEWAL = Duration.ofHours(6);

    /**
     * @param promotion without the values of its macros; null when it has ended
     */
    public record Notice(long version, @Nullable Promotion promotion) {}

    /**
     * Lets a restricted replica, which lacks the bucket's credentials, write the notice.
     *
     * @param lock the location without the credentials
     * @param lockVersion that of the entry whose credentials have signed the URL
     */
    public record Permit(String lock, long lockVersion, String url, long issuedMillis) {}

    /** On a node of the pair. */
    void renewPermit(ReplicaPlan plan) throws IOException, CommandFailed {
        boolean isNeeded =
                !nodes.context().cluster().required().trustedNodes().contains(plan.node());
        LockLocation lock = isNeeded ? location().orElse(null) : null;
        Permit before = replicas.permit(module);
        if (lock == null) {
            if (before != null) {
                replicas.setPermit(module, null);
            }
            return;
        }
        long version =
                Objects.requireNonNull(replicas.entries().entry(prefix() + lock.url())).version();
        long now = System.currentTimeMillis();
        if (before == null
                || before.lockVersion < version
                || now - before.issuedMillis > RENEWAL.toMillis()) {
            try (var bucket = new Bucket(lock.url(), lock.access(), TIMEOUT)) {
                replicas.setPermit(
                        module,
                        new Permit(
                                lock.withoutCredentials().line(),
                                version,
                                bucket.presignWrite(name(lock), VALIDITY),
                                now));
            }
        }
    }

    private String prefix() {
        return SharedTargets.BUCKET + module + "/";
    }

    private Optional<LockLocation> location() throws IOException {
        return replicas.entries().all().entrySet().stream()
                .filter(each -> each.getKey().startsWith(prefix()))
                .flatMap(each -> Stream.ofNullable(LockLocation.parse(each.getValue())))
                .findFirst();
    }

    private static String name(LockLocation lock) {
        return lock.objectName() + ".promoted";
    }

    /** The access key need not be allowed to delete. */
    void publish() throws IOException, CommandFailed {
        Permit permit = replicas.permit(module);
        LockLocation own = location().orElse(null);
        LockLocation lock = own == null && permit != null ? LockLocation.parse(permit.lock) : own;
        if (lock == null) {
            return;
        }
        Promotion promotion = replicas.promotion(module);
        String json =
                Json.write(
                        new Notice(
                                replicas.promotionEntry(module).version() - 1,
                                promotion == null ? null : promotion.masked()));
        try (var bucket = new Bucket(lock.url(), lock.access(), TIMEOUT)) {
            if (own == null && permit != null) {
                bucket.writePresigned(permit.url, signature(lock, json) + "\n" + json);
                return;
            }
            Bucket.Content before = bucket.get(name(lock));
            if (!bucket.replace(
                    name(lock),
                    before != null && lock.unquotedEtags() ? before.withUnquotedEtag() : before,
                    signature(lock, json) + "\n" + json)) {
                throw new IOException("another node is writing " + name(lock));
            }
        }
    }

    /** The bucket's owner must not be able to name the application's. */
    private String signature(LockLocation lock, String json) throws IOException, CommandFailed {
        Cluster cluster = nodes.context().cluster().required();
        byte[] key = cluster.key().sharedWith(replicas.required(module).node(), cluster.config());
        if (key == null) {
            throw new IOException("the cluster has no key");
        }
        return new HmacUtils(HmacAlgorithms.HMAC_SHA_256, key).hmacHex(name(lock) + "\n" + json);
    }

    /** Adopts a promotion that the bucket has. Returns whether it has given a valid answer. */
    boolean fetch() throws IOException, CommandFailed {
        LockLocation lock = location().orElse(null);
        if (lock == null) {
            return false;
        }
        Bucket.Content content;
        try (var bucket = new Bucket(lock.url(), lock.access(), TIMEOUT)) {
            content = bucket.get(name(lock));
        }
        if (content == null) {
            return true;
        }
        String[] lines = content.text().split("\n", 2);
        if (lines.length < 2 || !lines[0].equals(signature(lock, lines[1]))) {
            return false;
        }
        Notice notice = Json.read(Notice.class, lines[1]);
        if (notice.promotion() != null) {
            replicas.adoptPromotion(notice.promotion(), notice.version());
        }
        return true;
    }
}
