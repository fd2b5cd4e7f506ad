package safekit.core.protocol.wire;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Check;

/**
 * The {@link Sealer}s of one process: one for each scope in which it writes, and a limited number
 * of those in which it reads. Without a key there are none. Not thread-safe.
 */
public final class Seals {
    /**
     * The most sealers that are kept for reading: enough for 64 nodes that send two kinds of
     * messages on several lans.
     */
    private static final int READERS = 1024;

    private static final int WRITERS = 4096;

    private final @Nullable ClusterKey key;
    private final Map<Scope, Sealer> readers = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Scope, Sealer> writers = new LinkedHashMap<>();

    private Seals(@Nullable ClusterKey key) {
        this.key = key;
    }

    /** The seals of a cluster with this key: every message is encrypted. */
    public static Seals with(ClusterKey key) {
        return new Seals(key);
    }

    /** The seals of a cluster without a key: no message is encrypted. */
    public static Seals none() {
        return new Seals(null);
    }

    /** The key, or null without one. */
    @Nullable ClusterKey key() {
        return key;
    }

    /** The sealer for a message that this process writes. */
    Sealer toWrite(ClusterKey with, Header header) {
        Scope scope = Scope.of(header);
        Scope series = scope.inEpoch(0);
        Sealer sealer = writers.get(series);
        if (sealer == null || !sealer.covers(header.sequence())) {
            Check.that(
                    sealer == null || sealer.precedes(scope),
                    "a nonce is used once: sequence numbers grow");
            sealer = new Sealer(with, scope);
            writers.put(series, sealer);
            Check.that(writers.size() <= WRITERS, "a process writes to few channels");
        }
        return sealer;
    }

    /** The sealer for a message with this header, which has not been authenticated yet. */
    Sealer toRead(ClusterKey with, Header header) {
        Scope scope = Scope.of(header);
        Sealer sealer = readers.get(scope);
        if (sealer == null) {
            sealer = new Sealer(with, scope);
            readers.put(scope, sealer);
            if (readers.size() > READERS) {
                readers.remove(readers.keySet().iterator().next());
            }
        }
        return sealer;
    }
}
