package safekit.core.diagnostics.health;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.health.CheckResult.Check;
import safekit.core.diagnostics.health.CheckResult.Level;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.Condition;

/** Compares the facts of a module's nodes. The result is the same on every node that asks. */
public final class HealthCheck {
    private HealthCheck() {}

    /**
     * Runs all comparisons.
     *
     * @param nodes the module's nodes in the order of the cluster, including those that did not
     *     answer
     */
    public static ModuleHealth compare(CheckedModule module, List<NodeFacts> nodes) {
        var results = new ArrayList<CheckResult>();
        availability(module, nodes, new CheckLog(Check.NODES, results));
        List<NodeFacts> answered = nodes.stream().filter(NodeFacts::answered).toList();
        if (!answered.isEmpty()) {
            NodeFacts reference = reference(answered);
            replication(module, answered, new CheckLog(Check.REPLICATION, results));
            requirements(answered, new CheckLog(Check.REQUIREMENTS, results));
            OwnerChecks.compare(module, reference, answered, new CheckLog(Check.OWNERS, results));
            new ServiceChecks(module, reference, answered).compare(results);
            answered.forEach(node -> leftBehind(node, results));
            StorageChecks.compare(reference, answered, results);
            NetworkChecks.compare(module, answered, results);
            SetupChecks.compare(answered, new CheckLog(Check.SETUP, results));
        }
        results.sort(Comparator.comparing(CheckResult::check));
        return new ModuleHealth(module.name(), nodes, results);
    }

    /**
     * The node to which the others are compared, and which remedies leave unchanged: the primary.
     * Without one, it is the node whose accounts match the owners of its data, since the data of a
     * former secondary carries the other node's ids; then the node with the newest or most data.
     */
    private static NodeFacts reference(List<NodeFacts> nodes) {
        boolean sizesAreComparable =
                nodes.stream().map(node -> node.all(Fact.Contents.class).size()).distinct().count()
                        == 1;
        Comparator<NodeFacts> rank =
                Comparator.comparing(NodeFacts::isActive)
                        .thenComparingInt(OwnerChecks::ownershipScore)
                        .thenComparing(HealthCheck::hasNewestData)
                        .thenComparingLong(node ->
                                node.isActive() || !sizesAreComparable
                                        ? 0
                                        : StorageChecks.bytes(node));
        return nodes.stream()
                .reduce((best, next) -> rank.compare(next, best) > 0 ? next : best)
                .orElseThrow();
    }

    /** This is no warning, because most of it belongs to other programs. */
    private static void leftBehind(NodeFacts node, List<CheckResult> results) {
        List<Text> places =
                node.all(Fact.LeftBehind.class).stream().map(Fact.LeftBehind::describe).toList();
        if (!places.isEmpty()) {
            Text text = phrase("ok.leftBehind", node.node(), CheckResult.abridge(places, ", "));
            results.add(new CheckResult(Level.OK, Check.CONFIGURATION, text, null));
        }
    }

    private static boolean hasNewestData(NodeFacts node) {
        return node.condition().filter(now -> now.copy() == Condition.Copy.GOOD).isPresent();
    }

    private static void availability(CheckedModule module, List<NodeFacts> nodes, CheckLog log) {
        for (NodeFacts node : nodes) {
            for (Fact.NoAnswer failure : node.all(Fact.NoAnswer.class)) {
                log.add(level(module, failure.cause()), noAnswer(module, node.node(), failure));
            }
            node.all(Fact.Gap.class).forEach(gap -> log.warn(gap(node.node(), gap)));
        }
        if (module.mirror() && nodes.size() < 2) {
            log.error(ProblemCode.NO_STANDBY.problem().fixedBy("safekit status"));
        }
        log.otherwiseOk(phrase("ok.nodes"));
    }

    private static Problem gap(String node, Fact.Gap gap) {
        Text advice = gap.timedOut() ? phrase("health.overloaded") : phrase("health.repeat");
        return ProblemCode.HEALTH_CHECK_INCOMPLETE
                .on(node)
                .about(gap.topic().name().toLowerCase(Locale.ROOT))
                .with("error", gap.reason())
                .with("advice", advice)
                .fixedOnNodeBy("safekit status");
    }

    private static Level level(CheckedModule module, Fact.Cause cause) {
        boolean lacksMirror = cause == Fact.Cause.NOT_CONFIGURED && module.mirror();
        return cause == Fact.Cause.OFFLINE || lacksMirror ? Level.ERROR : Level.WARN;
    }

    private static Problem noAnswer(CheckedModule module, String node, Fact.NoAnswer failure) {
        return switch (failure.cause()) {
            case OFFLINE -> ProblemCode.NODE_UNREACHABLE.on(node).fixedOnNodeBy("safekit status");
            case NOT_CONFIGURED ->
                    ProblemCode.NODE_LACKS_MODULE
                            .on(node)
                            .fixedBy("safekit -H %s -E %s".formatted(node, module.name()));
            case OLD_VERSION -> ProblemCode.NODE_TOO_OLD.on(node).fixedBy("safekit upgrade plan");
            case FAILED, TIMEOUT, NO_KEY ->
                    ProblemCode.NODE_NOT_COMPARED
                            .on(node)
                            .with("error", failure.detail())
                            .fixedOnNodeBy("safekit status");
        };
    }

    /** Checks that a mirror has a primary and a secondary that is up to date. */
    private static void replication(CheckedModule module, List<NodeFacts> nodes, CheckLog log) {
        // What the nodes already report to status, such as a missing volume or a disk that hangs.
        for (NodeFacts node : nodes) {
            for (Fact.Reported each : node.all(Fact.Reported.class)) {
                log.error(each.problem().reportedBy(node.node()));
            }
        }
        if (!log.isEmpty() || !module.mirror() || nodes.size() < 2) {
            return;
        }
        if (nodes.stream().noneMatch(NodeFacts::isActive)) {
            log.warn(ProblemCode.NO_PRIMARY.problem().fixedBy("safekit status"));
            return;
        }
        for (NodeFacts node : nodes) {
            boolean splitBrain = nodes.stream().allMatch(NodeFacts::isActive);
            if (splitBrain || !(node.isActive() || node.isReadyIn(ModuleState.SECOND))) {
                Text state =
                        node.condition()
                                .map(now -> Text.of(now.state()))
                                .orElse(phrase("health.unknownState"));
                log.error(
                        ProblemCode.STANDBY_NOT_READY
                                .on(node.node())
                                .with("state", state)
                                .fixedBy("safekit status"));
            }
        }
        log.otherwiseOk(phrase("ok.replication"));
    }

    private static void requirements(List<NodeFacts> nodes, CheckLog log) {
        for (NodeFacts node : nodes) {
            if (!node.all(Fact.Reported.class).isEmpty()) {
                continue; // If a volume is missing, the advice to create the directory is wrong.
            }
            for (Fact.StartObstacle obstacle : node.all(Fact.StartObstacle.class)) {
                log.error(
                        ProblemCode.REQUIREMENT_MISSING
                                .on(node.node())
                                .with("reason", obstacle.reason()));
            }
        }
        if (NodeFacts.allHave(nodes, Fact.Topic.REQUIREMENTS)) {
            log.otherwiseOk(phrase("ok.requirements"));
        }
    }
}
