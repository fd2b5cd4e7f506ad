package safekit.core.health;

import static safekit.core.health.CheckResult.step;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import safekit.core.base.ModuleState;
import safekit.core.health.CheckResult.Check;
import safekit.core.status.Condition;
import safekit.core.status.Matter;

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
        var results = new ArrayList<>(availability(module, nodes));
        List<NodeFacts> answered = nodes.stream().filter(NodeFacts::answered).toList();
        if (!answered.isEmpty()) {
            NodeFacts reference = reference(answered);
            List<CheckResult> problems = knownProblems(answered);
            results.addAll(problems.isEmpty() ? replication(module, answered) : problems);
            results.addAll(requirements(answered));
            results.addAll(OwnerChecks.compare(module, reference, answered));
            results.addAll(new ServiceChecks(module, reference, answered).compare());
            results.addAll(StorageChecks.compare(reference, answered));
            results.addAll(NetworkChecks.compare(module, answered));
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
        Comparator<NodeFacts> rank =
                Comparator.comparing(NodeFacts::isActive)
                        .thenComparingInt(OwnerChecks::ownershipScore)
                        .thenComparing(HealthCheck::hasNewestData)
                        .thenComparingLong(node -> node.isActive() ? 0 : StorageChecks.bytes(node));
        return nodes.stream()
                .reduce((best, next) -> rank.compare(next, best) > 0 ? next : best)
                .orElseThrow();
    }

    private static boolean hasNewestData(NodeFacts node) {
        return node.condition().filter(now -> now.copy() == Condition.Copy.GOOD).isPresent();
    }

    private static List<CheckResult> availability(CheckedModule module, List<NodeFacts> nodes) {
        var findings = new ArrayList<CheckResult>();
        for (NodeFacts node : nodes) {
            for (Fact.NoAnswer failure : node.all(Fact.NoAnswer.class)) {
                findings.add(noAnswer(module, node.node(), failure));
            }
            node.all(Fact.Gap.class).forEach(gap -> findings.add(gap(node.node(), gap)));
        }
        if (module.mirror() && nodes.size() < 2) {
            findings.add(
                    Check.NODES.error(
                            "",
                            "The mirror has no second node",
                            "Configure the module on a second node of the cluster.",
                            step("", "safekit status")));
        }
        return CheckResult.orElse(findings, Check.NODES.ok("All nodes answered"));
    }

    private static CheckResult gap(String node, Fact.Gap gap) {
        String topic = gap.topic().name().toLowerCase(Locale.ROOT);
        return Check.NODES.warn(
                node,
                "The %s of %s could not be checked: %s".formatted(topic, node, gap.reason()),
                gap.timedOut()
                        ? "The node is overloaded, or a disk or service hangs there."
                        : "Fix the cause and repeat the check.",
                step(node, "safekit status"));
    }

    private static CheckResult noAnswer(CheckedModule module, String node, Fact.NoAnswer failure) {
        return switch (failure.cause()) {
            case OFFLINE ->
                    Check.NODES.error(
                            node,
                            node + " is unreachable",
                            "Check that it is powered on and connected, and that safeadmin runs.",
                            step(node, "safekit status"));
            case NOT_CONFIGURED ->
                    new CheckResult(
                            module.mirror() ? CheckResult.Level.ERROR : CheckResult.Level.WARN,
                            Check.NODES,
                            node,
                            "The module is not configured on " + node,
                            "If it is meant to run there, send the configuration.",
                            List.of(
                                    step(
                                            "",
                                            "safekit -H %s -E %s".formatted(node, module.name()))));
            case OLD_VERSION ->
                    Check.NODES.warn(
                            node,
                            node + " runs a version of SafeKit without the health check",
                            "It was not compared. Install this version there, then:",
                            step("", "safekit upgrade plan"));
            case FAILED, TIMEOUT, NO_KEY ->
                    Check.NODES.warn(
                            node,
                            "%s was not compared: %s".formatted(node, failure.detail()),
                            "Look for the cause on that node.",
                            step(node, "safekit status"));
        };
    }

    /** What the nodes already report to status, such as a missing volume or a disk that hangs. */
    private static List<CheckResult> knownProblems(List<NodeFacts> nodes) {
        var findings = new ArrayList<CheckResult>();
        for (NodeFacts node : nodes) {
            for (Fact.Problem each : node.all(Fact.Problem.class)) {
                Matter matter = each.problem().reportedBy(node.node());
                findings.add(
                        Check.REPLICATION.error(
                                node.node(),
                                matter.what(),
                                matter.cause(),
                                matter.steps().toArray(Matter.Step[]::new)));
            }
        }
        return findings;
    }

    /** Checks that a mirror has a primary and a secondary that is up to date. */
    private static List<CheckResult> replication(CheckedModule module, List<NodeFacts> nodes) {
        if (!module.mirror() || nodes.size() < 2) {
            return List.of();
        }
        if (nodes.stream().noneMatch(NodeFacts::isActive)) {
            return List.of(
                    Check.REPLICATION.warn(
                            "",
                            "No node is primary",
                            "The module is stopped or changing its state.",
                            step("", "safekit status")));
        }
        var findings = new ArrayList<CheckResult>();
        for (NodeFacts node : nodes) {
            boolean splitBrain = nodes.stream().allMatch(NodeFacts::isActive);
            if (splitBrain || !(node.isActive() || node.isReadyIn(ModuleState.SECOND))) {
                String state =
                        node.condition()
                                .map(now -> now.state().state() + " " + now.state().substate())
                                .orElse("changing or not known");
                findings.add(
                        Check.REPLICATION.error(
                                node.node(),
                                "%s is not an up-to-date secondary: its state is %s"
                                        .formatted(node.node(), state),
                                "It cannot take over before it is SECOND Ready.",
                                step("", "safekit status")));
            }
        }
        return CheckResult.orElse(findings, Check.REPLICATION.ok("The secondary is up to date"));
    }

    private static List<CheckResult> requirements(List<NodeFacts> nodes) {
        var findings = new ArrayList<CheckResult>();
        for (NodeFacts node : nodes) {
            if (!node.all(Fact.Problem.class).isEmpty()) {
                continue; // If a volume is missing, the advice to create the directory is wrong.
            }
            for (Fact.StartObstacle obstacle : node.all(Fact.StartObstacle.class)) {
                findings.add(
                        Check.REQUIREMENTS.error(
                                node.node(),
                                node.node() + " could not start the application",
                                "On %s, %s.".formatted(node.node(), obstacle.reason())));
            }
        }
        return nodes.stream().allMatch(node -> node.has(Fact.Topic.REQUIREMENTS))
                ? CheckResult.orElse(
                        findings,
                        Check.REQUIREMENTS.ok("Directories and start scripts are in place"))
                : findings;
    }
}
