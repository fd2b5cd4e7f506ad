package safekit.core.ha.protection;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.generation.SafetyRule;

/**
 * The arbiter's lock as an object in a bucket. A node reads it, applies its own request, and writes
 * the result on the condition that the object has not changed (docs/design/arbiter-and-fencing.md).
 *
 * @param version grows with each write, so that no ETag occurs twice
 */
public record BucketRecord(long version, ArbiterLock lock) {
    private static final Pattern TEXT =
            Pattern.compile("(SKBL1 ([0-9]{1,18})\n(.+\n))([0-9a-f]+)\n");

    /**
     * @param mustWrite whether the answer counts only after a successful conditional write of
     *     {@code next}
     */
    public record Step(BucketRecord next, LockAnswer answer, boolean mustWrite) {}

    /**
     * Applies a request. A grant needs a write, because the read may have been stale, unless it
     * only repeats the grant in this node's last write.
     *
     * @param found null if the object is missing or not authentic
     * @param written what this node wrote last
     * @param newEpoch a random number, in case the record has to be replaced
     * @param removed empty, except in the simulator
     */
    public static Step apply(
            @Nullable BucketRecord found,
            @Nullable BucketRecord written,
            LockRequest request,
            long newEpoch,
            List<SafetyRule> removed) {
        BucketRecord before =
                found == null || found.precedes(written)
                        ? new BucketRecord(0, ArbiterLock.fresh(newEpoch, removed))
                        : found;
        ArbiterLock.Step step = before.lock.handle(request, removed);
        boolean changes = before.version == 0 || !step.next().equals(before.lock);
        boolean repeats = written != null && written.lock.equals(step.next());
        return new Step(
                new BucketRecord(before.version + 1, step.next()),
                step.answer(),
                changes || (step.answer().grants() && !repeats));
    }

    /** Either the read was stale, and the write will fail, or an old version was restored. */
    private boolean precedes(@Nullable BucketRecord other) {
        return other != null && other.lock.epoch() == lock.epoch() && version < other.version;
    }

    /**
     * @param sign returns the authentication code of a text, in hexadecimal
     */
    public String print(String pair, UnaryOperator<String> sign) {
        String text = "SKBL1 " + version + "\n" + new StoredLock(pair, lock).line();
        return text + sign.apply(text) + "\n";
    }

    /** Null if the text is damaged, was signed with another key, or belongs to other nodes. */
    public static @Nullable BucketRecord parse(
            String text, String pair, UnaryOperator<String> sign) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()
                || !MessageDigest.isEqual(
                        sign.apply(parts.group(1)).getBytes(UTF_8),
                        parts.group(4).getBytes(UTF_8))) {
            return null;
        }
        StoredLock stored = StoredLock.parse(parts.group(3));
        return stored == null || !stored.pair().equals(pair)
                ? null
                : new BucketRecord(Long.parseLong(parts.group(2)), stored.lock());
    }
}
