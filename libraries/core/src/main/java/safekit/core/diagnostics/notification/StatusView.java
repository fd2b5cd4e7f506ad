package safekit.core.diagnostics.notification;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.problem.Impact;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.ProblemCode.Trait;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.status.Member;
import safekit.core.diagnostics.status.ProblemPayload;
import safekit.core.diagnostics.status.StatusEvaluator;
import safekit.core.diagnostics.status.Verdict;

/** The problems of a status report, each with an identity and the node that must report it. */
public record StatusView(Verdict report) {
    static final String UNREACHABLE = ProblemCode.NODE_UNREACHABLE.name();

    /** On a tie, a module's problem wins, because the node that runs it learns of events first. */
    private static final Comparator<Problem> WORST =
            Comparator.comparing(Problem::severity).thenComparing(each -> !each.module().isEmpty());

    /**
     * @param key the problem's id and severity
     * @param worst the most serious problem of the same root cause. All of a group share its
     *     reporter and its delay, so that one event causes one message
     */
    public record Observed(
            String key, ProblemPayload problem, String reporter, ProblemPayload worst) {}

    /**
     * A module can have a shorter heartbeat timeout than the cluster. After its failover, the last
     * state of the dead node would then look like a split brain until the cluster's timeout ends.
     *
     * @param peerLost the modules that are ALONE on this node because the heartbeats have ceased
     */
    public static StatusView of(Verdict report, Set<String> peerLost) {
        List<String> alone = peerLost.stream().filter(new StatusView(report)::showsAlone).toList();
        var members = new ArrayList<Member>();
        for (Member each : report.members()) {
            boolean outdated =
                    !each.node().equals(report.self())
                            && alone.stream().anyMatch(module -> isPaired(each, module));
            members.add(outdated ? new Member(each.node(), Member.NO_HEARTBEAT, List.of()) : each);
        }
        if (members.equals(report.members())) {
            return new StatusView(report);
        }
        var others = new ArrayList<>(report.problems());
        List<String> derived =
                StatusEvaluator.of(report.self(), report.members(), List.of()).problems().stream()
                        .map(Problem::id)
                        .toList();
        others.removeIf(each -> derived.contains(each.id()));
        return new StatusView(StatusEvaluator.of(report.self(), members, others));
    }

    private static boolean isPaired(Member member, String module) {
        return isReady(member, module, ModuleState.PRIM)
                || isReady(member, module, ModuleState.SECOND);
    }

    private static boolean isReady(Member member, String module, ModuleState state) {
        return member.condition(module).filter(now -> now.is(state) && now.isReady()).isPresent();
    }

    /** Whether the report already shows the module as ALONE Ready on this node. */
    public boolean showsAlone(String module) {
        return report.members().stream()
                .filter(each -> each.node().equals(report.self()))
                .anyMatch(each -> isReady(each, module, ModuleState.ALONE));
    }

    List<String> reachable() {
        return report.members().stream()
                .filter(each -> !each.isSilent())
                .map(Member::node)
                .toList();
    }

    public List<Observed> problems() {
        var found = new LinkedHashMap<String, Observed>();
        for (Problem problem : report.problems()) {
            if (problem.severity() != Severity.NOTICE) {
                Observed observed = observe(problem);
                found.putIfAbsent(observed.key(), observed);
            }
        }
        return List.copyOf(found.values());
    }

    private Observed observe(Problem problem) {
        Problem worst = Collections.max(report.groupOf(problem), WORST);
        // The steps of a transition count as one problem, so that a loop of restarts is reported.
        String id =
                problem.code().is(Trait.TRANSIENT)
                        ? "transition/" + problem.module()
                        : problem.id();
        return new Observed(
                id + " " + problem.severity(),
                ProblemPayload.of(problem, report),
                reporter(worst),
                ProblemPayload.of(worst, report));
    }

    /**
     * Whether the problem still exists, acknowledged or with another severity, or its module is
     * down.
     */
    boolean persists(ProblemPayload earlier) {
        return report.problems().stream()
                .anyMatch(each ->
                        each.id().equals(earlier.id())
                                || ((each.severity() == Severity.CRITICAL
                                                || each.code() == ProblemCode.APPLICATION_FAILING)
                                        && each.module().equals(earlier.module())));
    }

    /** Whether this line of a log recurs with each retry of a failure that is an open problem. */
    public boolean isRetry(Notification event) {
        Notification.Log log = event.log();
        if (log == null || event.alarm()) {
            return false;
        }
        boolean missing = log.key() == Message.SERVICE_NOT_RUNNING.key();
        boolean restart =
                log.key() == Message.PROCESS_NOT_RUNNING.key()
                        || log.key() == Message.RESOURCE_DOWN.key()
                        || event.text().matches("Action restart .*|Local state (PRIM|ALONE|UP) .*");
        // The retries of a helper do not restart the module.
        return report.problems().stream()
                .filter(each -> each.code() == ProblemCode.APPLICATION_FAILING)
                .filter(each ->
                        each.module().equals(event.module()) && each.node().equals(event.node()))
                .anyMatch(each ->
                        missing
                                || (restart
                                        && (each.severity() == Severity.CRITICAL
                                                || each.impact() == Impact.NOT_SERVING)));
    }

    /** Marks an event of a module on which a failover drill is running. */
    public Notification markDrill(Notification event) {
        boolean drill =
                report.problems().stream()
                        .anyMatch(each ->
                                each.code() == ProblemCode.DRILL_RUNNING
                                        && each.module().equals(event.module()));
        return drill ? event.inDrill() : event;
    }

    /** Names the failure or the command on the former primary that has led to a failover. */
    public Notification explain(Notification event) {
        if (!event.type().equals(Notification.FAILOVER)) {
            return event;
        }
        List<Problem> ofPeer =
                report.problems().stream()
                        .filter(each -> each.module().equals(event.module()))
                        .filter(each -> !each.node().equals(event.node()))
                        .toList();
        Set<ProblemCode> stops = Set.of(ProblemCode.STOPPED, ProblemCode.STOPPED_ON_REQUEST);
        return Stream.concat(
                        ofPeer.stream()
                                .filter(each -> each.code().is(Trait.CAUSE))
                                .map(each -> report.causeOf(each).orElse(each).what() + "."),
                        ofPeer.stream()
                                .filter(each -> stops.contains(each.code()))
                                .map(each -> each.title(Language.ENGLISH) + ". " + each.cause()))
                .findFirst()
                .map(event::because)
                .orElse(event);
    }

    /**
     * The node that runs the application, else the one that has found the problem, else the first
     * reachable one. A node that cannot send relies on another.
     */
    private String reporter(Problem problem) {
        var candidates = new ArrayList<String>();
        for (Verdict.Line line : report.modules()) {
            if (line.module().equals(problem.module())) {
                candidates.addAll(line.serving());
            }
        }
        List<String> reachable = reachable();
        for (Member member : report.members()) {
            if (member.problems().stream()
                    .anyMatch(each -> each.reportedBy(member.node()).id().equals(problem.id()))) {
                if (DeliveryProblems.includes(problem)) {
                    reachable.stream()
                            .filter(node -> !node.equals(member.node()))
                            .forEach(candidates::add);
                }
                candidates.add(member.node());
            }
        }
        candidates.addAll(reachable);
        return candidates.stream()
                .filter(this::canSend)
                .findFirst()
                .orElse(candidates.isEmpty() ? report.self() : candidates.getFirst());
    }

    private boolean canSend(String node) {
        return report.members().stream()
                .filter(member -> member.node().equals(node))
                .flatMap(member -> member.problems().stream())
                .noneMatch(DeliveryProblems::includes);
    }
}
