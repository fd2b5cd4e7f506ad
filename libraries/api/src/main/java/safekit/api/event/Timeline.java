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
 * @param time when the answering node made the report, in ISO 8601
 * @param clocks of the other nodes that have reported their time
 */
public record Timeline(
        List<Change> changes,
        boolean more,
        List<MissingNode> missing,
        String time,
        List<Clock> clocks)
        implements Result {
    /**
     * @param logId the line of that node's log that reports the state; absent if the process died
     * @param cause as in that line
     * @param lostBy if the state is UNKNOWN: the peer that has taken over for lack of heartbeats
     */
    public record Change(
            String time,
            String node,
            String state,
            @Nullable Long logId,
            @Nullable Long cause,
            @Nullable String lostBy) {}

    public record MissingNode(String node, String reason) {}

    /**
     * @param offsetMillis how far the node's clock is ahead of the answering node's
     * @param errorMillis how far the true offset can differ: half the duration of the request
     */
    public record Clock(String node, long offsetMillis, long errorMillis) {}

    @Override
    public void print(Printer out) {
        for (Change each : changes) {
            String note = each.lostBy() == null ? "" : " (no heartbeat on " + each.lostBy() + ")";
            out.line(
                    "%s  %s  %s%s"
                            .formatted(Times.local(each.time()), each.node(), each.state(), note));
        }
        for (MissingNode each : missing) {
            out.errorLine(
                    "Warning: the states of %s are missing: %s"
                            .formatted(each.node(), each.reason()));
        }
    }
}
