package safekit.core.ha.failover;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.failover.Expression.Compare;
import safekit.core.ha.failover.Expression.Relation;
import safekit.core.ha.failover.RuleText.Placed;
import safekit.core.ha.failover.RuleText.Problem;

/**
 * Reads failover rules that are written in Lua: {@code Rules = Rules + { label=if_then(...) }} and
 * {@code Rules.disable("label")}, with ordinary Lua around them. The Lua text runs once, when the
 * module is configured. The result is a list of {@link Statement}s, the same as from the failover
 * language.
 */
public final class LuaRules {
    private static final int TEXT_MAX = 100_000;
    private static final int RULES_MAX = 1000;
    private static final String GROUP = "_group";
    private static final String GROUP_CHECKER = "checker";
    private static final List<String> ACTIONS =
            List.of("stop", "stopstart", "wait", "restart", "swap");

    private final String text;
    private final LuaSandbox sandbox = new LuaSandbox();
    private final List<UnlabelledRule> made = new ArrayList<>();
    private final List<Placed> statements = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();

    /**
     * A rule without a label: what {@code if_then} returns to the Lua text. Rules are numbered in
     * the order of the calls.
     */
    private static final class UnlabelledRule {
        private final int number;
        private final int line;
        private final Expression condition;
        private final RuleAction action;
        private boolean used;

        UnlabelledRule(int number, int line, Expression condition, RuleAction action) {
            this.number = number;
            this.line = line;
            this.condition = condition;
            this.action = action;
        }

        /** The name of such a rule in error messages. */
        @Override
        public String toString() {
            return "if_then(...)";
        }
    }

    private LuaRules(String text) {
        this.text = text;
        sandbox.define("Action", ACTIONS);
        sandbox.define("if_then", this::ifThen);
        sandbox.define("Rules", "disable", this::disable, this::add);
    }

    /** Runs a Lua text and returns its statements and problems. */
    public static RuleText run(String text) {
        LuaRules rules = new LuaRules(text);
        rules.run();
        return new RuleText(rules.statements, rules.problems);
    }

    private void run() {
        if (text.length() > TEXT_MAX) {
            problem(1, true, "more than " + TEXT_MAX + " characters", "a shorter section");
            return;
        }
        try {
            sandbox.run(text);
        } catch (LuaFailure stopped) {
            problem(stopped.line(), true, stopped.reason(), "");
            return;
        }
        for (UnlabelledRule each : made) {
            if (!each.used) {
                String expected = "Rules = Rules + { label=if_then(...) }, each label once";
                problem(each.line, false, "this if_then gives no rule", expected);
            }
        }
    }

    private Object ifThen(List<Object> arguments) {
        if (arguments.size() != 3) {
            throw new IllegalArgumentException("if_then(resource, state, action) has 3 arguments");
        }
        String resource = arguments.get(0).toString();
        ResourcePattern pattern = ResourcePattern.read(resource);
        if (pattern == null) {
            throw new IllegalArgumentException(
                    "if_then: found the resource " + resource + ", expected class.id");
        }
        String state = arguments.get(1).toString();
        if (!Expression.STATES.contains(state)) {
            throw new IllegalArgumentException(
                    "if_then: found the state %s, expected %s"
                            .formatted(state, String.join(", ", Expression.STATES)));
        }
        String action = arguments.get(2).toString();
        if (!ACTIONS.contains(action)) {
            throw new IllegalArgumentException(
                    "if_then: found the action %s, expected Action. and %s"
                            .formatted(action, String.join(", ", ACTIONS)));
        }
        if (made.size() == RULES_MAX) {
            throw new IllegalArgumentException("more than " + RULES_MAX + " rules");
        }
        UnlabelledRule rule =
                new UnlabelledRule(
                        made.size(),
                        sandbox.line(),
                        new Compare(pattern, Relation.EQUAL, state),
                        RuleAction.valueOf(action));
        made.add(rule);
        return rule;
    }

    /**
     * Adds a table of rules to {@code Rules}. Lua does not keep the order of a table, so the rules
     * get the order in which {@code if_then} was called.
     */
    private Object add(List<Object> arguments) {
        if (!(arguments.getFirst() instanceof Map<?, ?> table)) {
            throw new IllegalArgumentException(
                    "found " + arguments.getFirst() + " after Rules +, expected a table of rules");
        }
        record Entry(String label, UnlabelledRule rule) {}
        List<Entry> entries = new ArrayList<>();
        Rule.Group group = Rule.Group.USER;
        for (Map.Entry<?, ?> each : table.entrySet()) {
            if (each.getKey().equals(GROUP)) {
                if (!each.getValue().equals(GROUP_CHECKER)) {
                    throw new IllegalArgumentException(
                            "found _group=%s, expected \"checker\"".formatted(each.getValue()));
                }
                group = Rule.Group.CHECKER;
            } else if (each.getKey() instanceof String label
                    && each.getValue() instanceof UnlabelledRule rule) {
                entries.add(new Entry(label(label), rule));
            } else {
                throw new IllegalArgumentException(
                        "found %s=%s in a table of rules, expected label=if_then(...)"
                                .formatted(each.getKey(), each.getValue()));
            }
        }
        entries.sort(
                Comparator.comparingInt((Entry each) -> each.rule().number)
                        .thenComparing(Entry::label));
        for (Entry each : entries) {
            UnlabelledRule rule = each.rule();
            rule.used = true;
            addStatement(new Rule(each.label(), group, rule.condition, rule.action), rule.line);
        }
        return this;
    }

    private @Nullable Object disable(List<Object> arguments) {
        if (arguments.size() != 1) {
            throw new IllegalArgumentException("Rules.disable(\"label\") has one argument");
        }
        addStatement(new Statement.Disable(label(arguments.getFirst().toString())), sandbox.line());
        return null;
    }

    private static String label(String label) {
        if (!Statement.LABEL.matcher(label).matches()) {
            throw new IllegalArgumentException(
                    "found '" + label + "', expected " + Statement.LABEL_EXPECTED);
        }
        return label;
    }

    private void addStatement(Statement statement, int line) {
        if (statements.size() == RULES_MAX) {
            throw new IllegalArgumentException("more than " + RULES_MAX + " rules");
        }
        statements.add(new Placed(statement, offset(line)));
    }

    private void problem(int line, boolean refused, String what, String expected) {
        problems.add(new Problem(offset(line), refused, what, expected, "", List.of()));
    }

    /** The offset of the first character in this line that is not blank. */
    private int offset(int line) {
        int at = 0;
        for (int i = 1; i < line; i++) {
            at = text.indexOf('\n', at) + 1;
        }
        while (at < text.length() && " \t".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        return at;
    }
}
