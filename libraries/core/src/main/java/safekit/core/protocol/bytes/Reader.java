package safekit.core.protocol.bytes;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads typed fields in little endian order from a buffer. It reads through a view, so the position
 * of the caller's buffer does not move. Each method takes the name of the field for the explanation
 * in {@link Refused}. Not thread-safe.
 */
public final class Reader {
    private final ByteBuffer buffer;
    private final boolean newer;

    /**
     * Reads the bytes from the buffer's position to its limit.
     *
     * @param newer whether a newer version wrote these bytes, so that fields that we do not know
     *     may follow ours
     */
    public Reader(ByteBuffer bytes, boolean newer) {
        this.buffer = bytes.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        this.newer = newer;
    }

    /** How many bytes are not read yet. */
    public int remaining() {
        return buffer.remaining();
    }

    /** The position of the next byte in the caller's buffer. */
    public int position() {
        return buffer.position();
    }

    /** Whether a newer version wrote these bytes. */
    public boolean newer() {
        return newer;
    }

    /** Reads one byte as a number from 0 to 255. */
    public int u8(String field) throws Refused {
        need(1, field);
        return buffer.get() & 0xff;
    }

    /** Reads two bytes as a number from 0 to 65535. */
    public int u16(String field) throws Refused {
        need(2, field);
        return buffer.getShort() & 0xffff;
    }

    /** Reads one byte as a count from 0 to {@code max}. */
    public int count8(String field, int max) throws Refused {
        return atMost(field, u8(field), max);
    }

    /** Reads two bytes as a count from 0 to {@code max}. */
    public int count16(String field, int max) throws Refused {
        return atMost(field, u16(field), max);
    }

    /** Reads four bytes; every value is valid. */
    public int i32(String field) throws Refused {
        need(4, field);
        return buffer.getInt();
    }

    /** Reads four bytes as a count or length from 0 to {@code max}. */
    public int count32(String field, int max) throws Refused {
        return atMost(field, i32(field), max);
    }

    private int atMost(String field, int value, int max) throws Refused {
        if (value < 0 || value > max) {
            throw malformed(field, Integer.toUnsignedString(value), "at most " + max);
        }
        return value;
    }

    /** Reads eight bytes; every value is valid. */
    public long u64(String field) throws Refused {
        need(8, field);
        return buffer.getLong();
    }

    /** Reads eight bytes as a number that is not negative. */
    public long positive64(String field) throws Refused {
        long value = u64(field);
        if (value < 0) {
            throw malformed(field, Long.toUnsignedString(value), "below 2^63");
        }
        return value;
    }

    /**
     * Reads a number that is not negative from 1 to 9 bytes with 7 bits each, the least significant
     * bits first.
     */
    public long varint(String field) throws Refused {
        long value = 0;
        for (int shift = 0; shift < 63; shift += 7) {
            int next = u8(field);
            value |= (next & 0x7fL) << shift;
            if (next < 0x80) {
                return value;
            }
        }
        throw malformed(field, "more than 9 bytes", "a number below 2^63");
    }

    /** Reads one byte that must be 0 or 1. */
    public boolean flag(String field) throws Refused {
        int value = u8(field);
        if (value > 1) {
            throw malformed(field, Integer.toString(value), "0 or 1");
        }
        return value == 1;
    }

    /**
     * Reads two bytes of flags. A flag that is not in {@code known} is refused, unless a newer
     * version wrote it.
     */
    public int bits16(String field, int known) throws Refused {
        return knownBits(field, u16(field), known);
    }

    /** Reads one byte of flags, as {@link #bits16} does with two. */
    public int bits8(String field, int known) throws Refused {
        return knownBits(field, u8(field), known);
    }

    private int knownBits(String field, int value, int known) throws Refused {
        if ((value & ~known) != 0 && !newer) {
            throw malformed(field, Integer.toHexString(value), "bits of %x".formatted(known));
        }
        return value & known;
    }

    /** Reads one byte as a position in {@code values}. */
    public <E> E oneOf(String field, E[] values) throws Refused {
        return values[count8(field, values.length - 1)];
    }

    /** Reads a length of two bytes, then so many bytes. */
    public byte[] bytes16(String field, int max) throws Refused {
        return take(field, u16(field), max);
    }

    /** Reads a length of four bytes, then so many bytes. */
    public byte[] bytes32(String field, int max) throws Refused {
        return take(field, count32(field, max), max);
    }

    /** Reads exactly {@code length} bytes. */
    public byte[] exactly(String field, int length) throws Refused {
        return take(field, length, length);
    }

    /** Reads a length of two bytes, then so many bytes of valid UTF-8. */
    public String text(String field, int maxBytes) throws Refused {
        byte[] bytes = bytes16(field, maxBytes);
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw malformed(field, "bytes that are not UTF-8", "text");
        }
    }

    /** Reads a count of one byte, then so many 64-bit numbers. */
    public List<Long> longs(String field, int max) throws Refused {
        int count = counted(field, max, 8);
        var values = new ArrayList<Long>(count);
        for (int i = 0; i < count; i++) {
            values.add(u64(field));
        }
        return values;
    }

    /** Reads a count of one byte, then so many 32-bit numbers. */
    public List<Integer> ints(String field, int max) throws Refused {
        int count = counted(field, max, 4);
        var values = new ArrayList<Integer>(count);
        for (int i = 0; i < count; i++) {
            values.add(i32(field));
        }
        return values;
    }

    /**
     * Reads a length of two bytes and returns a reader for the nested record of that length. A
     * newer version may have added fields at the end of the nested record too.
     */
    public Reader block(String field, int max) throws Refused {
        int length = u16(field);
        if (length > max) {
            throw malformed(field, length + " bytes", "at most " + max);
        }
        return part(field, length);
    }

    /** Returns a reader for the next {@code length} bytes. */
    public Reader part(String field, int length) throws Refused {
        need(length, field);
        ByteBuffer inner = buffer.duplicate();
        inner.limit(inner.position() + length);
        buffer.position(buffer.position() + length);
        return new Reader(inner, newer);
    }

    /**
     * Checks that nothing follows the last known field; only a newer version may have written more.
     */
    public void end(String record) throws Refused {
        if (buffer.hasRemaining() && !newer) {
            throw malformed(record, buffer.remaining() + " more bytes", "its end");
        }
    }

    /** Makes a refusal that names the position, the field, what was found and what was expected. */
    public Refused malformed(String field, String found, String expected) {
        return new Refused(
                Refusal.Reason.MALFORMED,
                "before byte %d: %s is %s, expected %s"
                        .formatted(buffer.position(), field, found, expected));
    }

    private int counted(String field, int max, int size) throws Refused {
        int count = u8(field);
        if (count > max) {
            throw malformed(field, count + " entries", "at most " + max);
        }
        need(count * size, field);
        return count;
    }

    private byte[] take(String field, int length, int max) throws Refused {
        if (length > max) {
            throw malformed(field, length + " bytes", "at most " + max);
        }
        need(length, field);
        var bytes = new byte[length];
        buffer.get(bytes);
        return bytes;
    }

    private void need(int count, String field) throws Refused {
        if (buffer.remaining() < count) {
            throw new Refused(
                    Refusal.Reason.TRUNCATED,
                    "at byte %d: %s needs %d bytes, %d are left"
                            .formatted(buffer.position(), field, count, buffer.remaining()));
        }
    }
}
