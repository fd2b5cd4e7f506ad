package safekit.replication.settings;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.wire.ClusterKey;
import safekit.core.protocol.wire.Identity;
import safekit.core.replication.CommitWindow;

/**
 * What the configuration says about the replication of one module on one node.
 *
 * @param identity who listens, for the handshake
 * @param incarnation of this module process
 * @param listen own flow address and replication port
 * @param peer the peer's flow address and replication port
 * @param key of the module, else of the cluster: the stream is sealed by it; null = clear text with
 *     checksums
 * @param connections {@code nbremconn}: TCP connections of a call, 1 to 64; the caller's number
 *     counts
 * @param compression whether operations are compressed, if the peer agrees
 * @param packetBytes {@code packetsize}: operations are sent together up to this many bytes; the
 *     file system gives no greater write
 * @param lockTimeoutNanos {@code locktimeout}
 * @param sendTimeoutNanos {@code sendtimeout}
 * @param tuning what may change
 * @param pulseNanos time between two {@code StreamActive} events at least
 * @param extentSize bytes of a coarse extent, a multiple of 4096
 * @param logs directory of the extent logs
 */
public record ReplicationSettings(
        Identity identity,
        long incarnation,
        InetSocketAddress listen,
        InetSocketAddress peer,
        @Nullable ClusterKey key,
        int connections,
        boolean compression,
        int packetBytes,
        long lockTimeoutNanos,
        long sendTimeoutNanos,
        Tuning tuning,
        long pulseNanos,
        int extentSize,
        Path logs) {

    /** Whether {@code async="second"} is configured now. */
    public boolean acknowledgeOnReceipt() {
        return tuning.acknowledgeOnReceipt();
    }

    /** How far the application may run ahead of the secondary now. */
    public CommitWindow commit(int directory) {
        return tuning.commit(directory);
    }

    /** Whether changes in any directory may be answered before the secondary has them. */
    public boolean answersEarly() {
        return tuning.answersEarly();
    }

    /** How a resync that begins now copies. */
    public ResyncSettings copy() {
        return tuning.copy();
    }
}
