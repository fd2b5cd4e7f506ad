package safekit.api.monitoring;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Printer.Highlight;
import safekit.api.Result;
import safekit.core.base.DisplayState;
import safekit.core.config.module.replication.Rfs;
import safekit.core.config.module.service.Mode;
import safekit.core.status.CommitState;
import safekit.core.status.Condition;
import safekit.core.status.Matter;
import safekit.core.status.Member;
import safekit.core.status.ProtectionState;
import safekit.core.status.ProtectionSummary;
import safekit.core.status.ReportedProblem;
import safekit.core.status.StatusReport;
import safekit.core.status.Suspension;

/**
 * The result of {@code status}. docs/manual/status.md describes its members.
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
            List<Instance> nodes,
            @Nullable Commit commit,
            @Nullable Protection protection) {}

    /**
     * What protects a mirror against split brain, as in {@link ProtectionSummary}.
     *
     * @param kind {@code none}, {@code witness}, {@code arbiter} or {@code fencing}
     * @param health {@code working}, {@code failing} or {@code unknown}
     */
    public record Protection(String kind, String arbiter, String health, String text) {
        static @Nullable Protection of(@Nullable ProtectionSummary summary) {
            return summary == null
                    ? null
                    : new Protection(
                            word(summary.kind()),
                            summary.arbiter(),
                            word(summary.health()),
                            summary.text());
        }

        ProtectionSummary toSummary() {
            return new ProtectionSummary(
                    constant(ProtectionState.Kind.class, kind),
                    arbiter,
                    constant(ProtectionSummary.Health.class, health),
                    text);
        }
    }

    /**
     * The commit mode of a mirror's primary and what is in flight, as in {@link CommitState}.
     *
     * @param mode {@code write} or {@code sync}
     */
    public record Commit(String mode, long unconfirmedBytes, long unconfirmedMillis) {
        static @Nullable Commit of(@Nullable CommitState state) {
            return state == null
                    ? null
                    : new Commit(
                            word(state.mode()),
                            state.unconfirmedBytes(),
                            state.unconfirmedMillis());
        }

        CommitState toState() {
            return new CommitState(
                    constant(Rfs.Commit.class, mode), unconfirmedBytes, unconfirmedMillis);
        }
    }

    /**
     * A module on one node. A node of an older version reports empty strings.
     *
     * @param percent the progress of a resync to this node, or -1
     * @param rule as in {@link Condition}, like {@code end} and {@code why}
     */
    public record Instance(
            String node,
            String state,
            String substate,
            String copy,
            int percent,
            String rule,
            String end,
            String why) {}

    /** A problem or a notice, as in {@link Matter}. */
    public record Finding(
            String level,
            String module,
            String what,
            String cause,
            List<Remedy> steps,
            @Nullable Suspended suspension) {}

    /**
     * What an administrator has turned off, as in {@link Suspension}. Times are in ISO 8601.
     *
     * @param node empty for maintenance mode, which applies to all nodes
     */
    public record Suspended(
            String kind,
            String node,
            String author,
            String since,
            @Nullable String until,
            String reason) {}

    public static ClusterStatus of(StatusReport report, Remedy.Parser commands) {
        return new ClusterStatus(
                word(report.level()),
                report.exitCode(),
                report.self(),
                report.members().stream()
                        .map(each -> new Node(each.node(), !each.isSilent(), each.silence()))
                        .toList(),
                report.modules().stream().map(line -> module(line, report.members())).toList(),
                report.matters().stream()
                        .map(each -> finding(each, report.members(), commands))
                        .toList());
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
                instances,
                Commit.of(line.commit()),
                Protection.of(line.protection()));
    }

    private static Instance instance(String node, @Nullable Condition condition) {
        if (condition == null) {
            return new Instance(node, "", "", "", -1, "", "", "");
        }
        DisplayState state = condition.state();
        return new Instance(
                node,
                state.state().name(),
                state.substate().name(),
                word(condition.copy()),
                condition.percent(),
                condition.rule(),
                word(condition.end()),
                condition.why());
    }

    private static Finding finding(Matter matter, List<Member> members, Remedy.Parser commands) {
        return new Finding(
                word(matter.level()),
                matter.module(),
                matter.what(),
                matter.cause(),
                Remedy.of(matter.steps(), commands),
                suspension(matter, members));
    }

    private static @Nullable Suspended suspension(Matter matter, List<Member> members) {
        for (Member member : members) {
            for (ReportedProblem problem : member.problems()) {
                Suspension off = problem.suspension();
                if (off != null && isSame(matter, problem.reportedBy(member.node()))) {
                    return new Suspended(
                            off.kind(),
                            off.kind().equals(Suspension.MAINTENANCE) ? "" : member.node(),
                            off.author(),
                            Instant.ofEpochSecond(off.since()).toString(),
                            off.until() == 0 ? null : Instant.ofEpochSecond(off.until()).toString(),
                            off.reason());
                }
            }
        }
        return null;
    }

    /** The steps can differ, because the report merges the same problem of several nodes. */
    private static boolean isSame(Matter shown, Matter reported) {
        return shown.module().equals(reported.module())
                && shown.what().equals(reported.what())
                && shown.cause().equals(reported.cause());
    }

    @Override
    public void print(Printer out) {
        var lines = new ArrayList<StatusReport.Line>();
        for (Module each : modules) {
            Mode mode = constant(Mode.class, each.mode());
            Commit commit = each.commit();
            Protection protection = each.protection();
            lines.add(
                    new StatusReport.Line(
                            each.module(),
                            mode,
                            each.serving(),
                            each.known(),
                            each.data(),
                            each.safe(),
                            commit == null ? null : commit.toState(),
                            protection == null ? null : protection.toSummary()));
        }
        var problems = new ArrayList<Matter>();
        for (Finding each : matters) {
            Matter.Level severity = constant(Matter.Level.class, each.level());
            problems.add(
                    new Matter(
                            severity,
                            each.module(),
                            each.what(),
                            each.cause(),
                            each.steps().stream().map(Remedy::step).toList()));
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
