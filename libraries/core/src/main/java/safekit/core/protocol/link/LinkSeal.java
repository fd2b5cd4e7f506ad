package safekit.core.protocol.link;

import java.nio.ByteBuffer;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.ClusterKey;
import safekit.core.protocol.wire.Header;
import safekit.core.protocol.wire.Kind;
import safekit.core.protocol.wire.Scope;
import safekit.core.protocol.wire.Sealer;

/**
 * Encrypts or decrypts the messages in one direction of a connection between two daemons. Both
 * sides count them, so one that is missing, replayed or reordered cannot be decrypted. Not
 * thread-safe.
 */
public final class LinkSeal {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final ClusterKey key;
    private final int side;
    private Sealer sealer;
    private long count;

    /**
     * Makes the seal for one direction of a connection.
     *
     * @param agreed the key of this connection, derived from both handshakes
     * @param ofCaller whether the initiator writes these messages
     */
    public LinkSeal(ClusterKey agreed, boolean ofCaller) {
        key = agreed;
        side = ofCaller ? 0 : 1;
        sealer = new Sealer(key, scope());
    }

    private Scope scope() {
        return new Scope(Header.nameOf(""), side, 0, Kind.ORDERS, 0, 0, 0, count >>> 32);
    }

    /** Encrypts the next message. */
    public byte[] seal(ByteBuffer plain) {
        var out = ByteBuffer.allocate(plain.remaining() + Sealer.TAG);
        current().seal(count++, NOTHING.duplicate(), plain, out);
        return out.array();
    }

    /** Decrypts the next message, and refuses anything but what the other side wrote next. */
    public ByteBuffer open(byte[] sealed) throws Refused {
        var out = ByteBuffer.allocate(sealed.length);
        current().open(count++, NOTHING.duplicate(), ByteBuffer.wrap(sealed), out);
        return out.flip();
    }

    private Sealer current() {
        if (!sealer.covers(count)) {
            sealer = new Sealer(key, scope());
        }
        return sealer;
    }
}
