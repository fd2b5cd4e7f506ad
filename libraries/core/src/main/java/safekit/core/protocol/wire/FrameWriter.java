package safekit.core.protocol.wire;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import safekit.core.base.Check;

/**
 * Writes the frames in one direction of a stream (docs/protocol/stream.md) into buffers that have
 * an array. Not thread-safe: frames are written one after the other, and protected one after the
 * other.
 */
public final class FrameWriter {
    /** How many bytes come before the content. */
    public static final int HEADER = 24;

    static final int MARKER = 0x4B53; // "SK"

    private static final int TYPE_OFFSET = 6;

    private final CRC32C crc = new CRC32C();
    private Protection protection = Protection.CHECKSUM;
    private FrameSeal seal = FrameSeal.NONE;
    private int start;

    /** Makes a writer that begins with the handshake, which is protected by a checksum. */
    public FrameWriter() {}

    /** Sets how frames are protected once the handshakes are over. */
    public void protect(Protection agreed, FrameSeal frameSeal) {
        Check.that(
                (agreed == Protection.SEALED) == (frameSeal != FrameSeal.NONE),
                "a seal is given exactly where frames are sealed");
        protection = agreed;
        seal = frameSeal;
    }

    /**
     * Begins a frame at the buffer's position. The caller appends the content.
     *
     * @param session the session that the frame belongs to; 0 = none yet
     * @param sequence the number of the first operation, else 0
     */
    public void begin(ByteBuffer out, FrameType type, long session, long sequence) {
        Check.that(session != 0 || !type.needsSession(), "operations travel in a session");
        out.order(ByteOrder.LITTLE_ENDIAN);
        start = out.position();
        out.putInt(0);
        out.putShort((short) MARKER);
        out.put((byte) type.code());
        out.put((byte) 0);
        out.putLong(session);
        out.putLong(sequence);
    }

    /** How many bytes of content the frame has so far. */
    public int payload(ByteBuffer out) {
        return out.position() - start - HEADER;
    }

    /** Ends the frame: writes its length and protects it. */
    public void end(ByteBuffer out) {
        int first = start;
        close(out);
        int _ = guard(out, first);
    }

    /**
     * Ends the frame without protecting it. {@link #guard} must do that before the frame is sent,
     * in the order in which frames are sent.
     */
    public void close(ByteBuffer out) {
        length(out, out.position() - start);
        out.position(out.position() + protection.trailer());
    }

    /**
     * Protects the closed frame that begins at this position. The position of the buffer stays as
     * it is. This may run on another thread than {@link #begin} and {@link #close}.
     *
     * @return where the frame ends
     */
    public int guard(ByteBuffer out, int frame) {
        int frameEnd = frame + 4 + out.getInt(frame);
        int end = frameEnd - protection.trailer();
        if (protection == Protection.SEALED) {
            seal.seal(out, frame, frame + HEADER, end);
        } else if (protection == Protection.CHECKSUM) {
            crc.reset();
            update(out, frame, end);
            out.putInt(end, (int) crc.getValue());
        }
        return frameEnd;
    }

    /** Compresses bytes of an array in place. */
    public interface Compressor {
        /** Returns the new length, or the old one if the bytes were left as they are. */
        int compress(byte[] bytes, int offset, int length);
    }

    /**
     * Compresses the operations in the closed frames between position and limit, which are not
     * protected yet, and lowers the limit. It may run on the thread of {@link #guard}.
     */
    public void compress(ByteBuffer frames, Compressor compressor) {
        int overhead = HEADER + protection.trailer();
        int end = frames.position();
        for (int frame = end; frame < frames.limit(); ) {
            int content = 4 + frames.getInt(frame) - overhead;
            int packed =
                    frames.get(frame + TYPE_OFFSET) == FrameType.OPERATIONS.code()
                            ? compressor.compress(
                                    frames.array(), frames.arrayOffset() + frame + HEADER, content)
                            : content;
            if (packed < content) {
                frames.putInt(frame, packed + overhead - 4);
                frames.put(frame + TYPE_OFFSET, (byte) FrameType.COMPRESSED.code());
            }
            if (end < frame) {
                frames.put(end, frames, frame, HEADER + packed);
            }
            end += packed + overhead;
            frame += content + overhead;
        }
        frames.limit(end);
    }

    private void length(ByteBuffer out, int withHeader) {
        int length = withHeader - 4 + protection.trailer();
        Check.that(length <= Limits.FRAME, "a frame is within its limit");
        out.putInt(start, length);
    }

    private void update(ByteBuffer out, int from, int to) {
        int limit = out.limit();
        int position = out.position();
        out.limit(to).position(from);
        crc.update(out);
        out.limit(limit).position(position);
    }
}
