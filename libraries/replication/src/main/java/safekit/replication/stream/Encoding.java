package safekit.replication.stream;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import safekit.core.ha.mirror.Control;
import safekit.core.protocol.bytes.Writer;
import safekit.core.protocol.wire.ControlCodec;
import safekit.core.protocol.wire.CopyCodec;
import safekit.core.protocol.wire.OperationWriter;
import safekit.core.protocol.wire.ReplicaSignal;
import safekit.core.protocol.wire.Signal;
import safekit.core.protocol.wire.SignalCodec;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.Operation;
import safekit.replication.tree.ExtendedAttributes;
import safekit.replication.tree.TreeAccess;

/** Writes the payloads of frames into new buffers, ready for a {@link Link}. */
public final class Encoding {
    private static final int SMALL = 1 << 10;
    private static final int LISTED = 352;
    private static final int NAMED = 257;

    private Encoding() {}

    public static ByteBuffer of(Operation operation) {
        ByteBuffer out = ByteBuffer.allocate(maxSize(operation));
        OperationWriter.write(out, operation);
        return out.flip();
    }

    private static int maxSize(Operation operation) {
        return switch (operation) {
            case Operation.Write write -> SMALL + write.data().length();
            case Operation.Copy copy -> SMALL + copy.data().length();
            case Operation.Create create -> SMALL + create.target().length();
            case Operation.SetExtended set -> SMALL + set.value().length();
            case Operation.Extended extended -> SMALL + ExtendedAttributes.bytes(extended.all());
            case Operation.Whole whole ->
                    SMALL + whole.data().length() + ExtendedAttributes.bytes(whole.extended());
            case Operation.WholeCompare whole ->
                    SMALL
                            + 16 * whole.digests().count()
                            + ExtendedAttributes.bytes(whole.extended());
            case Operation.Compare compare -> SMALL + 16 * compare.digests().count();
            case Operation.Listing listing -> SMALL + LISTED * listing.entries().size();
            case Operation.VerifyNames names -> SMALL + NAMED * names.names().size();
            case Operation.VerifyFile file ->
                    SMALL
                            + file.target().length()
                            + 16 * file.digests().count()
                            + ExtendedAttributes.bytes(file.extended());
            default -> SMALL;
        };
    }

    /**
     * Creates a buffer for an operation that copies data. The caller puts the data after its
     * position.
     */
    public static ByteBuffer copyBuffer(int length) {
        return littleEndian(CopyCodec.HEADER + length).position(CopyCodec.HEADER);
    }

    /**
     * Prepares a used buffer for another operation that copies data; {@link #copyBuffer(int)} must
     * have given it for as much or more.
     */
    public static ByteBuffer copyBuffer(ByteBuffer used, int length) {
        return used.clear().limit(CopyCodec.HEADER + length).position(CopyCodec.HEADER);
    }

    /** How much data the caller has put into a buffer of {@link #copyBuffer(int)}. */
    public static int copyLength(ByteBuffer room) {
        return room.position() - CopyCodec.HEADER;
    }

    /**
     * Writes the header before the data in a buffer of {@link #copyBuffer(int)}, which makes it an
     * operation.
     */
    public static ByteBuffer copy(ByteBuffer room, FileId file, long offset) {
        int length = copyLength(room);
        room.flip();
        CopyCodec.header(room, file.number(), file.generation(), offset, length);
        return room.position(0);
    }

    /** Writes an operation that copies this data. */
    public static ByteBuffer copy(FileId file, long offset, ByteBuffer data) {
        int length = data.remaining();
        ByteBuffer out = littleEndian(CopyCodec.HEADER + length);
        CopyCodec.header(out, file.number(), file.generation(), offset, length);
        return out.put(data).flip();
    }

    static ByteBuffer of(Control control) {
        ByteBuffer out = littleEndian(ControlCodec.SIZE_MAX);
        ControlCodec.write(new Writer(out), control);
        return out.flip();
    }

    public static ByteBuffer of(Signal signal) {
        int room =
                switch (signal) {
                    case Signal.ExtentsPart part -> part.content().length();
                    case ReplicaSignal replica -> replica.variableBytes();
                    default -> 0;
                };
        ByteBuffer out = littleEndian(SMALL + room);
        SignalCodec.write(new Writer(out), signal);
        return out.flip();
    }

    private static ByteBuffer littleEndian(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Describes a name of a directory and its file, for a listing. */
    public static Operation.Listed listed(Entry entry, TreeAccess.Node node) {
        return new Operation.Listed(
                entry.name(), node.id(), node.attributes(), node.size(), node.device());
    }
}
