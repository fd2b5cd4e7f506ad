package safekit.core.ha.failover;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import safekit.core.base.Check;

/**
 * The rules of a module in the order of the file, and the times for their evaluation. Immutable.
 *
 * @param rules the rules that ask for an action; no two have the same label
 * @param assignments the rules that set a resource
 * @param late the resources whose checkers begin only when the module serves ({@code when} is not
 *     {@code pre}); a start does not wait for their first value
 * @param period the time between two evaluations
 * @param handleTime how long the same rule must win before it acts
 */
public record RuleSet(
        List<Rule> rules,
        List<Assignment> assignments,
        Set<String> late,
        Duration period,
        Duration handleTime) {
    /** The default of {@code period}. */
    public static final Duration PERIOD = Duration.ofSeconds(5);

    /** The default of {@code handle_time}. */
    public static final Duration HANDLE_TIME = Duration.ofSeconds(15);

    public RuleSet {
        rules = List.copyOf(rules);
        assignments = List.copyOf(assignments);
        late = Set.copyOf(late);
        Check.that(
                rules.stream().map(Rule::label).distinct().count() == rules.size(),
                "labels of rules are unique");
    }

    /** The same rules without the one that has this label. */
    public RuleSet without(String label) {
        List<Rule> others = rules.stream().filter(rule -> !rule.label().equals(label)).toList();
        return new RuleSet(others, assignments, late, period, handleTime);
    }

    /**
     * The resources of this node that the rules on the other node name with {@code remote.}, so
     * that this node must send them.
     */
    public Map<String, String> askedOfPeer(Resources mine) {
        Map<String, String> asked = new TreeMap<>();
        Stream.concat(
                        rules.stream().map(Rule::condition),
                        assignments.stream().map(Assignment::condition))
                .flatMap(condition -> condition.patterns().stream())
                .filter(ResourcePattern::remote)
                .map(there -> new ResourcePattern(false, there.resourceClass(), there.id()))
                .forEach(here -> asked.putAll(mine.matching(here)));
        return asked;
    }

    /** The resources of a rule whose first value a start has to wait for, from left to right. */
    List<ResourcePattern> awaited(Rule rule, Resources resources) {
        return rule.condition().patterns().stream()
                .filter(pattern -> awaits(pattern, resources))
                .toList();
    }

    /**
     * Whether a start waits for the first value of these resources. It never waits for resources of
     * the other node: two nodes that start would wait for each other forever.
     */
    private boolean awaits(ResourcePattern pattern, Resources resources) {
        return resources
                .untested(pattern)
                .anyMatch(name -> !pattern.remote() && !late.contains(name));
    }
}
