package safekit.core.protocol.link;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.bytes.Mismatch;
import safekit.core.protocol.bytes.Reader;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.bytes.Writer;
import safekit.core.protocol.wire.Hello;

/**
 * What each side of a connection between two daemons sends first, in the clear. It proves nothing
 * yet: only a holder of the cluster key can read or write the messages that follow, because their
 * key depends on the cluster's key and on both handshakes.
 *
 * @param level the writer's protocol level, which says what it can be asked
 * @param oldest the lowest level that the writer works with
 * @param key the public id of the writer's cluster key
 * @param share its X25519 public key for this connection
 */
public record LinkHandshake(int level, int oldest, int key, Bytes share) {
    /** The protocol level of this release. */
    public static final int LEVEL = 2;

    /** The level of the previous release, which is the lowest that this one works with. */
    public static final int OLDEST = 1;

    /** The size of a handshake in bytes. */
    public static final int SIZE = 12 + Hello.SHARE;

    private static final int MAGIC = 0x314C4B53; // "SKL1"

    /** A handshake of our version. */
    public static LinkHandshake ours(int key, Bytes share) {
        return new LinkHandshake(LEVEL, OLDEST, key, share);
    }

    /** The {@link #SIZE} bytes of this handshake. */
    public byte[] bytes() {
        var buffer = ByteBuffer.allocate(SIZE);
        new Writer(buffer).i32(MAGIC).u16(level).u16(oldest).i32(key).raw(share.toArray());
        return buffer.array();
    }

    /** Whether these {@link #SIZE} bytes name the key with this id, whatever their version is. */
    public static boolean names(byte[] bytes, int key) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt(8) == key;
    }

    /** Reads a handshake, and refuses one of an incompatible version. */
    public static LinkHandshake read(byte[] bytes) throws Refused {
        var in = new Reader(ByteBuffer.wrap(bytes), false);
        if (in.i32("magic") != MAGIC) {
            throw new Refused(Refusal.Reason.NOT_OURS, "the remote program is not a safeadmin");
        }
        int level = in.u16("level");
        int oldest = in.u16("oldest level understood");
        if (level < OLDEST) {
            throw Mismatch.safeadminTooOld();
        }
        if (oldest > LEVEL) {
            throw Mismatch.safeadminTooNew();
        }
        int key = in.i32("key");
        return new LinkHandshake(
                level, oldest, key, Bytes.copyOf(in.exactly("share", Hello.SHARE)));
    }
}
