package safekit.core.protocol.wire;

import java.nio.ByteBuffer;
import safekit.core.base.Check;

/**
 * Writes and reads copied data of a resync, directly in the buffer as {@link WriteCodec} does,
 * without allocating anything. Buffers are little endian. {@code at} is the position of the first
 * byte of the operation.
 */
public final class CopyCodec {
    /** How many bytes come before the data. */
    public static final int HEADER = 32;

    private static final int NUMBER = 8;
    private static final int GENERATION = 16;
    private static final int OFFSET = 20;
    private static final int LENGTH = 28;

    private CopyCodec() {}

    /**
     * Writes the header at the buffer's position and advances past it. {@code length} bytes of data
     * must follow directly, either in this buffer or in the next one that the socket sends.
     */
    public static void header(
            ByteBuffer out, long number, int generation, long offset, int length) {
        Check.that(length >= 0 && length <= Limits.DATA, "a copy is within the data limit");
        int at = out.position();
        out.putInt(at, HEADER + length);
        out.putInt(at + 4, Opcode.COPY.code());
        out.putLong(at + NUMBER, number);
        out.putInt(at + GENERATION, generation);
        out.putLong(at + OFFSET, offset);
        out.putInt(at + LENGTH, length);
        out.position(at + HEADER);
    }

    /** Whether the fields are consistent with the operation's total length. */
    static boolean isValid(ByteBuffer in, int at, int totalLength, boolean newer) {
        if (totalLength < HEADER) {
            return false;
        }
        int length = in.getInt(at + LENGTH);
        long offset = in.getLong(at + OFFSET);
        boolean fits = newer ? length <= totalLength - HEADER : length == totalLength - HEADER;
        return fits && length >= 0 && offset >= 0 && offset <= Long.MAX_VALUE - length;
    }

    /** The inode number of the file. */
    public static long number(ByteBuffer in, int at) {
        return in.getLong(at + NUMBER);
    }

    /** The inode generation of the file. */
    public static int generation(ByteBuffer in, int at) {
        return in.getInt(at + GENERATION);
    }

    /** The offset of the first copied byte. */
    public static long offset(ByteBuffer in, int at) {
        return in.getLong(at + OFFSET);
    }

    /** How many bytes are copied. */
    public static int length(ByteBuffer in, int at) {
        return in.getInt(at + LENGTH);
    }

    /** The position of the data in the buffer. */
    public static int data(int at) {
        return at + HEADER;
    }
}
