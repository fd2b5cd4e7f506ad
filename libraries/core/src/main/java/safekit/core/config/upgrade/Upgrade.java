package safekit.core.config.upgrade;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.core.base.ModuleState;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.status.Condition;

/**
 * Plans a rolling upgrade to the version that is installed on the nodes. Each step follows from the
 * nodes' current reports, so an interrupted upgrade can be run again. A node restarts after its
 * mirrors have switched over. Nodes whose restart interrupts the fewest modules go first, and among
 * them those with the fewest primaries.
 */
public final class Upgrade {
    private static final String PREVIOUS_RELEASE = "87c1e46d";
    private static final int MAX_STEPS = 10_000;

    private final List<NodeReport> nodes;
    private final Set<String> interruptible;

    private Upgrade(List<NodeReport> nodes, Set<String> interruptible) {
        this.nodes = nodes;
        this.interruptible = interruptible;
    }

    /**
     * The next step.
     *
     * @param nodes all nodes of the cluster in their order
     * @param interruptible the modules that may be interrupted when no other node can take them
     *     over
     */
    public static Step next(List<NodeReport> nodes, Set<String> interruptible) {
        return new Upgrade(nodes, interruptible).next();
    }

    /**
     * All steps, assuming that each succeeds. The last is a {@link Step.End}.
     *
     * @param interrupt whether modules that no other node can take over may be interrupted
     */
    public static List<Step> plan(List<NodeReport> nodes, boolean interrupt) {
        Set<String> interruptible = interrupt ? names(nodes) : Set.of();
        var steps = new ArrayList<Step>();
        List<NodeReport> predicted = nodes;
        while (steps.size() < MAX_STEPS) {
            Step step = next(predicted, interruptible);
            steps.add(step);
            if (step instanceof Step.End) {
                return steps;
            }
            predicted = Outcome.of(step, predicted);
        }
        throw new IllegalStateException("the plan does not end: " + nodes);
    }

    /** The refusal for a node that runs a release before the previous one. */
    public static Step.End skipsRelease(String node) {
        return new Step.End(
                Step.Verdict.REFUSED,
                """
                SafeKit on %s is too old for a rolling upgrade, which cannot skip a release. Nothing is changed.
                Either install the previous release (%s) on all nodes and upgrade to it first, or accept an outage:
                stop safeadmin on all nodes, the secondaries first, start it again on all of them, and run safekit upgrade run.\
                """
                        .formatted(node, PREVIOUS_RELEASE));
    }

    /** The modules that a plan interrupts. Confirming the plan permits only these interruptions. */
    public static Set<String> interrupted(List<Step> plan) {
        var found = new TreeSet<String>();
        for (Step step : plan) {
            if (step instanceof Step.Restart restart) {
                found.addAll(restart.interrupted());
            }
        }
        return found;
    }

    private static Set<String> names(List<NodeReport> nodes) {
        return nodes.stream()
                .flatMap(node -> node.modules().stream())
                .map(NodeReport.Module::name)
                .collect(Collectors.toSet());
    }

    /** Describes the state transitions that are in progress. */
    public static List<String> transitions(List<NodeReport> nodes) {
        var found = new ArrayList<String>();
        for (NodeReport node : nodes) {
            for (NodeReport.Module each : node.modules()) {
                int percent = each.resyncPercent(nodes);
                if (each.isInTransition()) {
                    String state = each.starts() ? "starts" : "is " + each.condition().state();
                    String progress = percent < 0 ? "" : ", " + percent + " % are copied";
                    found.add("%s %s on %s%s".formatted(each.name(), state, node.node(), progress));
                } else if (each.is(ModuleState.ALONE)
                        && new Upgrade(nodes, Set.of()).secondary(each).isPresent()) {
                    found.add("%s on %s becomes PRIM".formatted(each.name(), node.node()));
                }
            }
        }
        return found;
    }

    private Step next() {
        List<NodeReport> reachable = nodes.stream().filter(each -> !each.isUnreachable()).toList();
        if (reachable.isEmpty()) {
            return new Step.End(
                    Step.Verdict.REFUSED, "No node reports its version, so nothing is done.");
        }
        String newest =
                reachable.stream()
                        .map(NodeReport::installed)
                        .max(PackageVersion::compare)
                        .orElse("");
        List<NodeReport> withoutPackage =
                reachable.stream().filter(each -> !each.installed().equals(newest)).toList();
        if (!withoutPackage.isEmpty()) {
            return new Step.End(Step.Verdict.REFUSED, missingPackageText(newest, withoutPackage));
        }
        List<NodeReport> behind = reachable.stream().filter(NodeReport::needsRestart).toList();
        if (behind.isEmpty()) {
            return end(newest);
        }
        List<String> transitions = transitions(reachable);
        if (!transitions.isEmpty()) {
            return new Step.Settle(String.join("; ", transitions));
        }
        List<String> blockers = blockers(reachable);
        if (!blockers.isEmpty()) {
            return new Step.End(Step.Verdict.REFUSED, String.join("\n", blockers));
        }
        NodeReport next =
                behind.stream()
                        .min(
                                Comparator.<NodeReport>comparingInt(
                                                each -> withoutStandby(each).size())
                                        .thenComparingInt(each -> primaries(each).size()))
                        .orElseThrow();
        List<NodeReport.Module> interrupted = withoutStandby(next);
        List<NodeReport.Module> refused =
                interrupted.stream().filter(each -> !interruptible.contains(each.name())).toList();
        if (!refused.isEmpty()) {
            return new Step.End(Step.Verdict.REFUSED, refusalText(next, refused));
        }
        List<NodeReport.Module> primaries = primaries(next);
        if (!primaries.isEmpty()) {
            NodeReport.Module first = primaries.getFirst();
            return new Step.Swap(first.name(), next.node(), secondary(first).orElseThrow());
        }
        return new Step.Restart(
                next.node(),
                next.modules().stream().filter(each -> !each.is(ModuleState.STOP)).toList(),
                interrupted.stream().map(NodeReport.Module::name).toList());
    }

    /** Why no further node may restart now, even if the administrator allows interruptions. */
    private List<String> blockers(List<NodeReport> reachable) {
        var found = new ArrayList<String>();
        for (NodeReport node : reachable) {
            for (NodeReport.Module each : node.modules()) {
                // A secondary that restarts gives up its right to take over.
                if (node.needsRestart()
                        && each.is(ModuleState.SECOND)
                        && !Outcome.isActive(each, nodes)) {
                    found.add(
                            "%1$s: %2$s is secondary, and its primary does not answer. After a restart it could not take over. Run this command again when `safekit status` shows the primary of %2$s."
                                    .formatted(node.node(), each.name()));
                }
                if (!node.needsRestart() && each.condition().end() == Condition.End.BY_ITSELF) {
                    found.add(
                            "%1$s: %2$s has stopped unexpectedly, so no further node is restarted. The reason: safekit -H %1$s why -m %2$s. Start it again, or confirm that it should stay stopped: safekit -H %1$s stop -m %2$s"
                                    .formatted(node.node(), each.name()));
                }
            }
        }
        return found;
    }

    // ---- standby nodes

    /** The node that is ready to take over a mirror. */
    private Optional<String> secondary(NodeReport.Module mirror) {
        return nodesInState(mirror, ModuleState.SECOND).findFirst();
    }

    private Stream<String> nodesInState(NodeReport.Module module, ModuleState state) {
        return nodes.stream()
                .filter(node ->
                        node.modules().stream()
                                .filter(each -> each.name().equals(module.name()))
                                .anyMatch(each -> each.is(state) && each.isReady()))
                .map(NodeReport::node);
    }

    /** The mirrors that are primary on this node and can be switched over. */
    private List<NodeReport.Module> primaries(NodeReport node) {
        return node.modules().stream()
                .filter(each -> each.mode() == Mode.MIRROR && each.serves())
                .filter(each -> secondary(each).isPresent())
                .toList();
    }

    /** The modules that are active on this node and that no other node can take over. */
    private List<NodeReport.Module> withoutStandby(NodeReport node) {
        return node.modules().stream()
                .filter(each -> each.serves() && !hasStandby(each, node.node()))
                .toList();
    }

    private boolean hasStandby(NodeReport.Module module, String node) {
        return switch (module.mode()) {
            case MIRROR -> secondary(module).isPresent();
            case FARM -> nodesInState(module, ModuleState.UP).anyMatch(each -> !each.equals(node));
            case LIGHT -> false; // Its instances are independent.
        };
    }

    // ---- messages

    private static String missingPackageText(String newest, List<NodeReport> withoutPackage) {
        var text = new StringBuilder();
        for (NodeReport each : withoutPackage) {
            text.append(
                    "%s lacks SafeKit %s: it has %s installed.%n"
                            .formatted(each.node(), newest, each.installed()));
        }
        return text
                + "Install the newer package there, with apt or dnf. That restarts nothing. Then run"
                + " this command again.";
    }

    private static String refusalText(NodeReport node, List<NodeReport.Module> interrupted) {
        String light = names(interrupted, true);
        String others = names(interrupted, false);
        var text = new StringBuilder();
        if (!others.isEmpty()) {
            text.append(
                    "%s: %s would be interrupted, because no other node that answers can take it over. `safekit status` says what is missing.%n"
                            .formatted(node.node(), others));
        }
        if (!light.isEmpty()) {
            text.append(
                    "%s: %s would be interrupted, as on every restart of safeadmin: no other node takes over a light module.%n"
                            .formatted(node.node(), light));
        }
        return text
                + "If that is acceptable, get a new plan that lists the interruptions: safekit"
                + " upgrade run --interrupt";
    }

    private static String names(List<NodeReport.Module> modules, boolean light) {
        return modules.stream()
                .filter(each -> (each.mode() == Mode.LIGHT) == light)
                .map(NodeReport.Module::name)
                .collect(Collectors.joining(", "));
    }

    private Step end(String version) {
        List<NodeReport> unreachable = nodes.stream().filter(NodeReport::isUnreachable).toList();
        if (unreachable.isEmpty()) {
            return new Step.End(Step.Verdict.WELL, "All nodes run SafeKit %s.".formatted(version));
        }
        String names = unreachable.stream().map(NodeReport::node).collect(Collectors.joining(", "));
        return new Step.End(
                Step.Verdict.PARTLY,
                "All nodes that answer run SafeKit %s. Not known: %s (%s). Run this command again when it answers."
                        .formatted(version, names, unreachable.getFirst().silence()));
    }
}
