package safekit.core.imports;

import java.util.Locale;

/** The size of what is copied. */
public record Amount(long bytes, long files) {
    public static final Amount NOTHING = new Amount(0, 0);

    private static final long GIB = 1L << 30;

    Amount plus(Amount other) {
        return new Amount(bytes + other.bytes, files + other.files);
    }

    /** An image has one inode for 16 KiB, and loses about a twentieth to its metadata. */
    long smallestImage() {
        return Math.max(bytes, files * 16384) / 8 * 9 + GIB / 2;
    }

    /** A size that leaves room to grow, as far as the volume has it. */
    public String proposedImage(long freeBytes) {
        long generous = Math.min(smallestImage() * 2 + 4 * GIB, freeBytes / 4 * 3);
        return wholeGibibytes(Math.max(generous, smallestImage()));
    }

    static String wholeGibibytes(long bytes) {
        return (bytes / GIB + 1) + "G";
    }

    /** Such as 1.8 GiB. */
    public static String describe(long bytes) {
        int power = Math.clamp((63 - Long.numberOfLeadingZeros(bytes)) / 10, 1, 5);
        return String.format(
                Locale.ROOT,
                "%.1f %siB",
                bytes / (double) (1L << (10 * power)),
                "KMGTP".charAt(power - 1));
    }
}
