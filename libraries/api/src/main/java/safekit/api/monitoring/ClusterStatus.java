package safekit.api.monitoring;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Printer.Highlight;
import safekit.api.Result;
import safekit.api.history.HistoryState;
import safekit.api.replica.ReplicaState;
import safekit.core.base.DisplayState;
import safekit.core.config.module.replication.Rfs;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.problem.Suspension;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.CommitState;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.Member;
import safekit.core.diagnostics.status.ProblemPayload;
import safekit.core.diagnostics.status.ProtectionState;
import safekit.core.diagnostics.status.ProtectionSummary;
import safekit.core.diagnostics.status.StatusText;
import safekit.core.diagnostics.status.Verdict;
import safekit.core.protocol.bytes.Mismatch;

/**
 * The result of {@code status}. docs/protocol/formats.md describes its members.
 *
 * @param level {@code well}, {@code attention} or {@code down}
 * @param node the node that produced the report; empty without a cluster
 * @param matters problems and notices, the most serious first
 * @param drills of this node's modules; null if none has passed one
 * @param standbyStarts the same for isolated drills
 * @param virtualIps of this node's modules; null if none has any
 * @param services of the module that was asked for, on a node that runs it; null if unknown
 * @param failover of that module; null if it cannot fail over or has no estimate
 * @param replicas null if no module has one
 * @param histories the same for the histories that the pairs keep themselves
 */
public record ClusterStatus(
        String level,
        int exit,
        String node,
        List<Node> nodes,
        List<Module> modules,
        List<Finding> matters,
        @Nullable List<PassedDrill> drills,
        @Nullable List<StandbyStart> standbyStarts,
        @Nullable Map<String, List<String>> virtualIps,
        @Nullable ServiceList services,
        @Nullable FailoverEstimate failover,
        @Nullable List<ReplicaState> replicas,
        @Nullable List<HistoryState> histories)
        implements Result {

    /**
     * A node of the cluster.
     *
     * @param silence why there is no information about it; empty if it is reachable
     * @param silenceCode the same for programs; absent if the reason has no code
     */
    public record Node(String node, boolean heard, String silence, @Nullable Silence silenceCode) {
        static Node of(Member member) {
            Silence code =
                    switch (member.silence()) {
                        case Member.NO_HEARTBEAT -> Silence.NO_HEARTBEAT;
                        case Mismatch.OTHER_CLUSTER -> Silence.OTHER_CLUSTER;
                        default -> null;
                    };
            return new Node(member.node(), !member.isSilent(), member.silence(), code);
        }
    }

    /** The common reasons why a node is unreachable. */
    public enum Silence {
        NO_HEARTBEAT,
        OTHER_CLUSTER
    }

    /** A module, as in {@link Verdict.Line}, with its state on each node. */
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
     * @param witnesses the addresses that the witness uses at present; absent if there are none
     */
    public record Protection(
            String kind,
            String arbiter,
            String health,
            String text,
            @Nullable List<String> witnesses) {
        static @Nullable Protection of(@Nullable ProtectionSummary summary) {
            return summary == null
                    ? null
                    : new Protection(
                            word(summary.kind()),
                            summary.arbiter(),
                            word(summary.health()),
                            summary.text(),
                            summary.witnesses().isEmpty() ? null : summary.witnesses());
        }

        ProtectionSummary toSummary() {
            return new ProtectionSummary(
                    constant(ProtectionState.Kind.class, kind),
                    arbiter,
                    witnesses == null ? List.of() : witnesses,
                    constant(ProtectionSummary.Health.class, health),
                    text);
        }
    }

    /**
     * The commit mode of a mirror's primary and what is in flight, as in {@link CommitState}.
     *
     * @param mode "write" or "sync"
     * @param async {@code second} if a sync does not wait for the secondary's disk; otherwise
     *     absent
     */
    public record Commit(
            String mode, long unconfirmedBytes, long unconfirmedMillis, @Nullable String async) {
        static @Nullable Commit of(@Nullable CommitState state) {
            return state == null
                    ? null
                    : new Commit(
                            word(state.mode()),
                            state.unconfirmedBytes(),
                            state.unconfirmedMillis(),
                            state.memoryOnly() ? Rfs.Acknowledgement.SECOND.word() : null);
        }

        CommitState toState() {
            return new CommitState(
                    constant(Rfs.Commit.class, mode),
                    unconfirmedBytes,
                    unconfirmedMillis,
                    async != null);
        }
    }

    /**
     * A module on one node. The strings are empty until the node has published its state.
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

    /**
     * A problem or a notice, as in {@link Problem}.
     *
     * @param since in ISO 8601
     * @param causedBy the id of its root cause, if it is a consequence
     * @param expected whether an administrator has asked for it, or it is a routine transition
     */
    public record Finding(
            String level,
            String module,
            String what,
            String cause,
            List<Remedy> steps,
            @Nullable Suspended suspension,
            String id,
            String code,
            String severity,
            String node,
            String item,
            String title,
            Map<String, String> parameters,
            String since,
            String manual,
            @Nullable String causedBy,
            boolean expected,
            @Nullable String diagnostics) {
        ProblemPayload toPayload() {
            return new ProblemPayload(
                    severity,
                    module,
                    what,
                    diagnostics == null
                            ? cause
                            : cause + " [" + diagnostics.replace('\n', ' ') + "]",
                    steps.stream().map(Remedy::step).toList(),
                    id,
                    code,
                    node,
                    item,
                    manual,
                    causedBy);
        }
    }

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

    public static ClusterStatus of(
            Verdict report, Remedy.Parser commands, Language language, long nowSeconds) {
        return new ClusterStatus(
                report.severity().level(),
                report.exitCode(),
                report.self(),
                report.members().stream().map(Node::of).toList(),
                report.modules().stream().map(line -> module(line, report.members())).toList(),
                report.problems().stream()
                        .map(each -> finding(each, report, commands, language, nowSeconds))
                        .toList(),
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    public ClusterStatus withDrills(List<PassedDrill> passed, List<StandbyStart> starts) {
        return new ClusterStatus(
                level,
                exit,
                node,
                nodes,
                modules,
                matters,
                passed.isEmpty() ? null : passed,
                starts.isEmpty() ? null : starts,
                virtualIps,
                services,
                failover,
                replicas,
                histories);
    }

    public ClusterStatus withApplications(
            Map<String, List<String>> addresses,
            @Nullable ServiceList list,
            @Nullable FailoverEstimate estimate) {
        return new ClusterStatus(
                level,
                exit,
                node,
                nodes,
                modules,
                matters,
                drills,
                standbyStarts,
                addresses.isEmpty() ? null : addresses,
                list,
                estimate,
                replicas,
                histories);
    }

    public ClusterStatus withReplicas(List<ReplicaState> states) {
        return new ClusterStatus(
                level,
                exit,
                node,
                nodes,
                modules,
                matters,
                drills,
                standbyStarts,
                virtualIps,
                services,
                failover,
                states.isEmpty() ? null : states,
                histories);
    }

    public ClusterStatus withHistories(List<HistoryState> states) {
        return new ClusterStatus(
                level,
                exit,
                node,
                nodes,
                modules,
                matters,
                drills,
                standbyStarts,
                virtualIps,
                services,
                failover,
                replicas,
                states.isEmpty() ? null : states);
    }

    private static Module module(Verdict.Line line, List<Member> members) {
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

    private static Finding finding(
            Problem problem,
            Verdict verdict,
            Remedy.Parser commands,
            Language language,
            long nowSeconds) {
        var parameters = new TreeMap<String, String>();
        problem.parameters()
                .forEach((name, value) -> {
                    if (value instanceof Text.Literal || value instanceof Text.Amount) {
                        parameters.put(name, language.render(value));
                    }
                });
        return new Finding(
                problem.severity().level(),
                problem.module(),
                problem.what(language),
                problem.cause(language),
                Remedy.of(problem.remedies(), commands, language),
                suspension(problem),
                problem.id(),
                problem.code().name(),
                problem.severity().word(),
                problem.node(),
                problem.subject().item(),
                problem.title(language),
                parameters,
                Instant.ofEpochSecond(problem.since()).toString(),
                problem.code().manual(),
                verdict.causeOf(problem).map(Problem::id).orElse(null),
                verdict.isExpected(problem, nowSeconds),
                problem.diagnostics(language));
    }

    private static @Nullable Suspended suspension(Problem problem) {
        Suspension off = problem.suspension();
        if (off == null) {
            return null;
        }
        return new Suspended(
                off.kind(),
                off.kind().equals(Suspension.MAINTENANCE) ? "" : problem.node(),
                off.author(),
                Instant.ofEpochSecond(off.since()).toString(),
                off.until() == 0 ? null : Instant.ofEpochSecond(off.until()).toString(),
                off.reason());
    }

    @Override
    public void print(Printer out) {
        var lines = new ArrayList<Verdict.Line>();
        for (Module each : modules) {
            Mode mode = constant(Mode.class, each.mode());
            Commit commit = each.commit();
            Protection protection = each.protection();
            lines.add(
                    new Verdict.Line(
                            each.module(),
                            mode,
                            each.serving(),
                            each.known(),
                            each.data(),
                            each.safe(),
                            commit == null ? null : commit.toState(),
                            protection == null ? null : protection.toSummary()));
        }
        var remarks = new ArrayList<String>();
        if (virtualIps != null) {
            virtualIps.forEach((module, addresses) ->
                    remarks.add(
                            "%s: virtual IP address %s."
                                    .formatted(module, String.join(", ", addresses))));
        }
        if (failover != null) {
            remarks.add(failover.sentence());
        }
        if (histories != null) {
            histories.forEach(each -> remarks.add(each.sentence()));
        }
        if (replicas != null) {
            replicas.forEach(each -> remarks.add(each.sentence()));
        }
        if (drills != null) {
            drills.forEach(each -> remarks.add(each.sentence()));
        }
        if (standbyStarts != null) {
            standbyStarts.forEach(
                    each -> remarks.add(each.sentence(isPrimary(each.module(), each.node()))));
        }
        new StatusText(
                        node,
                        lines,
                        matters.stream().map(Finding::toPayload).toList(),
                        out.isVerbose())
                .lines(
                        (severity, text) -> out.paint(highlight(severity), text),
                        remarks,
                        services == null ? List.of() : services.table())
                .forEach(out::line);
    }

    @Override
    public int exitCode() {
        return exit;
    }

    private static Highlight highlight(Severity level) {
        return switch (level) {
            case NOTICE -> Highlight.GOOD;
            case WARNING -> Highlight.WARNING;
            case CRITICAL -> Highlight.BAD;
        };
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static <E extends Enum<E>> E constant(Class<E> type, String word) {
        return Enum.valueOf(type, word.toUpperCase(Locale.ROOT));
    }

    private boolean isPrimary(String module, String name) {
        return modules.stream()
                .filter(each -> each.module().equals(module))
                .flatMap(each -> each.nodes().stream())
                .anyMatch(each -> each.node().equals(name) && each.state().matches("PRIM|ALONE"));
    }
}
