package safekit.replication.stream;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.ClusterKey;
import safekit.core.protocol.wire.FrameReader;
import safekit.core.protocol.wire.FrameSeal;
import safekit.core.protocol.wire.FrameType;
import safekit.core.protocol.wire.Header;
import safekit.core.protocol.wire.Hello;
import safekit.core.protocol.wire.Identity;
import safekit.core.protocol.wire.Kind;
import safekit.core.protocol.wire.Limits;
import safekit.core.protocol.wire.OperationCursor;
import safekit.core.protocol.wire.OperationWriter;
import safekit.core.protocol.wire.Protection;
import safekit.core.protocol.wire.Seals;
import safekit.core.replication.ExtentLog;
import safekit.core.replication.Extents;
import safekit.core.replication.Operation;
import safekit.fuzz.Fuzz;
import safekit.replication.log.ExtentFiles;

/**
 * The replication stream. The first byte selects the form:
 *
 * <ul>
 *   <li>{@code G}: a handshake without its checksum
 *   <li>{@code F}: frames without a trailer; {@code N}: the same from a newer version
 *   <li>{@code C}: frames with checksums; {@code K}: encrypted frames
 *   <li>{@code L}: the peer's extent log, whose checksums are corrected here
 * </ul>
 */
public final class StreamTarget {
    private static final Identity ME = new Identity(0xC1C1, 3, Header.nameOf("AM"), 1, 2);
    private static final ClusterKey KEY = ClusterKey.of(new byte[ClusterKey.SIZE]);
    private static final long SESSION = 1;
    private static final int LOG_CHECKSUM_AT = 24;
    private static final int BATCH_CHECKSUM_AT = 12;
    private static final int BATCH_HEADER = 16;
    private static final ByteBuffer REWRITTEN = ByteBuffer.allocate(Limits.FRAME);

    private StreamTarget() {}

    public static boolean read(byte[] input) throws Refused {
        byte[] content = Fuzz.content(input);
        var bytes = ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN);
        return switch (Fuzz.form(input)) {
            case 'G' -> {
                var handshake = Fuzz.withChecksum(content);
                var _ = Hello.open(handshake, ME, Protection.CHECKSUM, Seals.none());
                yield true;
            }
            case 'F' -> frames(bytes, Protection.TLS, FrameSeal.NONE, false);
            case 'N' -> frames(bytes, Protection.TLS, FrameSeal.NONE, true);
            case 'C' -> frames(bytes, Protection.CHECKSUM, FrameSeal.NONE, false);
            case 'K' -> {
                FrameSeal seal = FrameSeal.of(KEY, Header.ours(ME, Kind.STREAM, 0, 1, 1), 1, 2);
                yield frames(bytes, Protection.SEALED, seal, false);
            }
            case 'L' -> log(bytes);
            default -> false;
        };
    }

    private static boolean frames(
            ByteBuffer in, Protection protection, FrameSeal seal, boolean newer) throws Refused {
        var reader = new FrameReader();
        var compression = new Compression(false, false);
        reader.protect(protection, seal, newer);
        reader.bind(SESSION);
        while (reader.next(in)) {
            boolean packed = reader.type() == FrameType.COMPRESSED;
            var frame =
                    new Connection.Frame(reader, packed ? compression.decompress(reader, in) : in);
            switch (frame.type()) {
                case CONTROL -> frame.control();
                case ACK -> frame.acknowledged(false);
                case OPERATIONS -> operations(reader, frame.bytes());
                default -> frame.signal();
            }
        }
        return !in.hasRemaining();
    }

    private static void operations(FrameReader frame, ByteBuffer bytes) throws Refused {
        var cursor = new OperationCursor();
        var again = new OperationCursor();
        cursor.reset(bytes, frame.from(), frame.to(), frame.newer());
        while (cursor.next()) {
            Operation operation = cursor.operation();
            OperationWriter.write(REWRITTEN.clear(), operation);
            again.reset(REWRITTEN, 0, REWRITTEN.position(), false);
            Fuzz.requireSame(operation, () -> again.next() ? again.operation() : "nothing");
        }
    }

    private static boolean log(ByteBuffer file) throws Refused {
        if (file.limit() >= ExtentLog.HEADER) {
            file.putInt(LOG_CHECKSUM_AT, checksum(file.slice(0, LOG_CHECKSUM_AT)));
        }
        for (int at = ExtentLog.HEADER; at + BATCH_HEADER < file.limit(); ) {
            int length = file.getInt(at);
            if (length <= BATCH_HEADER || length > file.limit() - at) {
                break;
            }
            ByteBuffer facts = file.slice(at + BATCH_HEADER, length - BATCH_HEADER);
            file.putInt(at + BATCH_CHECKSUM_AT, checksum(file.slice(at, BATCH_CHECKSUM_AT), facts));
            at += length;
        }
        Extents extents = ExtentLog.read(file, ExtentFiles.MAX_RECORDS).extents();
        extents.nodes().keySet().forEach(extents::path);
        return true;
    }

    private static int checksum(ByteBuffer... parts) {
        var checksum = new CRC32C();
        for (ByteBuffer part : parts) {
            checksum.update(part);
        }
        return (int) checksum.getValue();
    }
}
