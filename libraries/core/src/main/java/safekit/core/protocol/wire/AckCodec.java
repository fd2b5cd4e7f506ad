package safekit.core.protocol.wire;

import java.nio.ByteBuffer;
import safekit.core.base.Check;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;

/**
 * Writes and reads the content of an acknowledgement, directly in the buffer. It says up to which
 * change the secondary has received and applied everything, and which changes have failed there.
 * Buffers are little endian.
 */
public final class AckCodec {
    private static final int RECEIVED = 0;
    private static final int APPLIED = 8;
    private static final int ERRORS = 16;
    private static final int FIRST = 18;
    private static final int EACH = 12;

    private AckCodec() {}

    /**
     * Writes an acknowledgement at the buffer's position.
     *
     * @param sequences the numbers of the failed changes, with one error number of the kernel for
     *     each
     */
    public static void write(
            ByteBuffer out, long received, long applied, long[] sequences, int[] errors) {
        Check.that(received >= applied, "what is applied was received");
        Check.that(sequences.length == errors.length, "each failed operation has its error");
        Check.that(errors.length <= Limits.ERRORS, "an acknowledgement names few errors");
        out.putLong(received).putLong(applied).putShort((short) errors.length);
        for (int i = 0; i < errors.length; i++) {
            out.putLong(sequences[i]).putInt(errors[i]);
        }
    }

    /** Checks the content between two positions. Call this before the other methods. */
    public static void check(ByteBuffer in, int from, int to, boolean newer) throws Refused {
        int length = to - from;
        boolean whole = length >= FIRST;
        if (whole) {
            int count = errors(in, from);
            int expected = FIRST + count * EACH;
            whole = count <= Limits.ERRORS && (newer ? length >= expected : length == expected);
        }
        if (!whole) {
            throw new Refused(
                    Refusal.Reason.MALFORMED, "an acknowledgement of " + length + " bytes");
        }
        if (applied(in, from) < 0 || received(in, from) < applied(in, from)) {
            throw new Refused(
                    Refusal.Reason.MALFORMED,
                    "an acknowledgement of %d received and %d applied"
                            .formatted(received(in, from), applied(in, from)));
        }
    }

    /** The last change that was received. */
    public static long received(ByteBuffer in, int from) {
        return in.getLong(from + RECEIVED);
    }

    /** The last change that was applied. */
    public static long applied(ByteBuffer in, int from) {
        return in.getLong(from + APPLIED);
    }

    /** How many changes have failed. */
    public static int errors(ByteBuffer in, int from) {
        return in.getShort(from + ERRORS) & 0xffff;
    }
}
