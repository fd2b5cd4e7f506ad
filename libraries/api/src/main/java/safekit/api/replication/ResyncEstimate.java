package safekit.api.replication;

import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Printer;
import safekit.api.Problem;
import safekit.api.Result;
import safekit.core.base.LineFormat;

/**
 * How much the next resync will copy, and how long that may take.
 *
 * @param comparesEverything the changes are unknown, so the numbers cover all data
 * @param rateSource what the rate is based on, in words
 */
public record ResyncEstimate(
        long files,
        long bytes,
        boolean comparesEverything,
        long seconds,
        long kilobytesPerSecond,
        String rateSource)
        implements Result {
    private static final LineFormat<ResyncEstimate> FORMAT =
            new LineFormat<>(
                    ResyncEstimate.class,
                    "%s files, %s bytes %s\nEstimated synchronization %s s at %s KB/s (%s)",
                    "\\d+",
                    "\\d+",
                    "may differ, all are compared|changed|.*",
                    "\\d+",
                    "\\d+",
                    ".*");

    /** Reads the answer of a module process, which has the same form as {@link #print} writes. */
    public static ResyncEstimate parse(List<String> lines) throws CommandFailed {
        String text = String.join("\n", lines);
        ResyncEstimate estimate = FORMAT.parse(text);
        if (estimate == null) {
            throw new CommandFailed(Problem.Code.INTERNAL, "the module's answer is unreadable")
                    .because(text);
        }
        return estimate;
    }

    @Override
    public void print(Printer out) {
        FORMAT.print(this).lines().forEach(out::line);
    }
}
