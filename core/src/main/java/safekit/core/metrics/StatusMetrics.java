package safekit.core.metrics;

import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import safekit.core.status.Matter;
import safekit.core.status.Member;
import safekit.core.status.StatusReport;

/** Derives the metrics of the cluster, as one node sees it, from its status report. */
public final class StatusMetrics {
    private StatusMetrics() {}

    public static void collect(StatusReport report, Samples samples) {
        if (!report.self().isEmpty()) {
            samples.add(Metric.NODE_INFO, 1, report.self());
        }
        for (Member member : report.members()) {
            if (!member.node().equals(report.self())) {
                samples.addFlag(Metric.PEER_REACHABLE, !member.isSilent(), member.node());
            }
        }
        var modules = new TreeSet<>(List.of("")); // A problem of a node has no module.
        report.modules().forEach(line -> modules.add(line.module()));
        report.matters().forEach(problem -> modules.add(problem.module()));
        for (String module : modules) {
            for (Matter.Level level : List.of(Matter.Level.ATTENTION, Matter.Level.DOWN)) {
                long count =
                        report.matters().stream()
                                .filter(each -> each.level() == level)
                                .filter(each -> each.module().equals(module))
                                .count();
                String severity = level.name().toLowerCase(Locale.ROOT);
                samples.add(Metric.STATUS_PROBLEMS, (double) count, module, severity);
            }
        }
    }
}
