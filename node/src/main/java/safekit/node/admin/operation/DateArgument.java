package safekit.node.admin.operation;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import safekit.api.CommandFailed;
import safekit.api.Problem;

/** Parses the date of an option such as {@code secondforce -d} or {@code why --at}. */
public final class DateArgument {
    private static final Pattern FORM =
            Pattern.compile("([0-9]{4}-[0-9]{2}-[0-9]{2})(?:[ T]([0-9:]{8}))?(Z?)");

    private DateArgument() {}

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
        return new CommandFailed(
                Problem.Code.INVALID_ARGUMENT,
                ("'%s' is no date%s, expected: YYYY-MM-DD[Z], \"YYYY-MM-DD hh:mm:ss[Z]\" or"
                                + " YYYY-MM-DDThh:mm:ss[Z]")
                        .formatted(text, why));
    }
}
