package safekit.core.replication;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import safekit.core.base.Check;

/**
 * The name of one entry in a directory. It consists of bytes, because the kernel does not know
 * characters. Immutable; ordered by unsigned bytes.
 */
public final class Name implements Comparable<Name> {
    /** The length of the longest name on Linux, in bytes (NAME_MAX). */
    public static final int MAX = 255;

    private final byte[] bytes;

    private Name(byte[] bytes) {
        this.bytes = bytes;
    }

    /** The name with these bytes. {@link #problem} must find nothing wrong with them. */
    public static Name of(byte[] bytes) {
        Check.that(problem(bytes).isEmpty(), "a name is 1 to 255 bytes without / and NUL");
        return new Name(bytes.clone());
    }

    /** The name with this text in UTF-8. */
    public static Name of(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Why these bytes cannot be a name; empty when they can. {@code .} and {@code ..} cannot. */
    public static String problem(byte[] bytes) {
        if (bytes.length == 0 || bytes.length > MAX) {
            return bytes.length + " bytes";
        }
        if (bytes[0] == '.' && (bytes.length == 1 || (bytes.length == 2 && bytes[1] == '.'))) {
            return "a dot name";
        }
        for (byte b : bytes) {
            if (b == 0 || b == '/') {
                return "bytes with / or NUL";
            }
        }
        return "";
    }

    /** The greatest possible name that is smaller than this one; empty for the smallest name. */
    public Optional<Name> before() {
        int last = bytes.length - 1;
        if (bytes[last] == 1) {
            byte[] shorter = Arrays.copyOf(bytes, last);
            return problem(shorter).isEmpty() ? Optional.of(new Name(shorter)) : Optional.empty();
        }
        byte[] longest = Arrays.copyOf(bytes, MAX);
        Arrays.fill(longest, last, MAX, (byte) 0xff);
        longest[last] = (byte) (bytes[last] - (bytes[last] == '/' + 1 ? 2 : 1));
        return Optional.of(new Name(longest));
    }

    public byte[] bytes() {
        return bytes.clone();
    }

    public int length() {
        return bytes.length;
    }

    @Override
    public int compareTo(Name other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Name name && Arrays.equals(bytes, name.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** The name for display. Bytes that are not UTF-8 are replaced. */
    @Override
    public String toString() {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
