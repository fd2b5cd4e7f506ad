package safekit.node.admin.platform.operation;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import safekit.api.CommandFailed;

/** Parses the date of an option such as {@code secondforce -d} or {@code why --at}. */
public final class DateArgument {
    private static final Pattern FORM =
            Pattern.compile("([0-9]{4}-[0-9]{2}-[0-9]{2})(?:[ T]([0-9:]{8}))?(Z?)");

    /** ISO 8601 with an offset, as in JSON results. */
    private static final Pattern EXACT =
            Pattern.compile("[0-9-]{10}T[0-9:]{8}(\\.[0-9]+)?(Z|[+-][0-9:]{5})");

    private DateArgument() {}

    /**
     * The start of a time range, in microseconds since 1970. Also accepts ISO 8601 with an offset.
     */
    public static long firstMicros(String text, ZoneId local) throws CommandFailed {
        if (!EXACT.matcher(text).matches()) {
            return TimeUnit.SECONDS.toMicros(parse(text, local));
        }
        try {
            Instant time = OffsetDateTime.parse(text).toInstant();
            return TimeUnit.SECONDS.toMicros(time.getEpochSecond()) + time.getNano() / 1000;
        } catch (DateTimeException e) {
            throw invalid(text, " (" + e.getMessage() + ")");
        }
    }

    /** The end of a time range: the last microsecond of the day or second that the text names. */
    public static long lastMicros(String text, ZoneId local) throws CommandFailed {
        long first = firstMicros(text.replaceFirst("^([0-9-]{10})(Z?)$", "$1T23:59:59$2"), local);
        return text.contains(".") ? first : first + TimeUnit.SECONDS.toMicros(1) - 1;
    }

    /**
     * The date in seconds since 1970.
     *
     * @param local time zone of a date without Z
     */
    public static long parse(String text, ZoneId local) throws CommandFailed {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            throw invalid(text, "");
        }
        try {
            LocalDate day = LocalDate.parse(form.group(1));
            String time = form.group(2);
            LocalDateTime moment =
                    time == null
                            ? day.atStartOfDay()
                            : LocalDateTime.parse(form.group(1) + "T" + time);
            ZoneId zone = form.group(3).isEmpty() ? local : ZoneOffset.UTC;
            return moment.atZone(zone).toEpochSecond();
        } catch (DateTimeException e) {
            throw invalid(text, " (" + e.getMessage() + ")");
        }
    }

    private static CommandFailed invalid(String text, String why) {
        return CommandFailed.invalid(
                ("'%s' is no date%s, expected: YYYY-MM-DD[Z], \"YYYY-MM-DD hh:mm:ss[Z]\" or"
                                + " YYYY-MM-DDThh:mm:ss[Z]")
                        .formatted(text, why));
    }
}
