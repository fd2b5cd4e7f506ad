package safekit.core.config.module;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import safekit.core.config.Spelling;
import safekit.core.config.module.checker.Checker;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.failover.Rule;
import safekit.core.ha.failover.RuleSet;

/**
 * Knows the resources of a module, so that {@code safekit set} can warn about a misspelt name,
 * which would have no effect.
 */
public final class KnownResources {
    private static final List<String> VALUES =
            List.of(Resources.UP, Resources.DOWN, Resources.INIT, Resources.UNKNOWN);

    private final Set<String> names;
    private final Collection<Rule> rules;

    /**
     * @param names the resources that have a value or a checker
     */
    public KnownResources(Collection<String> names, RuleSet rules) {
        this.names = new TreeSet<>(names);
        this.rules = rules.rules();
    }

    /**
     * What is odd about an assignment, in a sentence without a full stop; empty when nothing is.
     */
    public String doubt(String name, String value) {
        String named = name.startsWith("remote.") ? name.substring("remote.".length()) : name;
        if (!isKnown(named)) {
            String hint = Spelling.hint(named, names);
            return "no checker and no failover rule knows the resource %s%s"
                    .formatted(name, hint.isEmpty() ? "" : "; " + hint);
        }
        String kind = named.substring(0, Math.max(0, named.indexOf('.')));
        boolean checked =
                kind.equals("proc")
                        || (Checker.Kind.of(kind).isPresent() && !kind.equals("custom"));
        if (checked && !VALUES.contains(value)) {
            String hint = Spelling.hint(value, VALUES);
            return "no checker reports '%s'%s"
                    .formatted(value, hint.isEmpty() ? ", only up or down" : "; " + hint);
        }
        return "";
    }

    private boolean isKnown(String name) {
        return names.contains(name)
                || rules.stream()
                        .flatMap(rule -> rule.condition().patterns().stream())
                        .anyMatch(pattern ->
                                pattern.isWildcard()
                                        ? name.startsWith(pattern.resourceClass() + ".")
                                                && pattern.resourceClass().equals("custom")
                                        : pattern.name().equals(name));
    }
}
