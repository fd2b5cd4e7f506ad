package safekit.core.protocol.bytes;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import safekit.core.base.Check;

/**
 * Writes typed fields in little endian order at the position of the caller's buffer and sets that
 * buffer's byte order. A value beyond its limit is a bug and ends the process. Not thread-safe.
 */
public final class Writer {
    private final ByteBuffer buffer;

    /** Writes from the buffer's position on. */
    public Writer(ByteBuffer buffer) {
        this.buffer = buffer.order(ByteOrder.LITTLE_ENDIAN);
    }

    /** The position of the next byte. */
    public int position() {
        return buffer.position();
    }

    /** Writes a number from 0 to 255 as one byte. */
    public Writer u8(int value) {
        Check.that(value >= 0 && value <= 0xff, "a byte field is between 0 and 255");
        buffer.put((byte) value);
        return this;
    }

    /** Writes a number from 0 to 65535 as two bytes. */
    public Writer u16(int value) {
        Check.that(value >= 0 && value <= 0xffff, "a 16-bit field is between 0 and 65535");
        buffer.putShort((short) value);
        return this;
    }

    /** Writes any 32 bits. */
    public Writer i32(int value) {
        buffer.putInt(value);
        return this;
    }

    /** Writes any 64 bits. */
    public Writer u64(long value) {
        buffer.putLong(value);
        return this;
    }

    /**
     * Writes a number that is not negative in as few bytes as it needs; see {@link Reader#varint}.
     */
    public Writer varint(long value) {
        Check.that(value >= 0, "a varint is not negative");
        long rest = value;
        while (rest >= 0x80) {
            buffer.put((byte) (rest | 0x80));
            rest >>>= 7;
        }
        buffer.put((byte) rest);
        return this;
    }

    /** Writes 0 or 1 as one byte. */
    public Writer flag(boolean value) {
        return u8(value ? 1 : 0);
    }

    /**
     * Writes the position of a constant in its enum as one byte. New constants must therefore come
     * at the end of the enum; a test checks it.
     */
    @SuppressWarnings("EnumOrdinal")
    public Writer code(Enum<?> value) {
        return u8(value.ordinal());
    }

    /** Writes a length of two bytes, then the bytes. */
    public Writer bytes16(byte[] bytes, int max) {
        Check.that(bytes.length <= max, "a byte field is within its limit");
        return u16(bytes.length).raw(bytes);
    }

    /** Writes a length of four bytes, then the bytes. */
    public Writer bytes32(byte[] bytes, int max) {
        Check.that(bytes.length <= max, "a byte field is within its limit");
        return i32(bytes.length).raw(bytes);
    }

    /** Writes the bytes without a length. */
    public Writer raw(byte[] bytes) {
        buffer.put(bytes);
        return this;
    }

    /** Writes a length of two bytes, then the text as UTF-8. */
    public Writer text(String text, int maxBytes) {
        return bytes16(text.getBytes(StandardCharsets.UTF_8), maxBytes);
    }

    /** Writes a count of one byte, then the 64-bit numbers. */
    public Writer longs(List<Long> values, int max) {
        Check.that(values.size() <= max, "a list of numbers is within its limit");
        u8(values.size());
        values.forEach(this::u64);
        return this;
    }

    /** Writes a count of one byte, then the 32-bit numbers. */
    public Writer ints(List<Integer> values, int max) {
        Check.that(values.size() <= max, "a list of numbers is within its limit");
        u8(values.size());
        values.forEach(this::i32);
        return this;
    }

    /**
     * Begins a nested record: leaves room for its length of two bytes. Pass the result to {@link
     * #end16}.
     */
    public int begin16() {
        int at = buffer.position();
        buffer.putShort((short) 0);
        return at;
    }

    /** Ends the nested record that {@link #begin16} began and writes its length. */
    public void end16(int at) {
        int length = buffer.position() - at - 2;
        Check.that(length <= 0xffff, "a nested record is at most 65535 bytes");
        buffer.putShort(at, (short) length);
    }
}
