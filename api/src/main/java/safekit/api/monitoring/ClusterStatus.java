package safekit.api.monitoring;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Printer.Highlight;
import safekit.api.Result;
import safekit.core.base.DisplayState;
import safekit.core.config.module.service.Mode;
import safekit.core.status.Condition;
import safekit.core.status.Matter;
import safekit.core.status.Member;
import safekit.core.status.StatusReport;

/**
 * The result of {@code status}. docs/status.md describes its members.
 *
 * @param level {@code well}, {@code attention} or {@code down}
 * @param node the node that produced the report; empty without a cluster
 * @param matters problems and notices, the most serious first
 */
public record ClusterStatus(
        String level,
        int exit,
        String node,
        List<Node> nodes,
        List<Module> modules,
        List<Finding> matters)
        implements Result {

    /**
     * A node of the cluster.
     *
     * @param silence why there is no information about it; empty if it is reachable
     */
    public record Node(String node, boolean heard, String silence) {}

    /** A module, as in {@link StatusReport.Line}, with its state on each node. */
    public record Module(
            String module,
            String mode,
            List<String> serving,
            boolean known,
            String data,
            boolean safe,
            List<Instance> nodes) {}

    /**
     * A module on one node. A node of an older version reports empty strings.
     *
     * @param percent the progress of a resync to this node, or -1
     */
    public record Instance(String node, String state, String substate, String copy, int percent) {}

    /** A problem or a notice, as in {@link Matter}. */
    public record Finding(
            String level, String module, String what, String cause, List<Matter.Step> steps) {}

    public static ClusterStatus of(StatusReport report) {
        return new ClusterStatus(
                word(report.level()),
                report.exitCode(),
                report.self(),
                report.members().stream()
                        .map(each -> new Node(each.node(), !each.isSilent(), each.silence()))
                        .toList(),
                report.modules().stream().map(line -> module(line, report.members())).toList(),
                report.matters().stream().map(ClusterStatus::finding).toList());
    }

    private static Module module(StatusReport.Line line, List<Member> members) {
        var instances = new ArrayList<Instance>();
        for (Member member : members) {
            for (Member.ConfiguredModule each : member.modules()) {
                if (each.module().equals(line.module())) {
                    instances.add(instance(member.node(), each.condition()));
                }
            }
        }
        return new Module(
                line.module(),
                word(line.mode()),
                line.serving(),
                line.known(),
                line.data(),
                line.safe(),
                instances);
    }

    private static Instance instance(String node, @Nullable Condition condition) {
        if (condition == null) {
            return new Instance(node, "", "", "", -1);
        }
        DisplayState state = condition.state();
        return new Instance(
                node,
                state.state().name(),
                state.substate().name(),
                word(condition.copy()),
                condition.percent());
    }

    private static Finding finding(Matter matter) {
        return new Finding(
                word(matter.level()),
                matter.module(),
                matter.what(),
                matter.cause(),
                matter.steps());
    }

    @Override
    public void print(Printer out) {
        var lines = new ArrayList<StatusReport.Line>();
        for (Module each : modules) {
            Mode mode = constant(Mode.class, each.mode());
            lines.add(
                    new StatusReport.Line(
                            each.module(),
                            mode,
                            each.serving(),
                            each.known(),
                            each.data(),
                            each.safe()));
        }
        var problems = new ArrayList<Matter>();
        for (Finding each : matters) {
            Matter.Level severity = constant(Matter.Level.class, each.level());
            problems.add(
                    new Matter(severity, each.module(), each.what(), each.cause(), each.steps()));
        }
        new StatusReport(node, List.of(), lines, problems)
                .text((severity, text) -> out.paint(highlight(severity), text))
                .forEach(out::line);
    }

    @Override
    public int exitCode() {
        return exit;
    }

    private static Highlight highlight(Matter.Level level) {
        return switch (level) {
            case WELL -> Highlight.GOOD;
            case ATTENTION -> Highlight.WARNING;
            case DOWN -> Highlight.BAD;
        };
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static <E extends Enum<E>> E constant(Class<E> type, String word) {
        return Enum.valueOf(type, word.toUpperCase(Locale.ROOT));
    }
}
