package safekit.core.diagnostics.status;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Impact;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.problem.Suspension;
import safekit.core.diagnostics.problem.Text;

/**
 * Derives from the nodes' reports where each module is active, whether the data is safe, and what
 * is wrong.
 */
public final class StatusEvaluator {
    private final String self;
    private final List<Member> members;
    private final List<Verdict.Line> lines = new ArrayList<>();
    private List<Problem> problems = new ArrayList<>();
    private List<ReplicaVerdict> replicas = List.of();

    private StatusEvaluator(String self, List<Member> members) {
        this.self = self;
        this.members = members;
    }

    /**
     * What the nodes report about one module, in the order of the cluster.
     *
     * @param conditions the module's condition on each node
     * @param unreachable the nodes of which nothing is known
     * @param unreported the nodes that have the module, but have not published its condition yet
     * @param lacking the nodes that are reachable and do not have the module
     * @param failoverOff for each node that does not take over at present, the reason
     * @param failed the nodes that report a failure of the application
     */
    record ModuleView(
            String module,
            Mode mode,
            Map<String, Condition> conditions,
            List<String> unreachable,
            List<String> unreported,
            List<String> lacking,
            Map<String, Text> failoverOff,
            List<String> failed) {

        boolean isComplete() {
            return unreachable.isEmpty() && unreported.isEmpty();
        }

        Condition condition(String node) {
            return Objects.requireNonNull(conditions.get(node), node);
        }

        /** The nodes whose condition passes the test. */
        List<String> nodes(Predicate<Condition> test) {
            return conditions.keySet().stream().filter(node -> test.test(condition(node))).toList();
        }

        /** A command for this module. */
        Fix fix(String node, String verb) {
            return Fix.on(node, "safekit " + verb + " -m " + module);
        }

        /** The command that makes this node the primary, with its data. It runs on either node. */
        Fix keep(String node) {
            return fix("", "keep " + node);
        }

        /** The unreachable node that is the mirror's other node; empty if that is not clear. */
        String lostPeer() {
            return unreachable.size() == 1 && conditions.size() == 1 ? unreachable.getFirst() : "";
        }
    }

    /** The verdict on one module. */
    record ModuleVerdict(Verdict.Line line, List<Problem> problems) {}

    /**
     * The verdict on the whole cluster. Every presentation of its state derives from this.
     *
     * @param self this node
     * @param members all nodes in the order of the cluster
     * @param others what else is known to be wrong, such as configurations that differ
     */
    public static Verdict of(String self, List<Member> members, Collection<Problem> others) {
        return of(self, members, others, List.of());
    }

    /** The same for a cluster with replicas. */
    public static Verdict of(
            String self,
            List<Member> members,
            Collection<Problem> others,
            List<ReplicaVerdict> replicas) {
        var evaluator = new StatusEvaluator(self, ResyncPercent.atSecondaries(members));
        evaluator.replicas = replicas;
        evaluator.nodes();
        evaluator.reportedProblems();
        evaluator.modules();
        evaluator.problems.addAll(others);
        evaluator.problems = new ArrayList<>(FullVolumes.annotate(evaluator.problems));
        replicas.forEach(
                each -> each.correct(self, members, replicas, evaluator.lines, evaluator.problems));
        return Verdict.of(self, evaluator.members, evaluator.lines, evaluator.problems);
    }

    /**
     * The part of a report that concerns one module: its own line and problems, and the general
     * problems of the nodes that have the module or, being unreachable, might run it.
     */
    public static Verdict limitedTo(String module, Verdict all) {
        List<Verdict.Line> lines =
                all.modules().stream().filter(line -> line.module().equals(module)).toList();
        // A mirror has two nodes, so no other node matters when both are reachable.
        boolean wholePair =
                lines.stream().anyMatch(line -> line.mode() == Mode.MIRROR)
                        && all.members().stream().filter(each -> each.has(module)).count() >= 2;
        List<Member> involved =
                all.members().stream()
                        .filter(each -> each.has(module) || (each.isSilent() && !wholePair))
                        .toList();
        var evaluator = new StatusEvaluator(all.self(), involved);
        evaluator.nodes();
        evaluator.reportedProblems();
        List<String> general =
                evaluator.problems.stream()
                        .filter(each -> each.module().isEmpty())
                        .map(Problem::id)
                        .toList();
        List<Problem> relevant =
                all.problems().stream()
                        .filter(each -> each.module().equals(module) || general.contains(each.id()))
                        .toList();
        return new Verdict(all.self(), all.members(), lines, relevant);
    }

    /**
     * The report of a node that has no cluster yet.
     *
     * @param edited whether somebody has written a cluster.xml that is not applied
     */
    public static Verdict withoutCluster(boolean edited) {
        Fix invite = Fix.run("safekit cluster invite");
        return Verdict.withoutCluster(
                edited
                        ? ProblemCode.CLUSTER_NOT_APPLIED
                                .problem()
                                .fixedBy("safekit cluster config")
                        : ProblemCode.NO_CLUSTER
                                .problem()
                                .fixedBy(
                                        invite.when("when.newCluster"),
                                        Fix.run("safekit init").when("when.thenHere"),
                                        invite.when("when.join")));
    }

    private void nodes() {
        for (Member member : members) {
            if (member.isSilent()) {
                String reason = member.silence();
                Text detail =
                        reason.equals(Member.NO_HEARTBEAT)
                                ? Text.empty()
                                : phrase("detail", reason);
                problems.add(
                        ProblemCode.NODE_UNREACHABLE
                                .on(member.node())
                                .with("detail", detail)
                                .fixedOnNodeBy("safekit status"));
            }
        }
    }

    private void modules() {
        var all = new TreeMap<String, Mode>();
        for (Member member : members) {
            member.modules().forEach(each -> all.putIfAbsent(each.module(), each.mode()));
        }
        boolean heard = members.stream().anyMatch(each -> each.node().equals(self));
        if (all.isEmpty() && heard) {
            problems.add(ProblemCode.NO_MODULE.problem().fixedBy("safekit init"));
        }
        all.forEach((module, mode) -> {
            ModuleView view = view(module, mode);
            ModuleVerdict verdict =
                    mode == Mode.MIRROR ? new MirrorEvaluator(view).evaluate() : farm(view);
            verdict = withMissingVolumes(verdict);
            verdict = InterruptedRestore.correct(verdict, members);
            verdict = PendingImport.correct(verdict, members);
            lines.add(corrected(verdict.line()));
            verdict.problems().forEach(each -> problems.add(each.in(module)));
            problems = RepairAdvice.adjust(view, problems);
        });
    }

    /**
     * Adds what the nodes report themselves; of identical reports, this node's own is kept. They
     * are compared by their wording, because a problem may arrive without its code.
     */
    private void reportedProblems() {
        var distinct = new LinkedHashMap<List<String>, Problem>();
        for (Member member : members) {
            for (Problem each : member.problems()) {
                Problem problem = each.reportedBy(member.node());
                // Acknowledgements of several warnings with one code differ only in their subject.
                String covered =
                        problem.code() == ProblemCode.ACKNOWLEDGED ? problem.subject().item() : "";
                distinct.merge(
                        List.of(problem.module(), problem.what(), problem.cause(), covered),
                        problem,
                        (first, next) -> member.node().equals(self) ? next : first);
            }
        }
        distinct.values().removeIf(each -> InterruptedRestore.isCorrected(each, members));
        problems.addAll(distinct.values());
    }

    /** Corrects what the states of a module suggest by the problems that its nodes report. */
    private Verdict.Line corrected(Verdict.Line line) {
        var serving = new ArrayList<>(line.serving());
        boolean interrupted = false;
        for (Member member : members) {
            if (member.reports(line.module(), Impact.NOT_SERVING)) {
                serving.remove(member.node());
            }
            interrupted |= member.reports(line.module(), Impact.NOT_REPLICATED);
        }
        if (line.mode() != Mode.MIRROR
                && serving.isEmpty()
                && !line.serving().isEmpty()
                && line.known()) {
            problems.add(ProblemCode.APPLICATION_DOWN.problem().in(line.module()));
        }
        return (interrupted && line.safe()
                        ? line.unsafe("not safe")
                        : line.except(unreplicated(line.module())))
                .withServing(serving);
    }

    private List<String> unreplicated(String module) {
        return problems.stream()
                .filter(each ->
                        each.code().is(ProblemCode.Trait.STAYS_BEHIND)
                                && each.module().equals(module))
                .map(each -> each.subject().item())
                .distinct()
                .toList();
    }

    /**
     * Corrects the verdict on a mirror whose data volume is missing on some nodes. The verdict
     * rests on what those nodes have stored about their data, so its advice would start, promote or
     * give up a node that only needs its volume mounted.
     */
    private ModuleVerdict withMissingVolumes(ModuleVerdict verdict) {
        Verdict.Line line = verdict.line();
        List<String> affected =
                members.stream()
                        .filter(it -> it.reports(line.module(), Impact.DATA_MISSING))
                        .map(Member::node)
                        .toList();
        if (affected.isEmpty()) {
            return verdict;
        }
        String nodes = String.join(" and ", affected);
        var corrected = new ArrayList<Problem>();
        for (Problem problem : verdict.problems()) {
            if (problem.remedies().stream().noneMatch(step -> concerns(step, affected))) {
                corrected.add(problem);
            } else if (line.serving().isEmpty()) {
                corrected.add(
                        ProblemCode.WAITING_FOR_VOLUME
                                .problem()
                                .with(problem.severity())
                                .with("nodes", Text.and(affected)));
            }
        }
        String data = line.serving().isEmpty() ? "volume missing on " + nodes : line.data();
        return new ModuleVerdict(line.unsafe(data), corrected);
    }

    /** A step without a node leaves the choice of the node to the administrator. */
    private static boolean concerns(Fix step, List<String> affected) {
        return step.node().isEmpty() || affected.contains(step.node());
    }

    private ModuleView view(String module, Mode mode) {
        var conditions = new LinkedHashMap<String, Condition>();
        var unreachable = new ArrayList<String>();
        var unreported = new ArrayList<String>();
        var lacking = new ArrayList<String>();
        var failoverOff = new TreeMap<String, Text>();
        var peers = new ArrayList<String>();
        for (Member member : members) {
            member.whyFailoverIsOff(module).ifPresent(why -> failoverOff.put(member.node(), why));
            if (member.isSilent()) {
                unreachable.add(member.node());
            } else if (!member.has(module)) {
                lacking.add(member.node());
            }
            for (Member.ConfiguredModule known : member.modules()) {
                @Nullable Condition condition = known.condition();
                if (known.module().equals(module) && !known.peer().isEmpty()) {
                    peers.add(known.peer());
                }
                if (known.module().equals(module) && condition != null) {
                    conditions.put(member.node(), condition);
                } else if (known.module().equals(module)) {
                    unreported.add(member.node());
                }
            }
        }

        if (!peers.isEmpty()) {
            unreachable.retainAll(peers); // No third node has a mirror's data.
        }
        // An arbiter or a replica never runs the module, whether it is reachable or not.
        for (Condition condition : conditions.values()) {
            ProtectionState protection = condition.protection();
            if (protection != null) {
                unreachable.remove(protection.arbiter());
                lacking.remove(protection.arbiter());
            }
        }
        for (ReplicaVerdict replica : replicas) {
            if (replica.plan().module().equals(module)) {
                unreachable.remove(replica.plan().node());
                lacking.remove(replica.plan().node());
            }
        }
        List<String> failed =
                members.stream()
                        .filter(each -> each.reportsFailure(module))
                        .map(Member::node)
                        .toList();
        return new ModuleView(
                module, mode, conditions, unreachable, unreported, lacking, failoverOff, failed);
    }

    /** A drained node reports that itself, with the command that starts its modules again. */
    private boolean isDrained(String node) {
        return members.stream()
                .filter(member -> member.node().equals(node))
                .flatMap(member -> member.problems().stream())
                .map(Problem::suspension)
                .anyMatch(off -> off != null && off.kind().equals(Suspension.DRAIN));
    }

    /** Evaluates a farm or a light module. It is the same on each node and has no data. */
    private ModuleVerdict farm(ModuleView view) {
        List<String> serving = view.nodes(each -> each.state().state().serves() && each.isReady());
        var found = new ArrayList<Problem>();
        boolean ordered =
                view.conditions().values().stream()
                        .allMatch(each -> Absence.isIntended(each.end()));
        boolean down = serving.isEmpty() && !ordered && view.unreported().isEmpty();
        for (String node : view.conditions().keySet()) {
            boolean stopped = view.condition(node).end() == Condition.End.ORDERED;
            boolean drained = stopped && isDrained(node) && !serving.isEmpty();
            if (!serving.contains(node) && !drained) {
                found.add(Absence.of(view, node, down ? Severity.CRITICAL : Severity.WARNING));
            }
        }
        Absence.reportUnknownStates(view, found);
        boolean known = view.isComplete();
        var line =
                new Verdict.Line(view.module(), view.mode(), serving, known, "-", true, null, null);
        return new ModuleVerdict(line, found);
    }
}
