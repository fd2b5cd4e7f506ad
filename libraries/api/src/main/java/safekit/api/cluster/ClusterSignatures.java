package safekit.api.cluster;

import java.util.List;
import java.util.Map;
import safekit.api.Printer;
import safekit.api.Result;
import safekit.core.diagnostics.status.Member;

/**
 * The cluster configuration that each node has applied.
 *
 * @param unreachable the reason for each node that is not listed
 */
public record ClusterSignatures(List<Node> nodes, Map<String, String> unreachable)
        implements Result {
    /**
     * @param date when it was applied, in the local time of the answering node
     * @param time the same moment in ISO 8601
     */
    public record Node(String node, String signature, String date, boolean locked, String time) {}

    @Override
    public void print(Printer out) {
        int width = nodes.stream().mapToInt(each -> each.node().length()).max().orElse(0);
        String row = "%-" + Math.max(11, width) + "s %-64s %-19s %s";
        out.line(row.formatted("Node", "Signature", "Date", "Lock"));
        for (Node each : nodes) {
            out.line(
                    row.formatted(
                            each.node(), each.signature(), each.date(), each.locked() ? "1" : "0"));
        }
        printUnreachable(unreachable, out);
    }

    static void printUnreachable(Map<String, String> reasons, Printer out) {
        reasons.forEach((node, why) ->
                out.errorLine("%s is not listed: %s".formatted(node, Member.explain(why))));
    }
}
