package safekit.core.diagnostics.status;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.List;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.Condition.Copy;

/** Judges one mirror module. */
final class MirrorJudge {
    private static final String OLD_DATA = "rfs_notuptodate_server";
    private static final String SAFE = "safe on both nodes";

    private final StatusEvaluator.Seen seen;
    private final List<String> serving;
    private final boolean replicated;
    private final List<Problem> problems = new ArrayList<>();

    MirrorJudge(StatusEvaluator.Seen seen) {
        this.seen = seen;
        // PRIM needs a secondary. Beside ALONE, it is the last report of a node that was just lost.
        boolean alone = !seen.nodes(each -> each.is(ModuleState.ALONE)).isEmpty();
        this.serving =
                seen.nodes(
                        each -> alone ? each.is(ModuleState.ALONE) : each.state().state().serves());
        this.replicated = !seen.nodes(each -> each.copy() != Copy.NONE).isEmpty();
    }

    StatusEvaluator.ModuleVerdict judge() {
        boolean safe = false;
        String data;
        if (serving.size() > 1) {
            data = "two versions";
            problems.add(bothServe());
        } else if (serving.size() == 1) {
            safe = served(serving.getFirst());
            data = safe ? safeData(serving.getFirst()) : copying(serving.getFirst());
        } else {
            data = nobodyServes();
            safe = data.endsWith(SAFE);
        }
        Absence.mute(seen, problems);
        var protection = new ProtectionJudge(seen.module(), seen.conditions());
        if (seen.nodes(ProtectionWait::applies).isEmpty()) {
            problems.addAll(protection.problems());
        }
        var line =
                new Verdict.Line(
                        seen.module(),
                        seen.mode(),
                        serving,
                        seen.isComplete(),
                        replicated ? data : "not replicated",
                        safe || !replicated,
                        serving.size() == 1 ? seen.condition(serving.getFirst()).commit() : null,
                        protection.summary());
        return new StatusEvaluator.ModuleVerdict(line, problems);
    }

    /** With {@code commit="sync"}, the secondary may lack changes that were not synced. */
    private String safeData(String node) {
        CommitState commit = seen.condition(node).commit();
        return commit != null && commit.isSync() ? "synced data " + SAFE : SAFE;
    }

    private Problem bothServe() {
        return ProblemCode.SPLIT_BRAIN
                .problem()
                .with("nodes", Text.and(serving))
                .fixedBy(
                        seen.fix(serving.getFirst(), "state -v"),
                        seen.fix("", "quarantine list").when("when.afterwards"));
    }

    /** Judges a mirror that one node serves. Returns true when the other node has the same data. */
    private boolean served(String server) {
        Condition there = seen.condition(server);
        List<String> others = new ArrayList<>(seen.conditions().keySet());
        others.remove(server);
        boolean safe = false;
        for (String other : others) {
            Condition condition = seen.condition(other);
            if (condition.is(ModuleState.SECOND) && condition.isReady()) {
                safe = there.is(ModuleState.PRIM);
                if (!safe) {
                    problems.add(unconfirmed(server, other));
                }
            } else if (condition.is(ModuleState.PRIM)) {
                problems.add(unconfirmed(server, other));
            } else if (condition.is(ModuleState.SECOND)) {
                problems.add(copied(other, condition));
            } else if (condition.rule().equals("degraded_server")) {
                problems.add(degraded(server));
            } else if (!Absence.explainsItself(condition)) {
                problems.add(Absence.of(seen, other, Severity.WARNING));
            }
        }
        if (!there.isReady()) {
            problems.add(Absence.of(seen, server, Severity.WARNING));
        }
        if (others.isEmpty() && seen.mute().isEmpty()) {
            safe = there.is(ModuleState.PRIM) && there.isReady();
            if (!safe) {
                problems.add(alone(server));
            }
        }
        return safe;
    }

    /** The two nodes report states that do not fit together, so one report is out of date. */
    private Problem unconfirmed(String server, String peer) {
        return ProblemCode.PAIR_UNCONFIRMED
                .on(server)
                .about(peer)
                .fixedBy(seen.fix(server, "waitstate PRIM"));
    }

    private Problem copied(String node, Condition condition) {
        int percent = condition.percent();
        return ProblemCode.RESYNCING
                .on(node)
                .with("progress", percent < 0 ? Text.empty() : phrase("percent", percent))
                .fixedBy(seen.fix(node, "waitstate SECOND"));
    }

    private Problem degraded(String server) {
        return ProblemCode.DEGRADED
                .on(server)
                .fixedBy(
                        seen.fix(server, "log"),
                        seen.fix(server, "stop").when("when.interruption"),
                        seen.fix(server, "start"));
    }

    private Problem alone(String server) {
        if (!seen.silent().isEmpty()) {
            return ProblemCode.SINGLE_COPY
                    .on(server)
                    .about(seen.lostPeer())
                    .with("peer", Text.join(", ", seen.silent()))
                    .fixedBy(seen.fix(server, "state -v"));
        }
        var steps = new ArrayList<Fix>();
        for (String other : seen.lacking()) {
            String command = "safekit -H %s,%s -E %s".formatted(server, other, seen.module());
            Fix export = Fix.on(server, command);
            steps.add(seen.lacking().size() > 1 ? export.when("when.peerIs", other) : export);
            steps.add(seen.fix(other, "second"));
        }
        return ProblemCode.SECOND_NODE_MISSING.on(server).fixedBy(steps);
    }

    private String copying(String server) {
        for (String node : seen.nodes(each -> each.is(ModuleState.SECOND))) {
            int percent = seen.condition(node).percent();
            return "being copied to " + node + (percent < 0 ? "" : ", " + percent + " %");
        }
        return "on " + server + " only";
    }

    // ---- no node serves

    private String nobodyServes() {
        List<String> blocked = seen.nodes(Condition::hasObstacle);
        if (!blocked.isEmpty()) {
            // That node keeps its role, so a secondary is not about to take over.
            blocked.forEach(node -> problems.add(Absence.of(seen, node, Severity.CRITICAL)));
            return "on " + blocked.getFirst();
        }
        List<String> seconds = seen.nodes(each -> each.is(ModuleState.SECOND));
        if (!seconds.isEmpty() && !(seen.silent().isEmpty() && seen.mute().isEmpty())) {
            problems.add(
                    ProblemCode.PRIMARY_UNKNOWN
                            .on(seconds.getFirst())
                            .about(seen.lostPeer())
                            .fixedBy(seen.fix(seconds.getFirst(), "state -v")));
            return seen.condition(seconds.getFirst()).isReady()
                    ? safeData(seconds.getFirst())
                    : "being copied";
        }
        if (!seconds.isEmpty()) {
            problems.add(
                    ProblemCode.TAKING_OVER
                            .on(seconds.getFirst())
                            .fixedBy(seen.fix(seconds.getFirst(), "waitstate ALONE")));
            return "on " + seconds.getFirst();
        }
        List<String> stopped = seen.nodes(each -> each.is(ModuleState.STOP));
        boolean all = stopped.size() == seen.conditions().size();
        boolean meant = all && !seen.nodes(each -> Absence.isMeant(each.end())).isEmpty();
        List<String> newest = seen.nodes(each -> each.copy() == Copy.GOOD);
        if (!seen.conditions().isEmpty()) {
            Problem advice = noPrimary(meant ? Severity.WARNING : Severity.CRITICAL, newest, all);
            problems.add(advice);
            refusedStarts(advice);
        }
        boolean same =
                seen.conditions().size() > 1
                        && seen.nodes(each -> each.copy() != Copy.SAME).isEmpty();
        return same
                ? SAFE
                : newest.size() == 1
                        ? "newest on " + newest.getFirst()
                        : isNew() ? "none yet" : "not known";
    }

    /** Reports each refused start whose reason the advice does not give already. */
    private void refusedStarts(Problem advice) {
        for (String node : seen.nodes(each -> each.rule().equals(Condition.START_REFUSED))) {
            Problem refusal = Absence.of(seen, node, Severity.WARNING);
            if (!advice.parameters().values().containsAll(refusal.parameters().values())) {
                problems.add(refusal);
            }
        }
    }

    /** Claims no more than is known: an unreachable node may be primary. */
    private Text outage() {
        return seen.silent().isEmpty() ? phrase("outage.all") : phrase("outage.reachable");
    }

    private boolean isNew() {
        return seen.nodes(each -> each.copy() != Copy.NEW).isEmpty();
    }

    private Problem noPrimary(Severity severity, List<String> newest, boolean allStopped) {
        List<String> moving = seen.nodes(each -> each.state().substate() == Substate.Transient);
        if (!moving.isEmpty()) {
            String node = moving.getFirst();
            return Absence.of(seen, node, severity);
        }
        return whyNoPrimary(newest, allStopped).with(severity).with("outage", outage());
    }

    private Problem whyNoPrimary(List<String> newest, boolean allStopped) {
        if (replicated && isNew()) {
            return first();
        }
        if (newest.size() == 1 && seen.condition(newest.getFirst()).is(ModuleState.STOP)) {
            return stopped(newest)
                    .on(newest.getFirst())
                    .with("state", phrase("outage.newestStopped", newest.getFirst()))
                    .with("order", phrase("outage.startOrder"));
        }
        if (allStopped) {
            return stopped(seen.nodes(_ -> true)).with("state", phrase("outage.stopped"));
        }
        return newest.size() > 1 && seen.nodes(each -> each.rule().equals(OLD_DATA)).equals(newest)
                ? twoVersions(newest)
                : waiting();
    }

    private Problem stopped(List<String> toStart) {
        boolean requested = seen.nodes(each -> !Absence.isRequested(each)).isEmpty();
        String first = toStart.getFirst();
        return (requested ? ProblemCode.MIRROR_STOPPED_ON_REQUEST : ProblemCode.MIRROR_STOPPED)
                .problem()
                .with("reason", Absence.stopReason(seen, first, seen.condition(first)))
                .fixedBy(toStart.stream().map(node -> seen.fix(node, "start")).toList());
    }

    /** Reports that both nodes served, and were stopped before they heard each other again. */
    private Problem twoVersions(List<String> nodes) {
        return ProblemCode.SPLIT_BRAIN_UNRESOLVED
                .problem()
                .with("nodes", Text.and(nodes))
                .fixedBy(
                        seen.fix(nodes.getFirst(), "log"),
                        seen.fix("", "stop").when("when.keptData"),
                        seen.fix("", "prim"));
    }

    /** Reports that no node was ever primary, so a person must say where the right data is. */
    private Problem first() {
        List<Fix> steps =
                seen.nodes(each -> each.is(ModuleState.STOP)).isEmpty()
                        ? List.of(seen.fix("", "stop").when("when.rightData"), seen.fix("", "prim"))
                        : List.of(
                                seen.fix("", "prim").when("when.rightData"),
                                seen.fix("", "start").when("when.thenOther"));
        return ProblemCode.FIRST_PRIMARY_NEEDED.problem().fixedBy(steps);
    }

    private Problem waiting() {
        List<String> refused = seen.nodes(ProtectionWait::applies);
        if (!refused.isEmpty()) {
            String first = refused.getFirst();
            return new ProtectionWait(seen, first, seen.condition(first)).describe();
        }
        String node = seen.nodes(each -> each.is(ModuleState.WAIT)).getFirst();
        Condition condition = seen.condition(node);
        List<String> absent = new ArrayList<>(seen.silent());
        absent.addAll(seen.nodes(each -> each.is(ModuleState.STOP)));
        if (condition.rule().equals(OLD_DATA) && !absent.isEmpty()) {
            String other = String.join(", ", absent);
            Text failoverOff = seen.failoverOff().get(node);
            boolean silent = seen.silent().containsAll(absent);
            var steps = new ArrayList<Fix>();
            if (!silent) {
                steps.add(seen.fix(absent.getLast(), "start"));
            }
            steps.add(seen.fix(node, "stop").when("when.dataLost", other));
            steps.add(seen.fix(node, ProtectionWait.forcingCommand(condition)));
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
        return Absence.waiting(seen, node, condition);
    }
}
