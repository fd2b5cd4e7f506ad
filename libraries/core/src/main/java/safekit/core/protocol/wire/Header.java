package safekit.core.protocol.wire;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import safekit.core.base.Check;
import safekit.core.protocol.bytes.Mismatch;
import safekit.core.protocol.bytes.Reader;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.bytes.Writer;

/**
 * The header that every message between nodes begins with (docs/protocol/heartbeat.md).
 *
 * @param version the version of the writer, 1 to 65535
 * @param oldest the oldest version that the writer understands
 * @param sealed whether what follows is encrypted
 * @param kind what the message is
 * @param channel the lan or connection, which prevents a replay on another one; 0 to 255
 * @param module the id of the module, 0 = the cluster itself; 0 to 65535
 * @param node the sender's position in the cluster; 0 to 65535
 * @param cluster identifies the cluster configuration, see {@link #clusterOf}
 * @param moduleName identifies the name of the module, see {@link #nameOf}
 * @param incarnation the number of the process that sends; never 0, and it grows with each process
 *     of a node
 * @param session the session that the message belongs to, 0 = none
 * @param dataId the id of the sender's data, 0 = none
 * @param sequence the number of the message on its channel; it grows and is never used twice
 */
public record Header(
        int version,
        int oldest,
        boolean sealed,
        Kind kind,
        int channel,
        int module,
        int node,
        long cluster,
        long moduleName,
        long incarnation,
        long session,
        long dataId,
        long sequence) {

    /** The version that this code writes, except for kinds of message that have a newer one. */
    public static final int VERSION = 1;

    /** The version of messages with a generation record. It added the witness and the use. */
    public static final int NEWEST = 5;

    /** The previous release's version of those messages, and the oldest that this code reads. */
    public static final int PREVIOUS = 4;

    /** The size of the header in bytes. */
    public static final int SIZE = 64;

    private static final int MAGIC = 0x31574B53; // "SKW1"
    private static final int SEALED = 1;

    /** A header of our version. */
    public static Header ours(
            Identity from, Kind kind, int channel, long incarnation, long sequence) {
        return new Header(
                hasGeneration(kind) ? NEWEST : VERSION,
                oldest(kind),
                false,
                kind,
                channel,
                from.module(),
                from.node(),
                from.cluster(),
                from.moduleName(),
                incarnation,
                0,
                0,
                sequence);
    }

    private static boolean hasGeneration(Kind kind) {
        return kind == Kind.BEAT || kind == Kind.RIVAL || kind == Kind.STREAM;
    }

    private static int oldest(Kind kind) {
        return hasGeneration(kind) ? PREVIOUS : VERSION;
    }

    /** The same header in a session. */
    public Header in(long newSession, long newDataId) {
        return change(sealed, newSession, newDataId);
    }

    Header sealed(boolean now) {
        return change(now, session, dataId);
    }

    private Header change(boolean newSealed, long newSession, long newDataId) {
        return new Header(
                version,
                oldest,
                newSealed,
                kind,
                channel,
                module,
                node,
                cluster,
                moduleName,
                incarnation,
                newSession,
                newDataId,
                sequence);
    }

    /**
     * Whether a newer version wrote the message, so that fields which we do not know may follow
     * ours.
     */
    public boolean newer() {
        return version > NEWEST;
    }

    /** The first 64 bits of the signature of a cluster configuration, which is a SHA-256 hash. */
    public static long clusterOf(byte[] signature) {
        Check.that(signature.length >= 8, "a signature has at least 64 bits");
        return ByteBuffer.wrap(signature).order(ByteOrder.LITTLE_ENDIAN).getLong();
    }

    /**
     * The FNV-1a hash (64 bits) of a module's name in UTF-8; the name is empty for the cluster
     * itself.
     */
    public static long nameOf(String module) {
        long hash = 0xCBF29CE484222325L;
        for (byte b : module.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ (b & 0xff)) * 0x100000001B3L;
        }
        return hash;
    }

    /** Writes {@link #SIZE} bytes. */
    void write(Writer out) {
        out.i32(MAGIC).u16(version).u16(oldest).u8(SIZE).u8(sealed ? SEALED : 0);
        out.code(kind).u8(channel).u16(module).u16(node).u64(cluster).u64(moduleName);
        out.u64(incarnation).u64(session).u64(dataId).u64(sequence);
    }

    /** Reads a header that this version understands. */
    static Header read(Reader in) throws Refused {
        if (in.i32("magic") != MAGIC) {
            throw new Refused(
                    Refusal.Reason.NOT_OURS, "it does not begin with the magic number of SafeKit");
        }
        int version = in.u16("version");
        int oldest = in.u16("oldest version understood");
        if (oldest > NEWEST) {
            throw Mismatch.protocolTooNew(version, oldest, NEWEST);
        }
        int size = in.u8("header length");
        boolean newer = version > NEWEST;
        if (size < SIZE || (size > SIZE && !newer)) {
            throw in.malformed("header length", "" + size, "" + SIZE);
        }
        var header =
                new Header(
                        version,
                        oldest,
                        in.bits8("header flags", SEALED) != 0,
                        in.oneOf("kind", Kind.values()),
                        in.u8("channel"),
                        in.u16("module"),
                        in.u16("node"),
                        in.u64("cluster"),
                        in.u64("module name"),
                        in.u64("incarnation"),
                        in.u64("session"),
                        in.u64("data id"),
                        in.positive64("sequence"));
        if (version < oldest(header.kind)) {
            throw Mismatch.protocolTooOld(version, oldest(header.kind));
        }
        in.part("fields of a newer header", size - SIZE);
        return header;
    }
}
