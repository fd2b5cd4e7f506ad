package safekit.core.protocol.wire;

import java.nio.ByteBuffer;
import safekit.core.base.Check;
import safekit.core.replication.Moment;

/**
 * Writes and reads the most frequent operation, a write of the application, directly in the buffer,
 * without allocating anything. Buffers are little endian. {@code at} is the position of the first
 * byte of the operation (docs/protocol/stream.md).
 */
public final class WriteCodec {
    /** How many bytes come before the data. */
    public static final int HEADER = 48;

    private static final int CLEARS_PRIVILEGES = 1;

    private static final int NUMBER = 8;
    private static final int GENERATION = 16;
    private static final int OFFSET = 20;
    private static final int SECONDS = 28;
    private static final int NANOS = 36;
    private static final int LENGTH = 40;
    private static final int DATA_AT = 44;

    private WriteCodec() {}

    /**
     * Writes the header at the buffer's position and advances past it. {@code length} bytes of data
     * must follow directly, either in this buffer or in the next one that the socket sends.
     */
    public static void header(
            ByteBuffer out,
            long number,
            int generation,
            long offset,
            long seconds,
            int nanos,
            boolean clearsPrivileges,
            int length) {
        Check.that(length >= 0 && length <= Limits.DATA, "a write is within the data limit");
        int at = out.position();
        out.putInt(at, HEADER + length);
        out.put(at + 4, (byte) Opcode.WRITE.code());
        out.put(at + 5, (byte) (clearsPrivileges ? CLEARS_PRIVILEGES : 0));
        out.putShort(at + 6, (short) 0);
        out.putLong(at + NUMBER, number);
        out.putInt(at + GENERATION, generation);
        out.putLong(at + OFFSET, offset);
        out.putLong(at + SECONDS, seconds);
        out.putInt(at + NANOS, nanos);
        out.putInt(at + LENGTH, length);
        out.putInt(at + DATA_AT, HEADER);
        out.position(at + HEADER);
    }

    /** Whether the fields are consistent with the operation's total length. */
    static boolean isValid(ByteBuffer in, int at, int totalLength, boolean newer) {
        if (totalLength < HEADER) {
            return false;
        }
        int length = in.getInt(at + LENGTH);
        int dataAt = in.getInt(at + DATA_AT);
        int nanos = in.getInt(at + NANOS);
        long offset = in.getLong(at + OFFSET);
        boolean place = newer ? dataAt >= HEADER && dataAt <= totalLength : dataAt == HEADER;
        boolean bits = newer || (in.get(at + 5) & ~CLEARS_PRIVILEGES) == 0;
        boolean reserved = newer || in.getShort(at + 6) == 0;
        return place
                && bits
                && reserved
                && length >= 0
                && length == totalLength - dataAt
                && offset >= 0
                && offset <= Long.MAX_VALUE - length
                && nanos >= 0
                && nanos < Moment.NANOS;
    }

    /** The inode number of the file. */
    public static long number(ByteBuffer in, int at) {
        return in.getLong(at + NUMBER);
    }

    /** The inode generation of the file. */
    public static int generation(ByteBuffer in, int at) {
        return in.getInt(at + GENERATION);
    }

    /** The offset of the first written byte. */
    public static long offset(ByteBuffer in, int at) {
        return in.getLong(at + OFFSET);
    }

    /** The modification time, in seconds. */
    public static long seconds(ByteBuffer in, int at) {
        return in.getLong(at + SECONDS);
    }

    /** The nanoseconds of the modification time. */
    public static int nanos(ByteBuffer in, int at) {
        return in.getInt(at + NANOS);
    }

    /** Whether the file loses set-user-id, set-group-id and capabilities. */
    public static boolean clearsPrivileges(ByteBuffer in, int at) {
        return (in.get(at + 5) & CLEARS_PRIVILEGES) != 0;
    }

    /** How many bytes are written. */
    public static int length(ByteBuffer in, int at) {
        return in.getInt(at + LENGTH);
    }

    /** The position of the data in the buffer. */
    public static int data(ByteBuffer in, int at) {
        return at + in.getInt(at + DATA_AT);
    }
}
