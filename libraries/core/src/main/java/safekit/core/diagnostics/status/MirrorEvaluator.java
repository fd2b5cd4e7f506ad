package safekit.core.diagnostics.status;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.List;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.Condition.Copy;
import safekit.core.ha.protection.Protection;

/** Evaluates the status of one mirror module. */
final class MirrorEvaluator {
    private static final String OLD_DATA = "rfs_notuptodate_server";
    private static final String UNRELATED = Message.SYNCHRONIZATION_IMPOSSIBLE.line().text();
    private static final String SAFE = "safe on both nodes";

    private final StatusEvaluator.ModuleView view;
    private final List<String> serving;
    private final boolean replicated;
    private final List<Problem> problems = new ArrayList<>();

    MirrorEvaluator(StatusEvaluator.ModuleView view) {
        this.view = view;
        // PRIM needs a secondary. Beside ALONE, it is the last report of a node that was just lost.
        boolean alone = !view.nodes(each -> each.is(ModuleState.ALONE)).isEmpty();
        this.serving =
                view.nodes(
                        each -> alone ? each.is(ModuleState.ALONE) : each.state().state().serves());
        this.replicated = !view.nodes(each -> each.copy() != Copy.NONE).isEmpty();
    }

    StatusEvaluator.ModuleVerdict evaluate() {
        boolean safe = false;
        String data;
        List<String> blocked = view.nodes(each -> each.isBlocked() && ProtectionWait.applies(each));
        if (!blocked.isEmpty() && blocked.containsAll(serving)) {
            data = "writes blocked";
            String node = serving.isEmpty() ? blocked.getFirst() : serving.getFirst();
            problems.add(Absence.of(view, node, Severity.CRITICAL));
        } else if (serving.size() > 1) {
            data = "two versions";
            problems.add(splitBrain());
        } else if (serving.size() == 1) {
            safe = withPrimary(serving.getFirst());
            data = safe ? safeData(serving.getFirst()) : copying(serving.getFirst());
        } else {
            data = withoutPrimary();
            safe = data.endsWith(SAFE);
        }
        Absence.reportUnknownStates(view, problems);
        var protection = new ProtectionEvaluator(view.module(), view.conditions());
        if (view.nodes(ProtectionWait::applies).isEmpty()) {
            problems.addAll(protection.problems());
            // Otherwise a node that lacks the module may be the mirror's other node.
            List<String> spare = view.conditions().size() == 2 ? view.lacking() : List.of();
            protection.exposure(spare).ifPresent(problems::add);
        }
        var line =
                new Verdict.Line(
                        view.module(),
                        view.mode(),
                        serving,
                        view.isComplete(),
                        replicated ? data : "not replicated",
                        safe || !replicated,
                        serving.size() == 1 ? view.condition(serving.getFirst()).commit() : null,
                        protection.summary());
        return new StatusEvaluator.ModuleVerdict(line, problems);
    }

    /** With {@code commit="sync"}, the secondary may lack changes that were not synced. */
    private String safeData(String node) {
        CommitState commit = view.condition(node).commit();
        return commit != null && commit.isSync() ? "synced data " + SAFE : SAFE;
    }

    private Problem splitBrain() {
        return ProblemCode.SPLIT_BRAIN
                .problem()
                .with("nodes", Text.and(serving))
                .fixedBy(choices(serving));
    }

    private List<Fix> choices(List<String> nodes) {
        return nodes.stream().map(node -> view.keep(node).when("when.keep", node)).toList();
    }

    /** A node keeps the data that clients have written to it until an administrator chooses. */
    private Problem choiceNeeded(String waiting, String primary) {
        List<String> nodes = List.of(primary, waiting);
        return ProblemCode.SPLIT_BRAIN_CHOICE
                .on(waiting)
                .about(primary)
                .with("use", use(nodes))
                .fixedBy(choices(nodes));
    }

    private Text use(List<String> nodes) {
        return Text.join(
                " ",
                nodes.stream()
                        .map(node -> UseText.describe(view.condition(node).use(), node))
                        .toList());
    }

    /** Evaluates a mirror with one primary. Returns whether the other node has the same data. */
    private boolean withPrimary(String primary) {
        Condition there = view.condition(primary);
        List<String> others = new ArrayList<>(view.conditions().keySet());
        others.remove(primary);
        boolean safe = false;
        for (String other : others) {
            Condition condition = view.condition(other);
            if (condition.rule().equals(Protection.SPLIT_BRAIN_RULE)) {
                problems.add(choiceNeeded(other, primary));
            } else if (condition.isBlocked() && there.is(ModuleState.ALONE)) {
                problems.add(Absence.of(view, other, Severity.WARNING));
            } else if (condition.is(ModuleState.SECOND) && condition.isReady()) {
                safe = there.is(ModuleState.PRIM);
                if (!safe) {
                    problems.add(unconfirmed(primary, other));
                }
            } else if (condition.is(ModuleState.PRIM)) {
                problems.add(unconfirmed(primary, other));
            } else if (condition.is(ModuleState.SECOND)) {
                problems.add(resyncing(other, condition));
            } else if (condition.rule().equals("degraded_server")) {
                problems.add(degraded(primary));
            } else if (condition.is(ModuleState.STOP) && condition.why().startsWith(UNRELATED)) {
                // Another start would be refused again.
                problems.add(
                        Absence.of(view, other, Severity.WARNING)
                                .fixedBy(choices(List.of(primary, other))));
            } else if (!Absence.explainsItself(condition)) {
                problems.add(Absence.of(view, other, Severity.WARNING));
            }
        }
        if (!there.isReady()) {
            problems.add(Absence.of(view, primary, Severity.WARNING));
        }
        if (others.isEmpty() && view.unreported().isEmpty()) {
            safe = there.is(ModuleState.PRIM) && there.isReady();
            if (!safe) {
                problems.add(alone(primary));
            }
        }
        return safe;
    }

    /** The two nodes report states that do not fit together, so one report is out of date. */
    private Problem unconfirmed(String primary, String peer) {
        return ProblemCode.PAIR_UNCONFIRMED
                .on(primary)
                .about(peer)
                .fixedBy(view.fix(primary, "waitstate PRIM"));
    }

    private Problem resyncing(String node, Condition condition) {
        int percent = condition.percent();
        return ProblemCode.RESYNCING
                .on(node)
                .with("progress", percent < 0 ? Text.empty() : phrase("percent", percent))
                .fixedBy(view.fix(node, "waitstate SECOND"));
    }

    private Problem degraded(String primary) {
        return ProblemCode.DEGRADED
                .on(primary)
                .fixedBy(
                        view.fix(primary, "log"),
                        view.fix(primary, "stop").when("when.interruption"),
                        view.fix(primary, "start"));
    }

    private Problem alone(String primary) {
        if (!view.unreachable().isEmpty()) {
            return ProblemCode.SINGLE_COPY
                    .on(primary)
                    .about(view.lostPeer())
                    .with("peer", Text.join(", ", view.unreachable()))
                    .fixedBy(view.fix(primary, "state -v"));
        }
        var steps = new ArrayList<Fix>();
        for (String other : view.lacking()) {
            String command = "safekit -H %s,%s -E %s".formatted(primary, other, view.module());
            Fix export = Fix.on(primary, command);
            steps.add(view.lacking().size() > 1 ? export.when("when.peerIs", other) : export);
            steps.add(view.fix(other, "second"));
        }
        return ProblemCode.SECOND_NODE_MISSING.on(primary).fixedBy(steps);
    }

    private String copying(String primary) {
        for (String node : view.nodes(each -> each.is(ModuleState.SECOND))) {
            int percent = view.condition(node).percent();
            return "being copied to " + node + (percent < 0 ? "" : ", " + percent + " %");
        }
        return "on " + primary + " only";
    }

    // ---- no node is primary

    private String withoutPrimary() {
        List<String> blocked = view.nodes(Condition::hasObstacle);
        if (!blocked.isEmpty()) {
            // That node keeps its role, so a secondary is not about to take over.
            blocked.forEach(node -> problems.add(Absence.of(view, node, Severity.CRITICAL)));
            return "on " + blocked.getFirst();
        }
        List<String> seconds = view.nodes(each -> each.is(ModuleState.SECOND));
        if (!seconds.isEmpty() && !(view.unreachable().isEmpty() && view.unreported().isEmpty())) {
            problems.add(
                    ProblemCode.PRIMARY_UNKNOWN
                            .on(seconds.getFirst())
                            .about(view.lostPeer())
                            .fixedBy(view.fix(seconds.getFirst(), "state -v")));
            return view.condition(seconds.getFirst()).isReady()
                    ? safeData(seconds.getFirst())
                    : "being copied";
        }
        if (!seconds.isEmpty()) {
            problems.add(
                    ProblemCode.TAKING_OVER
                            .on(seconds.getFirst())
                            .fixedBy(view.fix(seconds.getFirst(), "waitstate ALONE")));
            return "on " + seconds.getFirst();
        }
        List<String> stopped = view.nodes(each -> each.is(ModuleState.STOP));
        boolean all = stopped.size() == view.conditions().size();
        boolean meant = all && !view.nodes(each -> Absence.isIntended(each.end())).isEmpty();
        List<String> newest = view.nodes(each -> each.copy() == Copy.GOOD);
        if (!view.conditions().isEmpty()) {
            Problem advice = noPrimary(meant ? Severity.WARNING : Severity.CRITICAL, newest, all);
            problems.add(advice);
            refusedStarts(advice);
        }
        boolean same =
                view.conditions().size() > 1
                        && view.nodes(each -> each.copy() != Copy.SAME).isEmpty();
        return same
                ? SAFE
                : newest.size() == 1
                        ? "newest on " + newest.getFirst()
                        : isNew() ? "none yet" : "not known";
    }

    /** Reports each refused start whose reason the advice does not give already. */
    private void refusedStarts(Problem advice) {
        for (String node : view.nodes(each -> each.rule().equals(Condition.START_REFUSED))) {
            Problem refusal = Absence.of(view, node, Severity.WARNING);
            if (!advice.parameters().values().containsAll(refusal.parameters().values())) {
                problems.add(refusal);
            }
        }
    }

    /** Claims no more than is known: an unreachable node may be primary. */
    private Text outage() {
        return view.unreachable().isEmpty() ? phrase("outage.all") : phrase("outage.reachable");
    }

    private boolean isNew() {
        return view.nodes(each -> each.copy() != Copy.NEW).isEmpty();
    }

    private Problem noPrimary(Severity severity, List<String> newest, boolean allStopped) {
        List<String> moving = view.nodes(each -> each.state().substate() == Substate.Transient);
        if (!moving.isEmpty()) {
            String node = moving.getFirst();
            return Absence.of(view, node, severity);
        }
        return whyNoPrimary(newest, allStopped).with(severity).with("outage", outage());
    }

    private Problem whyNoPrimary(List<String> newest, boolean allStopped) {
        if (replicated && isNew()) {
            return first();
        }
        List<String> old = view.nodes(each -> each.copy() == Copy.OLD);
        if (old.size() == 1 && view.nodes(each -> each.copy() == Copy.MIXED).size() == 1) {
            // As when a node has stepped down for a peer that has then given up its data.
            String node = old.getFirst();
            return ProblemCode.WAITING
                    .on(node)
                    .with("reason", phrase("wait.onlyComplete"))
                    .fixedBy(view.keep(node));
        }
        if (newest.size() == 1 && view.condition(newest.getFirst()).is(ModuleState.STOP)) {
            return stopped(newest)
                    .on(newest.getFirst())
                    .with("state", phrase("outage.newestStopped", newest.getFirst()))
                    .with("order", phrase("outage.startOrder"));
        }
        if (allStopped) {
            return stopped(view.nodes(_ -> true)).with("state", phrase("outage.stopped"));
        }
        return newest.size() > 1 && view.nodes(MirrorEvaluator::waitsForData).equals(newest)
                ? unresolvedSplitBrain(newest)
                : waiting();
    }

    private static boolean waitsForData(Condition condition) {
        return condition.rule().equals(OLD_DATA)
                || condition.rule().equals(Protection.SPLIT_BRAIN_RULE);
    }

    private Problem stopped(List<String> toStart) {
        boolean requested = view.nodes(each -> !Absence.isRequested(each)).isEmpty();
        String first = toStart.getFirst();
        return (requested ? ProblemCode.MIRROR_STOPPED_ON_REQUEST : ProblemCode.MIRROR_STOPPED)
                .problem()
                .with("reason", Absence.stopReason(view, first, view.condition(first)))
                .fixedBy(toStart.stream().map(node -> view.fix(node, "start")).toList());
    }

    /** Reports a split brain in which both nodes were stopped before they reconnected. */
    private Problem unresolvedSplitBrain(List<String> nodes) {
        return ProblemCode.SPLIT_BRAIN_UNRESOLVED
                .problem()
                .with("nodes", Text.and(nodes))
                .with("use", use(nodes))
                .fixedBy(choices(nodes));
    }

    /** Reports that no node was ever primary, so a person must say where the right data is. */
    private Problem first() {
        if (view.conditions().size() > 1) {
            String start = "safekit module start -m " + view.module() + " --source ";
            return ProblemCode.FIRST_PRIMARY_NEEDED
                    .problem()
                    .fixedBy(
                            view.nodes(_ -> true).stream()
                                    .map(node -> Fix.run(start + node).when("when.sourceIs", node))
                                    .toList());
        }
        List<Fix> steps =
                view.nodes(each -> each.is(ModuleState.STOP)).isEmpty()
                        ? List.of(view.fix("", "stop").when("when.rightData"), view.fix("", "prim"))
                        : List.of(
                                view.fix("", "prim").when("when.rightData"),
                                view.fix("", "start").when("when.thenOther"));
        return ProblemCode.FIRST_PRIMARY_NEEDED.problem().fixedBy(steps);
    }

    private Problem waiting() {
        List<String> refused = view.nodes(ProtectionWait::applies);
        if (!refused.isEmpty()) {
            String first = refused.getFirst();
            return new ProtectionWait(view, first, view.condition(first)).describe();
        }
        String node = view.nodes(each -> each.is(ModuleState.WAIT)).getFirst();
        Condition condition = view.condition(node);
        List<String> absent = new ArrayList<>(view.unreachable());
        absent.addAll(view.nodes(each -> each.is(ModuleState.STOP)));
        if (waitsForData(condition) && !absent.isEmpty()) {
            String other = String.join(", ", absent);
            Text failoverOff = view.failoverOff().get(node);
            boolean unreachable = view.unreachable().containsAll(absent);
            var steps = new ArrayList<Fix>();
            if (!unreachable) {
                steps.add(view.fix(absent.getLast(), "start"));
            }
            steps.add(view.keep(node).when("when.dataLost", other));
            Text reason =
                    failoverOff == null
                            ? phrase("peer.newer", other)
                            : phrase("peer.suspended", node, failoverOff, other);
            return ProblemCode.WAITING_FOR_PEER
                    .on(node)
                    .about(other)
                    .with("peer", other)
                    .with("reason", reason)
                    .fixedBy(steps);
        }
        return Absence.waiting(view, node, condition);
    }
}
