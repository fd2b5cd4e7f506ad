package safekit.api.event;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;

/**
 * The states of a module on its nodes, newest first by the clocks of the nodes.
 *
 * @param more whether older states exist
 * @param missing the nodes whose states could not be read
 */
public record Timeline(List<Change> changes, boolean more, List<MissingNode> missing)
        implements Result {
    /**
     * @param logId the line of that node's log that reports the state; absent if the process died
     * @param cause as in that line
     */
    public record Change(
            String time, String node, String state, @Nullable Long logId, @Nullable Long cause) {}

    public record MissingNode(String node, String reason) {}

    @Override
    public void print(Printer out) {
        for (Change each : changes) {
            out.line("%s  %s  %s".formatted(Times.local(each.time()), each.node(), each.state()));
        }
        for (MissingNode each : missing) {
            out.errorLine(
                    "Warning: the states of %s are missing: %s"
                            .formatted(each.node(), each.reason()));
        }
    }
}
