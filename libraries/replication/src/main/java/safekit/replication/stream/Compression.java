package safekit.replication.stream;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.FrameReader;
import safekit.core.protocol.wire.FrameWriter;
import safekit.core.protocol.wire.Limits;

/**
 * Compresses each frame by itself with zstd: all of them, or only those with many zeros. One thread
 * may compress while another decompresses.
 */
final class Compression implements FrameWriter.Compressor {
    private static final int LEVEL = 1;

    /** Shorter content gains too little. */
    private static final int MIN_BYTES = 256;

    /** This level skips over other data, and so takes less time than sending the zeros. */
    private static final int ZEROS_LEVEL = -100;

    private static final int MIN_BYTES_FOR_ZEROS = 64 << 10;
    private static final byte[] SAMPLE = new byte[128];

    /** Not a power of two, so that the samples cover all parts of a page. */
    private static final int SAMPLE_DISTANCE = 4096 + SAMPLE.length;

    private final boolean everything;
    private final boolean zeros;
    private byte[] packed = {};
    private ByteBuffer unpacked = ByteBuffer.allocate(0);

    Compression(boolean everything, boolean zeros) {
        this.everything = everything;
        this.zeros = zeros;
    }

    /** Whether about a third or more are zeros. */
    private static boolean hasManyZeros(byte[] bytes, int offset, int length) {
        int found = 0;
        for (int at = offset; at + SAMPLE.length <= offset + length; at += SAMPLE_DISTANCE) {
            found += Arrays.equals(bytes, at, at + SAMPLE.length, SAMPLE, 0, SAMPLE.length) ? 1 : 0;
        }
        return 3 * found > length / SAMPLE_DISTANCE;
    }

    @Override
    public int compress(byte[] bytes, int offset, int length) {
        boolean pays =
                everything
                        ? length >= MIN_BYTES
                        : zeros
                                && length >= MIN_BYTES_FOR_ZEROS
                                && hasManyZeros(bytes, offset, length);
        if (!pays) {
            return length;
        }
        int level = everything ? LEVEL : ZEROS_LEVEL;
        int bound = (int) Zstd.compressBound(length);
        if (packed.length < bound) {
            packed = new byte[bound];
        }
        int size = (int) Zstd.compressByteArray(packed, 0, bound, bytes, offset, length, level);
        if (size >= length) {
            return length;
        }
        System.arraycopy(packed, 0, bytes, offset, size);
        return size;
    }

    /** Returns the buffer in which the frame's operations are until the next call. */
    ByteBuffer decompress(FrameReader frame, ByteBuffer in) throws Refused {
        int offset = in.arrayOffset() + frame.from();
        int length = frame.to() - frame.from();
        long size = length == 0 ? 0 : Zstd.getFrameContentSize(in.array(), offset, length);
        if (size <= 0 || size > Limits.FRAME) {
            throw new Refused(Refusal.Reason.MALFORMED, "a compressed frame has an invalid size");
        }
        if (unpacked.capacity() < size) {
            unpacked = ByteBuffer.allocate((int) size).order(ByteOrder.LITTLE_ENDIAN);
        }
        try {
            frame.decompressed(
                    (int)
                            Zstd.decompressByteArray(
                                    unpacked.array(), 0, (int) size, in.array(), offset, length));
        } catch (ZstdException e) {
            throw new Refused(
                    Refusal.Reason.MALFORMED, "a compressed frame is damaged: " + e.getMessage());
        }
        return unpacked.clear();
    }
}
