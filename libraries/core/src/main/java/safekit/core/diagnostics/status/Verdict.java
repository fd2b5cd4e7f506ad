package safekit.core.diagnostics.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.ProblemCode.Trait;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.problem.Text;

/**
 * Whether everything is all right, and if not, why. {@link StatusEvaluator} derives it from the
 * nodes' reports. Status, the console, metrics and notifications only present it.
 *
 * @param self the node that was asked; empty without a cluster
 * @param members all nodes of the cluster
 * @param problems the most serious first
 */
public record Verdict(
        String self, List<Member> members, List<Line> modules, List<Problem> problems) {
    /** For how long a start or a switchover may leave the application down. */
    public static final Duration TRANSITION_GRACE = Duration.ofMinutes(2);

    public Verdict {
        members = List.copyOf(members);
        modules = List.copyOf(modules);
        problems = List.copyOf(problems);
    }

    /**
     * The nodes that have the primary role of a module, even if its application does not answer.
     */
    public List<String> primariesOf(String module) {
        return members.stream()
                .filter(member ->
                        !member.isSilent()
                                && member.modules().stream()
                                        .anyMatch(each ->
                                                each.module().equals(module)
                                                        && each.condition() != null
                                                        && each.condition()
                                                                .state()
                                                                .state()
                                                                .serves()))
                .map(Member::node)
                .toList();
    }

    /**
     * The line of one module.
     *
     * @param serving the nodes on which the application runs
     * @param known whether all nodes that may serve are heard
     * @param data whether both nodes have the data, in a few words
     * @param safe whether all nodes have the same data now, apart from what is in flight; true when
     *     nothing is replicated
     * @param commit as the primary reports it; null unless there is exactly one primary
     * @param protection null unless the module is a mirror that is started on a reachable node
     */
    public record Line(
            String module,
            Mode mode,
            List<String> serving,
            boolean known,
            String data,
            boolean safe,
            @Nullable CommitState commit,
            @Nullable ProtectionSummary protection) {
        public Line {
            serving = List.copyOf(serving);
        }

        Line withServing(List<String> nodes) {
            return new Line(module, mode, nodes, known, data, safe, commit, protection);
        }

        /** Names what a failover would leave behind, although the replicated data is safe. */
        Line except(List<String> paths) {
            return paths.isEmpty() || !safe
                    ? this
                    : new Line(
                            module,
                            mode,
                            serving,
                            known,
                            data + ", except " + String.join(", ", paths),
                            safe,
                            commit,
                            protection);
        }

        /** This line with data that is not safe, described by these words. */
        Line unsafe(String words) {
            return new Line(module, mode, serving, known, words, false, commit, protection);
        }
    }

    /** Whether both nodes have the module's data, and the secondary has not suspended failover. */
    public boolean canFailOver(Line line) {
        return line.safe()
                && members.stream()
                        .filter(member -> !line.serving().contains(member.node()))
                        .allMatch(member -> member.whyFailoverIsOff(line.module()).isEmpty());
    }

    static Verdict of(String self, List<Member> members, List<Line> modules, List<Problem> found) {
        var unacknowledged = new Verdict(self, members, modules, found);
        List<Problem> problems =
                found.stream()
                        .map(each -> Acknowledgement.apply(each, unacknowledged))
                        .sorted(Comparator.comparing(Problem::severity).reversed())
                        .toList();
        return new Verdict(self, members, modules, problems);
    }

    static Verdict withoutCluster(Problem problem) {
        return new Verdict("", List.of(), List.of(), List.of(problem));
    }

    /** The severity of the worst problem. */
    public Severity severity() {
        return problems.stream()
                .map(Problem::severity)
                .max(Enum::compareTo)
                .orElse(Severity.NOTICE);
    }

    public int exitCode() {
        return severity().exitCode();
    }

    /**
     * Dates the problems: those that were already open keep their time, and the others begin now.
     */
    public Verdict after(List<Problem> earlier, long nowSeconds) {
        var since = new HashMap<String, Long>();
        earlier.forEach(each -> since.put(each.id(), each.since()));
        List<Problem> dated =
                problems.stream()
                        .map(each -> each.seenSince(since.getOrDefault(each.id(), nowSeconds)))
                        .toList();
        return new Verdict(self, members, modules, dated);
    }

    /**
     * Adds a warning if all seems well only by the last reports of these nodes, which do not answer
     * now. A node that has just lost its power is missed only seconds later.
     */
    public Verdict unconfirmedBy(List<String> lost, long nowSeconds) {
        if (severity() != Severity.NOTICE) {
            return this;
        }
        var all = new ArrayList<>(problems);
        for (Member member : members) {
            if (lost.contains(member.node())
                    && modules.stream().anyMatch(line -> member.has(line.module()))) {
                all.addFirst(
                        ProblemCode.NODE_UNREACHABLE
                                .on(member.node())
                                .with(
                                        "detail",
                                        Text.phrase("detail", Text.phrase("node.unconfirmed")))
                                .fixedOnNodeBy("safekit status")
                                .seenSince(nowSeconds));
            }
        }
        return new Verdict(self, members, modules, all);
    }

    /** The root cause, if this problem is the consequence of another. */
    public Optional<Problem> causeOf(Problem effect) {
        return problems.stream()
                .filter(each -> explains(each, effect))
                .findFirst()
                .map(cause -> causeOf(cause).orElse(cause));
    }

    /** The root cause of this problem and all its consequences, the most serious first. */
    public List<Problem> groupOf(Problem problem) {
        Problem root = causeOf(problem).orElse(problem);
        return problems.stream()
                .filter(each -> each.equals(root) || causeOf(each).filter(root::equals).isPresent())
                .toList();
    }

    /**
     * Whether it is what an administrator has asked for, or a transition that no failure explains.
     */
    public boolean isExpected(Problem problem, long nowSeconds) {
        ProblemCode code = problem.code();
        boolean mayLast =
                problem.severity() != Severity.CRITICAL
                        && (code.is(Trait.REQUESTED) || code == ProblemCode.RESYNCING);
        boolean overdue = !mayLast && nowSeconds - problem.since() > TRANSITION_GRACE.toSeconds();
        boolean routine =
                code.is(Trait.TRANSIENT) && !code.is(Trait.PEER) && causeOf(problem).isEmpty();
        return !overdue && (code.is(Trait.REQUESTED) || routine);
    }

    private static boolean explains(Problem cause, Problem effect) {
        if (FullVolumes.explains(cause, effect)) {
            return true;
        }
        if (effect.code().is(Trait.PEER)) {
            return cause.code() == ProblemCode.NODE_UNREACHABLE
                    && cause.node().equals(effect.subject().item());
        }
        return effect.code().is(Trait.EFFECT)
                && cause.code().is(Trait.CAUSE)
                && cause.module().equals(effect.module())
                && (effect.node().isEmpty()
                        || effect.code() == ProblemCode.TAKING_OVER
                        || effect.node().equals(cause.node()));
    }

    /** The output of {@code safekit status}, without colors. */
    public List<String> text() {
        List<ProblemPayload> payloads =
                problems.stream().map(each -> ProblemPayload.of(each, this)).toList();
        return new StatusText(self, modules, payloads, true).lines((_, words) -> words);
    }
}
