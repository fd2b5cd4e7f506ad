package safekit.core.diagnostics.message;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Selects lines by the time with which they begin, as in {@code journalctl -o short-iso}. */
public final class JournalLines {
    private static final Pattern TIME =
            Pattern.compile(
                    "(\\d{4}-\\d\\d-\\d\\dT[\\d:]{8})[\\d.]*(?:Z|([+-]\\d\\d):?(\\d\\d))\\s");

    private JournalLines() {}

    /** The lines from the first entry of this second on. Lines without a time continue an entry. */
    public static List<String> since(List<String> lines, Instant start) {
        return lines.stream().dropWhile(line -> !isSince(line, start)).toList();
    }

    private static boolean isSince(String line, Instant start) {
        Matcher time = TIME.matcher(line);
        if (!time.lookingAt()) {
            return false;
        }
        String zone = time.group(2) == null ? "Z" : time.group(2) + ":" + time.group(3);
        try {
            return OffsetDateTime.parse(time.group(1) + zone).toEpochSecond()
                    >= start.getEpochSecond();
        } catch (DateTimeParseException noTime) {
            return false;
        }
    }
}
