package safekit.replication.replica;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import safekit.core.protocol.wire.ClusterKey;
import safekit.core.protocol.wire.Header;
import safekit.core.protocol.wire.Identity;
import safekit.core.replication.CommitWindow;
import safekit.replication.settings.ReplicationSettings;
import safekit.replication.settings.ResyncSettings;
import safekit.replication.settings.Tuning;
import safekit.replication.stream.BufferPool;

/**
 * What both ends of the stream to a replica must agree on.
 *
 * @param address where the replica listens
 */
public record ReplicaAddress(String module, InetSocketAddress address, ClusterKey key) {
    /** Each connection has one session, and a key of its own. */
    static final long SESSION = 1;

    static final int EXTENT_BYTES = 1 << 20;
    static final Duration KEEP_ALIVE = Duration.ofSeconds(1);

    /** Either end gives a session up after this long without a frame. */
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(10);
    private static final int READERS = 2;
    private static final SecureRandom RANDOM = new SecureRandom();

    static long newId() {
        return RANDOM.nextLong(1, Long.MAX_VALUE);
    }

    /**
     * The random incarnation keeps nonces unique. The cluster's signature is left out, so the
     * stream outlasts its changes.
     */
    ReplicationSettings settings(boolean isReplica, boolean compression) {
        var identity =
                new Identity(
                        Header.nameOf("replica"), 1, Header.nameOf(module), isReplica ? 1 : 0, 2);
        var resync = new ResyncSettings(0, ANSWER_TIMEOUT.toNanos(), READERS, EXTENT_BYTES, 0);
        return new ReplicationSettings(
                identity,
                newId(),
                address,
                address,
                key,
                1,
                compression,
                BufferPool.DATA_BYTES,
                TIMEOUT.toNanos(),
                TIMEOUT.toNanos(),
                new Tuning(true, CommitWindow.WRITE, resync),
                KEEP_ALIVE.toNanos(),
                EXTENT_BYTES,
                Path.of("/nonexistent"));
    }
}
