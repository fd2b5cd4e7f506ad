package safekit.core.protocol.wire;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import safekit.core.protocol.bytes.Mismatch;
import safekit.core.protocol.bytes.Reader;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.bytes.Writer;

/**
 * A whole message, with the header and protection around its body: a datagram, or the handshake of
 * a stream. Without a key a message has a header, a body and a checksum (CRC32C). With a key it has
 * a header, the id of the key and an encrypted body; the header and the id are authenticated
 * (docs/protocol/heartbeat.md).
 *
 * @param header who sent what
 * @param body reads the body, which is already decrypted
 */
public record Envelope(Header header, Reader body) {
    /** The largest datagram in bytes. It is small enough to avoid IP fragmentation. */
    public static final int DATAGRAM_MAX = 1200;

    /** The maximum size of a message without its body. */
    public static final int OVERHEAD = Header.SIZE + 4 + Sealer.TAG;

    private static final int CHECKSUM = 4;

    /** The position of the kind in the header. */
    private static final int KIND = 10;

    /** Writes a message at the buffer's position. */
    public static void write(ByteBuffer out, Header header, Consumer<Writer> body, Seals seals) {
        int start = out.position();
        var writer = new Writer(out);
        ClusterKey key = seals.key();
        header.sealed(key != null).write(writer);
        if (key == null) {
            body.accept(writer);
            int end = out.position();
            out.putInt(checksum(out, start, end));
            return;
        }
        writer.i32(key.id());
        int from = out.position();
        body.accept(writer);
        byte[] plain = new byte[out.position() - from];
        out.get(from, plain);
        out.position(from);
        ByteBuffer associated = out.duplicate().limit(from).position(start);
        seals.toWrite(key, header).seal(header.sequence(), associated, ByteBuffer.wrap(plain), out);
    }

    /**
     * Reads the message between the buffer's position and limit, which do not move.
     *
     * @param me what the header must agree with. On a control socket, which the kernel protects,
     *     only version and kind are checked, because a command may come before there is a cluster
     * @param kind the kind that is expected here
     */
    public static Envelope open(ByteBuffer in, Identity me, Kind kind, Seals seals) throws Refused {
        var reader = new Reader(in, false);
        Header header = Header.read(reader);
        if (header.kind() != kind) {
            throw new Refused(
                    Refusal.Reason.WRONG_KIND,
                    "it is a %s, expected a %s".formatted(header.kind(), kind));
        }
        if (kind == Kind.RIVAL) {
            me.checkModule(header); // It is meant for a node of another cluster too.
        } else if (kind != Kind.LOCAL) {
            me.check(header);
        }
        ClusterKey key = seals.key();
        if (header.sealed() != (key != null)) {
            throw Mismatch.keyOnOneNodeOnly(header.sealed());
        }
        ByteBuffer body =
                key == null
                        ? checksummedBody(in, reader)
                        : decryptedBody(in, reader, header, seals, key);
        return new Envelope(header, new Reader(body, header.newer()));
    }

    /**
     * The kind that the message between position and limit claims to have. Nothing else is checked.
     */
    public static Kind kind(ByteBuffer in) {
        Kind[] kinds = Kind.values();
        int code = in.remaining() > KIND ? in.get(in.position() + KIND) : 0;
        return code > 0 && code < kinds.length ? kinds[code] : Kind.NONE;
    }

    /** The channel that the message claims to be sent on. Only its header is checked. */
    public static int channel(ByteBuffer in) throws Refused {
        return Header.read(new Reader(in, false)).channel();
    }

    private static ByteBuffer checksummedBody(ByteBuffer in, Reader reader) throws Refused {
        int from = reader.position();
        int end = in.limit() - CHECKSUM;
        if (end < from) {
            throw new Refused(Refusal.Reason.TRUNCATED, "its checksum is cut off");
        }
        ByteBuffer all = in.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        if (all.getInt(end) != checksum(in, in.position(), end)) {
            throw new Refused(Refusal.Reason.CHECKSUM, "its checksum is wrong");
        }
        return all.limit(end).position(from);
    }

    private static ByteBuffer decryptedBody(
            ByteBuffer in, Reader reader, Header header, Seals seals, ClusterKey key)
            throws Refused {
        int keyId = reader.i32("key id");
        if (keyId != key.id()) {
            throw Mismatch.otherKey(keyId, key.toString());
        }
        int from = reader.position();
        ByteBuffer associated = in.duplicate().limit(from);
        ByteBuffer sealed = in.duplicate().position(from);
        ByteBuffer body = ByteBuffer.allocate(Math.max(0, sealed.remaining() - Sealer.TAG));
        seals.toRead(key, header).open(header.sequence(), associated, sealed, body);
        return body.flip();
    }

    private static int checksum(ByteBuffer bytes, int from, int to) {
        var crc = new CRC32C();
        crc.update(bytes.duplicate().limit(to).position(from));
        return (int) crc.getValue();
    }
}
