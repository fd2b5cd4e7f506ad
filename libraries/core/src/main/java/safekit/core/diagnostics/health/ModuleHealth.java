package safekit.core.diagnostics.health;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import safekit.core.diagnostics.health.CheckResult.Check;

/** The outcome of one health check of a module, and the facts on which it is based. */
public record ModuleHealth(String module, List<NodeFacts> nodes, List<CheckResult> results) {
    /** Status already reports unreachable nodes and module states, from more recent data. */
    private static final Set<Check> KNOWN_TO_STATUS = Set.of(Check.NODES, Check.REPLICATION);

    private static final Set<Fact.Topic> NEEDED_FOR_COMPARISON =
            Set.of(Fact.Topic.OWNERS, Fact.Topic.ACCOUNTS, Fact.Topic.SERVICES);

    private static final Set<Fact.Cause> FAULTS =
            Set.of(Fact.Cause.FAILED, Fact.Cause.TIMEOUT, Fact.Cause.OFFLINE);

    public ModuleHealth {
        nodes = List.copyOf(nodes);
        results = List.copyOf(results);
    }

    /**
     * The errors that {@code safekit status} reports after this check. An earlier error stays open
     * as long as the facts are missing that could show it to be fixed.
     */
    List<CheckResult> openErrors(List<CheckResult> earlier) {
        var open = new ArrayList<CheckResult>();
        for (CheckResult result : results) {
            if (result.level() == CheckResult.Level.ERROR
                    && !KNOWN_TO_STATUS.contains(result.check())) {
                open.add(result);
            }
        }
        List<CheckResult> found = List.copyOf(open);
        for (CheckResult error : earlier) {
            boolean replaced =
                    found.stream()
                            .filter(each -> each.check() == error.check())
                            .anyMatch(each -> each.node().equals(error.node()));
            if (!replaced && !wasRepeated(error)) {
                open.add(error);
            }
        }
        return open;
    }

    private boolean wasRepeated(CheckResult error) {
        List<Fact.Topic> topics =
                switch (error.check()) {
                    case OWNERS -> List.of(Fact.Topic.OWNERS, Fact.Topic.ACCOUNTS);
                    case SERVICES -> List.of(Fact.Topic.SERVICES);
                    case PACKAGES -> List.of(Fact.Topic.PACKAGES);
                    case PORTS -> List.of(Fact.Topic.FIREWALL);
                    case REQUIREMENTS -> List.of(Fact.Topic.REQUIREMENTS);
                    default -> List.of(Fact.Topic.VOLUMES);
                };
        if (error.check() == Check.OWNERS && !OwnerChecks.rolesAreKnown(nodes)) {
            return false;
        }
        // Owners are compared between nodes; the other errors are visible on their own node.
        return nodes.stream()
                .filter(node -> error.check() == Check.OWNERS || node.node().equals(error.node()))
                .allMatch(node -> topics.stream().allMatch(node::has));
    }

    /** Why a node that is alive could not be asked for its facts. */
    Optional<String> failedRequest() {
        return all(Fact.NoAnswer.class)
                .filter(none -> none.cause() == Fact.Cause.FAILED)
                .map(Fact.NoAnswer::detail)
                .findFirst();
    }

    /**
     * Whether a fault prevented the comparison of the owners and services. An older version or a
     * cluster without a key is no fault, although it allows no comparison.
     */
    boolean isInconclusive() {
        return all(Fact.NoAnswer.class).anyMatch(none -> FAULTS.contains(none.cause()))
                || hasSlowNode()
                || !OwnerChecks.rolesAreKnown(nodes);
    }

    /** Whether a node answered, but could not collect the facts for the comparison in time. */
    boolean hasSlowNode() {
        return all(Fact.Gap.class)
                .anyMatch(gap -> NEEDED_FOR_COMPARISON.contains(gap.topic()) && gap.timedOut());
    }

    private <T extends Fact> Stream<T> all(Class<T> type) {
        return nodes.stream().flatMap(node -> node.all(type).stream());
    }
}
