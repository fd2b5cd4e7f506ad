package safekit.core.diagnostics.status;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.problem.Text;
import safekit.core.replication.replica.FeedStatus;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.core.replication.replica.ReplicaPlan;

/**
 * What status says about a module's replica. The states of modules alone would mislead: a replica
 * has no module, and after its promotion the pair is stopped for a reason.
 *
 * @param promotion null while the pair runs the application
 */
public record ReplicaVerdict(ReplicaPlan plan, @Nullable Promotion promotion) {
    /** A shorter interruption, which is usual on a long link, is no problem. */
    public static final Duration MAX_LAG = Duration.ofMinutes(1);

    /**
     * Besides failures of the application, these are the problems that make sense for a mirror
     * without a second node.
     */
    private static final Pattern SITE_PROBLEMS =
            Pattern.compile(
                    "(APPLICATION|IMAGE|MAINTENANCE|BYPASS)\\w*|CHANGING_STATE|FILE_NOT_SYNCED|START_BLOCKED|MODULE_NOT_RESPONDING|RECENT_RESTARTS|REPAIR");

    /**
     * @param servingSinceMillis when this node began to feed the replica
     */
    public static Optional<Problem> lag(
            ReplicaPlan plan, FeedStatus feed, long servingSinceMillis, long nowMillis) {
        long since = feed.pointMillis() == 0 ? servingSinceMillis : feed.pointMillis();
        if (feed.phase() == FeedStatus.Phase.IDLE
                || Math.abs(nowMillis - since) <= MAX_LAG.toMillis()) {
            return Optional.empty();
        }
        return Optional.of(
                ProblemCode.REPLICA_LAGGING
                        .problem()
                        .in(plan.module())
                        .about(plan.node())
                        .with("time", RecoveryPoint.secondOf(since))
                        .with("reason", reason(feed))
                        .fixedBy("safekit replica list -m " + plan.module()));
    }

    private static Text reason(FeedStatus feed) {
        FeedStatus.Congestion rates = feed.congestion();
        if (rates != null && rates.available() > 0) {
            return phrase("replica.congested", rates.needed(), rates.available());
        }
        return switch (feed.phase()) {
            case IDLE, CONNECTING -> phrase("replica.error", feed.error());
            case COMPARING, CATCHING_UP -> phrase("replica.catchingUp");
            case STREAMING -> phrase("replica.slow");
        };
    }

    /**
     * @param limit null without a limit
     */
    public static Problem bootWait(ReplicaPlan plan, @Nullable Duration limit) {
        return ProblemCode.WAITING_FOR_REPLICA
                .here()
                .in(plan.module())
                .about(plan.node())
                .with(
                        "outlook",
                        limit == null
                                ? phrase("replica.wait.unlimited")
                                : phrase("replica.wait.limited", limit.toSeconds()))
                .fixedBy(Fix.run("safekit start -m " + plan.module()).when("when.notPromoted"));
    }

    /**
     * @param all the replicas of the cluster
     */
    void correct(
            String self,
            List<Member> members,
            List<ReplicaVerdict> all,
            List<Verdict.Line> lines,
            List<Problem> problems) {
        problems.removeIf(each -> each.code() == ProblemCode.NO_MODULE && self.equals(plan.node()));
        if (promotion != null) {
            correctMoved(
                    promotion,
                    nodeOfPair(members),
                    all.stream()
                                    .filter(each ->
                                            each.promotion() != null
                                                    && each.plan().node().equals(plan.node()))
                                    .count()
                            > 1,
                    lines,
                    problems);
            return;
        }
        // It exists only during a drill or the beginning of a promotion.
        lines.removeIf(line -> line.module().equals(plan.siteModule()));
        problems.removeIf(each -> each.module().equals(plan.siteModule()));
        if (has(problems, plan.module(), ProblemCode.WAITING_FOR_REPLICA::equals)) {
            problems.removeIf(each ->
                    each.module().equals(plan.module())
                            && each.code().name().matches("(MIRROR_)?STOPPED"));
        }
        if (self.equals(plan.node())
                && lines.stream().noneMatch(line -> line.module().equals(plan.module()))) {
            Fix one = fix("promote");
            problems.add(
                    plan.problem(ProblemCode.REPLICA_WITHOUT_PAIR)
                            .fixedBy(
                                    !areSeveralAllLost(self, all, lines)
                                            ? List.of(one.when("when.siteLost"))
                                            : List.of(
                                                    Fix.on(self, "safekit replica promote-all")
                                                            .when("when.siteLost"),
                                                    one.when("when.oneModule"))));
        }
        boolean isMissed =
                lines.stream().anyMatch(line -> !line.known())
                        || problems.stream()
                                .anyMatch(each ->
                                        each.code().is(ProblemCode.Trait.PEER)
                                                && each.subject().item().equals(plan.node()));
        if (!isMissed) {
            problems.removeIf(each ->
                    each.code() == ProblemCode.NODE_UNREACHABLE && each.node().equals(plan.node()));
        }
    }

    /** Where a failback is started: a restricted replica may not overwrite the pair by itself. */
    private String nodeOfPair(List<Member> members) {
        List<Member> others =
                members.stream().filter(each -> !each.node().equals(plan.node())).toList();
        return Stream.concat(
                        others.stream().filter(each -> each.condition(plan.module()).isPresent()),
                        others.stream().filter(Member::isSilent))
                .map(Member::node)
                .findFirst()
                .orElse(plan.node());
    }

    private void correctMoved(
            Promotion moved,
            String pairNode,
            boolean hasCompany,
            List<Verdict.Line> lines,
            List<Problem> problems) {
        String active = moved.returned() ? plan.module() : plan.siteModule();
        boolean isMoving = has(problems, plan.module(), ProblemCode.REPLICA_MOVING::equals);
        boolean isStarting =
                has(
                        problems,
                        active,
                        Set.of(
                                        ProblemCode.CHANGING_STATE,
                                        ProblemCode.APPLICATION_STARTING,
                                        ProblemCode.START_SCRIPT_WAITING)
                                ::contains);
        problems.removeIf(each ->
                List.of(plan.module(), plan.siteModule()).contains(each.module())
                        && !isRelevant(each, active));
        lines.replaceAll(line -> {
            if (!line.module().equals(plan.module()) && !line.module().equals(plan.siteModule())) {
                return line;
            }
            String data =
                    line.module().equals(active)
                            ? "on " + moved.owner() + " only"
                            : "moved to " + active;
            return new Verdict.Line(
                    line.module(), line.mode(), line.serving(), true, data, false, null, null);
        });
        boolean isDown =
                lines.stream()
                        .anyMatch(line -> line.module().equals(active) && line.serving().isEmpty());
        if (isMoving) {
            return;
        }
        Fix failback = Fix.on(pairNode, "safekit replica failback -m " + plan.module());
        if ((isDown && !isStarting) || moved.returned()) {
            Fix onward = moved.returned() ? failback : fix("promote");
            List<Fix> both =
                    moved.returned()
                            ? List.of(
                                    onward,
                                    Fix.on(moved.owner(), "safekit stop -m " + plan.module())
                                            .when("when.wayBack"),
                                    fix("promote"))
                            : List.of(onward, failback.when("when.wayBack"));
            problems.add(
                    ProblemCode.REPLICA_MOVE_INTERRUPTED
                            .problem()
                            .in(plan.module())
                            .about(moved.owner())
                            .with(isDown ? Severity.CRITICAL : Severity.WARNING)
                            .fixedBy(isDown ? both : List.of(onward)));
        } else {
            problems.add(
                    ProblemCode.REPLICA_PROMOTED
                            .on(plan.node())
                            .in(plan.module())
                            .about(active)
                            .fixedBy(
                                    (hasCompany
                                                    ? Fix.on(
                                                            pairNode,
                                                            "safekit replica failback-all")
                                                    : failback)
                                            .when("when.pairBack")));
        }
    }

    private static boolean areSeveralAllLost(
            String self, List<ReplicaVerdict> all, List<Verdict.Line> lines) {
        List<String> modules =
                all.stream()
                        .map(ReplicaVerdict::plan)
                        .filter(each -> each.node().equals(self))
                        .map(ReplicaPlan::module)
                        .toList();
        return modules.size() > 1
                && lines.stream().noneMatch(line -> modules.contains(line.module()));
    }

    private static boolean has(List<Problem> problems, String module, Predicate<ProblemCode> kind) {
        return problems.stream()
                .anyMatch(each -> each.module().equals(module) && kind.test(each.code()));
    }

    private static boolean isRelevant(Problem problem, String activeModule) {
        ProblemCode code = problem.code();
        return code.name().matches("REPLICA_(FAILS|MOVING|DAMAGED|STORE_FULL)|BACKUP_.*")
                || code == ProblemCode.QUARANTINE
                || (problem.module().equals(activeModule)
                        && (code.is(ProblemCode.Trait.CAUSE)
                                || SITE_PROBLEMS.matcher(code.name()).matches()));
    }

    private Fix fix(String verb) {
        return Fix.on(plan.node(), "safekit replica %s -m %s".formatted(verb, plan.module()));
    }
}
