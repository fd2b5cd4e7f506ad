package safekit.core.ha.failover;

import java.util.List;
import java.util.stream.Stream;

/**
 * The condition of a rule. It prints itself in the failover language. A value that is none of the
 * four {@link #STATES}, such as {@code "ALONE Ready"}, is printed between quotes.
 */
public sealed interface Expression {
    /** The values that need no quotes. */
    List<String> STATES = List.of(Resources.INIT, Resources.DOWN, Resources.UP, Resources.UNKNOWN);

    /** Evaluates the condition with the values of these resources. */
    Truth evaluate(Resources resources);

    /** The resources that the condition names, from left to right. */
    default List<ResourcePattern> patterns() {
        return switch (this) {
            case Compare compare -> List.of(compare.pattern);
            case Match match -> List.of(match.pattern, match.other);
            case Alike alike -> inOrder(alike.left, alike.right);
            case And and -> inOrder(and.left, and.right);
            case Or or -> inOrder(or.left, or.right);
            case Not not -> not.operand.patterns();
        };
    }

    /**
     * Whether the condition is true. A comparison with a resource that is still init makes it
     * false.
     */
    default boolean holds(Resources resources) {
        return evaluate(resources) == Truth.TRUE;
    }

    /** The operators that compare. */
    enum Relation {
        EQUAL("=="),
        DIFFERENT("!=");

        private final String symbol;

        Relation(String symbol) {
            this.symbol = symbol;
        }
    }

    /**
     * Compares resources with a value. {@code tcp.? == down} is true when at least one resource of
     * the class is down, {@code tcp.* == down} when all are down and there is at least one. A
     * resource that is still init cannot be compared, except with init itself. With a wildcard, the
     * other resources decide if they can.
     */
    record Compare(ResourcePattern pattern, Relation relation, String value) implements Expression {
        @Override
        public Truth evaluate(Resources resources) {
            var values = resources.matching(pattern).values();
            if (values.isEmpty()) {
                return Truth.FALSE;
            }
            var decisive = Truth.of(pattern.isAny());
            if (values.stream().map(this::compare).anyMatch(decisive::equals)) {
                return decisive;
            }
            return values.stream().map(this::compare).anyMatch(Truth.NOT_APPLICABLE::equals)
                    ? Truth.NOT_APPLICABLE
                    : decisive.not();
        }

        private Truth compare(String actual) {
            if (actual.equals(Resources.INIT) && !value.equals(Resources.INIT)) {
                return Truth.NOT_APPLICABLE;
            }
            return Truth.of(actual.equals(value) == (relation == Relation.EQUAL));
        }

        @Override
        public String toString() {
            var printed = STATES.contains(value) ? value : '"' + value + '"';
            return pattern + " " + relation.symbol + " " + printed;
        }
    }

    /**
     * Compares resources with the value of another resource. While that one is init, they cannot be
     * compared.
     */
    record Match(ResourcePattern pattern, Relation relation, ResourcePattern other)
            implements Expression {
        @Override
        public Truth evaluate(Resources resources) {
            var value = resources.matching(other).values().iterator().next();
            return value.equals(Resources.INIT)
                    ? Truth.NOT_APPLICABLE
                    : new Compare(pattern, relation, value).evaluate(resources);
        }

        @Override
        public String toString() {
            return pattern + " " + relation.symbol + " " + other;
        }
    }

    /** Compares two conditions: both true or both false, or not. */
    record Alike(Expression left, Relation relation, Expression right) implements Expression {
        @Override
        public Truth evaluate(Resources resources) {
            return left.evaluate(resources)
                    .is(right.evaluate(resources), relation == Relation.EQUAL);
        }

        @Override
        public String toString() {
            return "(" + left + ") " + relation.symbol + " (" + right + ")";
        }
    }

    record And(Expression left, Expression right) implements Expression {
        @Override
        public Truth evaluate(Resources resources) {
            return left.evaluate(resources).and(right.evaluate(resources));
        }

        @Override
        public String toString() {
            return factor(left) + " && " + factor(right);
        }

        private static String factor(Expression side) {
            return side instanceof Or ? "(" + side + ")" : side.toString();
        }
    }

    record Or(Expression left, Expression right) implements Expression {
        @Override
        public Truth evaluate(Resources resources) {
            return left.evaluate(resources).or(right.evaluate(resources));
        }

        @Override
        public String toString() {
            return left + " || " + right;
        }
    }

    record Not(Expression operand) implements Expression {
        @Override
        public Truth evaluate(Resources resources) {
            return operand.evaluate(resources).not();
        }

        @Override
        public String toString() {
            return "!(" + operand + ")";
        }
    }

    /** The comparison {@code resource == value}. The resource is written as in a rule. */
    static Expression equal(String resource, String value) {
        return new Compare(ResourcePattern.parse(resource), Relation.EQUAL, value);
    }

    /**
     * Joins two conditions by {@code &&}. The tree is built from left to right, as the parser
     * builds it, so that both print alike.
     */
    static Expression and(Expression left, Expression right) {
        return right instanceof And(var first, var second)
                ? new And(and(left, first), second)
                : new And(left, right);
    }

    /** Joins two conditions by {@code ||}, from left to right as {@link #and} does. */
    static Expression or(Expression left, Expression right) {
        return right instanceof Or(var first, var second)
                ? new Or(or(left, first), second)
                : new Or(left, right);
    }

    private static List<ResourcePattern> inOrder(Expression left, Expression right) {
        return Stream.concat(left.patterns().stream(), right.patterns().stream()).toList();
    }
}
