package safekit.node.admin.platform.operation;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import safekit.api.CommandFailed;
import safekit.core.ha.maintenance.Window;

/** Validates the options {@code --for} and {@code --reason}, and prints their times. */
public final class TimedOptions {
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss xx", Locale.ROOT);

    private TimedOptions() {}

    /** Seconds since 1970 as local time. */
    public static String date(long seconds) {
        return DATE.format(Instant.ofEpochSecond(seconds).atZone(ZoneId.systemDefault()));
    }

    public static long seconds(String duration) throws CommandFailed {
        Long seconds = Window.seconds(duration);
        if (seconds == null) {
            throw CommandFailed.invalid(
                    "--for takes a duration of at most a year, such as 30m, 2h or 1d, not '%s'"
                            .formatted(duration));
        }
        return seconds;
    }

    public static String reason(String reason) throws CommandFailed {
        if (reason.codePointCount(0, reason.length()) > Window.REASON_LENGTH) {
            throw CommandFailed.invalid(
                    "--reason takes at most %d characters".formatted(Window.REASON_LENGTH));
        }
        return reason;
    }
}
