package safekit.api.event;

import java.util.List;
import safekit.api.Printer;
import safekit.api.Result;
import safekit.api.monitoring.LogMessage;

/**
 * A part of a module's log, newest line first.
 *
 * @param more whether further lines match: newer ones if the request had {@code after}, else older
 */
public record LogPage(List<LogMessage> lines, boolean more) implements Result {
    @Override
    public void print(Printer out) {
        for (LogMessage line : lines) {
            String time = Times.local(line.time());
            out.line(
                    "%6d  %s  %-9s %s  %s"
                            .formatted(line.id(), time, line.origin(), line.level(), line.text()));
        }
    }
}
