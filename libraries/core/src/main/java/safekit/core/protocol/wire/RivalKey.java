package safekit.core.protocol.wire;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.bytes.Bytes;

/**
 * How the status for a rival is protected (docs/protocol/heartbeat.md). Rivals have different keys
 * now, but they were a pair once, so both keep a key that is derived from the one they had then.
 */
public sealed interface RivalKey {
    /** The node was never paired, so it has no rival: no status is sent or accepted. */
    record None() implements RivalKey {}

    /** The nodes were last paired without a key. */
    record Clear() implements RivalKey {}

    /**
     * The status is encrypted and authenticated with this secret of {@link ClusterKey#SIZE} bytes.
     */
    record Secret(Bytes bytes) implements RivalKey {
        @Override
        public String toString() {
            return "secret rival key";
        }
    }

    /** The rival key of two nodes that have this key; null stands for a cluster without one. */
    static RivalKey derivedFrom(@Nullable ClusterKey key) {
        byte[] label = "safekit rival 1".getBytes(StandardCharsets.US_ASCII);
        return key == null ? new Clear() : new Secret(Bytes.copyOf(key.mac(label)));
    }
}
