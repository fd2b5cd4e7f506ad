package safekit.node.admin.platform.operation;

import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.core.ha.maintenance.Window;

/** Validates the options {@code --for} and {@code --reason}. */
public final class TimedOptions {
    private TimedOptions() {}

    public static long seconds(String duration) throws CommandFailed {
        Long seconds = Window.seconds(duration);
        if (seconds == null) {
            throw new CommandFailed(
                    Problem.Code.INVALID_ARGUMENT,
                    "--for takes a duration of at most a year, such as 30m, 2h or 1d, not '%s'"
                            .formatted(duration));
        }
        return seconds;
    }

    public static String reason(String reason) throws CommandFailed {
        if (reason.codePointCount(0, reason.length()) > Window.REASON_LENGTH) {
            throw new CommandFailed(
                    Problem.Code.INVALID_ARGUMENT,
                    "--reason takes at most %d characters".formatted(Window.REASON_LENGTH));
        }
        return reason;
    }
}
