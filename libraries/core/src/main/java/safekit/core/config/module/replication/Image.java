package safekit.core.config.module.replication;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A replicated directory with {@code image="SIZE"} holds one file with a whole file system. */
public final class Image {
    /** The start of the names of SafeKit's own files there. SAFEBIN/image uses the same names. */
    public static final String PREFIX = "safekit-image.";

    public static final String FILE = PREFIX + "ext4";

    /** The extended attribute of a directory that has an image. Only root can set it. */
    public static final String MARK = "trusted.safekit-image";

    /** The files that the directory had before they were copied into the image. */
    public static final String ORIGINALS = PREFIX + "originals";

    public static final String SIZES = "a size from 64M to 15T, such as 20G";

    private static final long MIN_BYTES = 64L << 20;

    /** A file on ext4 must be smaller than 16 TiB. */
    private static final long MAX_BYTES = 15L << 40;

    private static final Pattern SIZE =
            Pattern.compile("(\\d{1,8}(?:\\.\\d{1,3})?)\\h*([MGT])(?:I?[BO])?");

    private Image() {}

    /** Reads a size such as 20G or 1.5 TiB, rounded down to whole MiB; 0 if it is invalid. */
    public static long bytes(String size) {
        Matcher parts = SIZE.matcher(size.strip().toUpperCase(Locale.ROOT));
        if (!parts.matches()) {
            return 0;
        }
        long mebibytes =
                (long)
                        (Double.parseDouble(parts.group(1))
                                * (1 << (10 * "MGT".indexOf(parts.group(2)))));
        return mebibytes < MIN_BYTES >> 20 || mebibytes > MAX_BYTES >> 20 ? 0 : mebibytes << 20;
    }

    public static String size(long bytes) {
        return bytes % (1 << 30) == 0 ? (bytes >> 30) + "G" : (bytes >> 20) + "M";
    }

    /** The size to suggest for an image that is nearly full. */
    public static String largerSize(long bytes) {
        return size(Math.min(MAX_BYTES, bytes + bytes / 2));
    }
}
