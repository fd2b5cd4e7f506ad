package safekit.api.monitoring;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;

/**
 * The end of each log of a module's application on one node.
 *
 * @param unmounted the directory of a whole server or engine, if its image is not mounted here
 */
public record ApplicationLogs(List<Log> logs, @Nullable String unmounted) implements Result {
    /**
     * @param source a file, or the journal of some units
     * @param lines oldest first
     * @param error why it cannot be read, if it cannot
     */
    public record Log(String source, List<String> lines, @Nullable String error) {}

    @Override
    public void print(Printer out) {
        if (unmounted != null) {
            out.errorLine(
                    "The image of %s is not mounted on this node. The application's current log is on the primary, which safekit status shows."
                            .formatted(unmounted));
        } else if (logs.isEmpty()) {
            out.errorLine(
                    "No log of the application was found on this node. If it has run here, name its log file in the variable APPLICATION_LOG of <user> in userconfig.xml.");
        }
        for (Log log : logs) {
            out.line("==> " + log.source() + " <==");
            log.lines().forEach(out::line);
            if (log.error() != null) {
                out.errorLine("It cannot be read: " + log.error());
            }
        }
    }
}
