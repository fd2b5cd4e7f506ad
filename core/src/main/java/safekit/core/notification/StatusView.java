package safekit.core.notification;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.status.Condition;
import safekit.core.status.Judgement;
import safekit.core.status.Matter;
import safekit.core.status.Member;
import safekit.core.status.StatusReport;

/** The problems of a status report, each with an identity and the node that must report it. */
public record StatusView(StatusReport report) {
    static final String UNREACHABLE = "unreachable ";

    /** Counts, sizes, durations and dates, but not the digits in names and IP addresses. */
    private static final Pattern VARIABLE =
            Pattern.compile(
                    "\\d{4}-\\d\\d-\\d\\d|\\d+:\\d\\d(:\\d\\d)?"
                            + "|(?<![\\w./:-])\\d+([.,]\\d+)?(?![\\w/-]|[.:]\\d)"
                            + "( ?%| (ms|s|min|h|d|[kKMGT]i?B|(second|minute|hour|day|byte|file|time)s?)\\b)?");

    /**
     * @param key stays the same while the numbers in the text change
     * @param inProgress whether it ends by itself, as a start or a resync does
     */
    public record Observed(String key, Problem problem, String reporter, boolean inProgress) {}

    /**
     * A module can have a shorter heartbeat timeout than the cluster. After its failover, the last
     * state of the dead node would then look like a split brain until the cluster's timeout ends.
     *
     * @param peerLost the modules that are ALONE on this node because the heartbeats have ceased
     */
    public static StatusView of(StatusReport report, Set<String> peerLost) {
        List<String> alone = peerLost.stream().filter(new StatusView(report)::showsAlone).toList();
        List<Member> members =
                report.members().stream()
                        .map(
                                each ->
                                        isOutdated(each, report.self(), alone)
                                                ? new Member(each.node(), "no heartbeat", List.of())
                                                : each)
                        .toList();
        if (members.equals(report.members())) {
            return new StatusView(report);
        }
        var others = new ArrayList<>(report.matters());
        others.removeAll(Judgement.of(report.self(), report.members(), List.of()).matters());
        return new StatusView(Judgement.of(report.self(), members, others));
    }

    private static boolean isOutdated(Member member, String self, List<String> peerLost) {
        return !member.node().equals(self)
                && peerLost.stream()
                        .anyMatch(
                                module ->
                                        isReady(member, module, ModuleState.PRIM)
                                                || isReady(member, module, ModuleState.SECOND));
    }

    private static boolean isReady(Member member, String module, ModuleState state) {
        for (Member.ConfiguredModule each : member.modules()) {
            Condition condition = each.condition();
            if (each.module().equals(module) && condition != null) {
                return condition.state().state() == state
                        && condition.state().substate() == Substate.Ready;
            }
        }
        return false;
    }

    /** Whether the report already shows the module as ALONE Ready on this node. */
    public boolean showsAlone(String module) {
        return report.members().stream()
                .anyMatch(
                        each ->
                                each.node().equals(report.self())
                                        && isReady(each, module, ModuleState.ALONE));
    }

    List<String> reachable() {
        return report.members().stream()
                .filter(each -> !each.isSilent())
                .map(Member::node)
                .toList();
    }

    public List<Observed> problems() {
        var found = new LinkedHashMap<String, Observed>();
        for (Matter matter : report.matters()) {
            if (matter.level() != Matter.Level.WELL) {
                Observed observed = observe(matter);
                found.putIfAbsent(observed.key(), observed);
            }
        }
        return List.copyOf(found.values());
    }

    private Observed observe(Matter matter) {
        boolean inProgress =
                !matter.steps().isEmpty()
                        && matter.steps().stream()
                                .allMatch(step -> step.command().startsWith("safekit wait"));
        String unreachable = unreachableNode(matter);
        String text = inProgress ? "in progress" : VARIABLE.matcher(matter.what()).replaceAll("#");
        String key =
                unreachable != null
                        ? UNREACHABLE + unreachable
                        : matter.level() + " " + matter.module() + " " + text;
        return new Observed(key, Problem.of(matter), reporter(matter), inProgress);
    }

    private @Nullable String unreachableNode(Matter matter) {
        for (Member member : report.members()) {
            if (member.isSilent()
                    && matter.module().isEmpty()
                    && matter.steps().stream()
                            .anyMatch(step -> step.node().equals(member.node()))) {
                return member.node();
            }
        }
        return null;
    }

    /**
     * The node that runs the application, else the one that has found the problem, else the first
     * reachable one. A node that cannot send relies on another.
     */
    private String reporter(Matter matter) {
        var candidates = new ArrayList<String>();
        for (StatusReport.Line line : report.modules()) {
            if (line.module().equals(matter.module())) {
                candidates.addAll(line.serving());
            }
        }
        List<String> reachable = reachable();
        for (Member member : report.members()) {
            if (member.problems().stream()
                    .anyMatch(
                            each -> each.reportedBy(member.node()).what().equals(matter.what()))) {
                if (DeliveryProblems.includes(Problem.of(matter))) {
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
                .noneMatch(each -> DeliveryProblems.includes(Problem.of(each.matter())));
    }
}
