package safekit.core.config.init;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import safekit.core.base.LineFormat;

/**
 * What a node has in the directories that are to be replicated.
 *
 * @param files everything but directories
 * @param newestChange the latest modification of a file, in seconds since 1970; 0 without files
 * @param complete false when counting took too long or failed, so that there may be more
 */
public record DataSummary(long files, long bytes, long newestChange, boolean complete) {
    /** Of a node that did not answer. */
    public static final DataSummary UNKNOWN = new DataSummary(0, 0, 0, false);

    private static final LineFormat<DataSummary> LINE =
            new LineFormat<>(
                    DataSummary.class,
                    "%s %s %s %s",
                    "\\d{1,18}",
                    "\\d{1,18}",
                    "\\d{1,15}",
                    "true|false");
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT);

    /** Whether the node certainly has no files. */
    public boolean isEmpty() {
        return complete && files == 0;
    }

    /** The line that a node sends. */
    public String print() {
        return LINE.print(this);
    }

    /** Reads a line of {@link #print}; null if it is none. */
    public static @Nullable DataSummary parse(String line) {
        return LINE.parse(line);
    }

    /** The cells for files, bytes and newest change. */
    List<String> cells() {
        if (files == 0) {
            return complete ? List.of("0", "0", "-") : List.of("unknown", "unknown", "unknown");
        }
        String more = complete ? "" : "+";
        String date = DATE.format(Instant.ofEpochSecond(newestChange).atOffset(ZoneOffset.UTC));
        return List.of(files + more, bytes + more, date + (complete ? "" : " or later"));
    }
}
