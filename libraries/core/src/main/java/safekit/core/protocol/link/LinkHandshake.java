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
 * @param version the version of the writer
 * @param oldest the oldest version that the writer understands
 * @param key the public id of the writer's cluster key
 * @param share its X25519 public key for this connection
 */
public record LinkHandshake(int version, int oldest, int key, Bytes share) {
    /** The version that this code writes. */
    public static final int VERSION = 1;

    /** The oldest version that this code reads. */
    public static final int OLDEST = 1;

    /** The size of a handshake in bytes. */
    public static final int SIZE = 12 + Hello.SHARE;

    private static final int MAGIC = 0x314C4B53; // "SKL1"

    /** A handshake of our version. */
    public static LinkHandshake ours(int key, Bytes share) {
        return new LinkHandshake(VERSION, OLDEST, key, share);
    }

    /** The {@link #SIZE} bytes of this handshake. */
    public byte[] bytes() {
        var buffer = ByteBuffer.allocate(SIZE);
        new Writer(buffer).i32(MAGIC).u16(version).u16(oldest).i32(key).raw(share.toArray());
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
        int version = in.u16("version");
        int oldest = in.u16("oldest version understood");
        if (version < OLDEST) {
            throw Mismatch.safeadminTooOld();
        }
        if (oldest > VERSION) {
            throw Mismatch.safeadminTooNew();
        }
        int key = in.i32("key");
        return new LinkHandshake(
                version, oldest, key, Bytes.copyOf(in.exactly("share", Hello.SHARE)));
    }
}
