package safekit.replication.stream;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import safekit.core.protocol.wire.ClusterKey;
import safekit.core.protocol.wire.Header;
import safekit.core.protocol.wire.Hello;
import safekit.core.protocol.wire.Kind;
import safekit.core.protocol.wire.Seals;
import safekit.replication.settings.ReplicationSettings;

/**
 * Encrypts and authenticates the handshakes of a process with the cluster key, if there is one. All
 * connections share one sequence counter, so no nonce is used twice. Thread-safe.
 */
public final class HandshakeSeals {
    private final ReplicationSettings settings;
    private final Seals writing;
    private final AtomicLong sequence;

    public HandshakeSeals(ReplicationSettings settings) {
        this(settings, new AtomicLong());
    }

    private HandshakeSeals(ReplicationSettings settings, AtomicLong sequence) {
        this.settings = settings;
        this.sequence = sequence;
        writing = newSeals();
    }

    /** Makes seals with other settings that continue with this process's sequence numbers. */
    HandshakeSeals withSettings(ReplicationSettings next) {
        return new HandshakeSeals(next, sequence);
    }

    /** The settings that the handshakes use. */
    ReplicationSettings settings() {
        return settings;
    }

    /** Writes the payload of a handshake, and returns its header. */
    synchronized Header write(ByteBuffer out, Hello hello) {
        long number = sequence.incrementAndGet();
        var header =
                Header.ours(settings.identity(), Kind.STREAM, 0, settings.incarnation(), number);
        Hello.write(out, header, hello, writing);
        return header;
    }

    /** Makes the seals with which one connection opens the other node's handshakes. */
    Seals newSeals() {
        ClusterKey key = settings.key();
        return key == null ? Seals.none() : Seals.with(key);
    }
}
