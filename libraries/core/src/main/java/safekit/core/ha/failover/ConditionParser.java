package safekit.core.ha.failover;

import java.util.List;
import safekit.core.ha.failover.Expression.Compare;
import safekit.core.ha.failover.Expression.Relation;
import safekit.core.ha.failover.RuleParser.Unreadable;
import safekit.core.ha.failover.RuleScanner.Kind;
import safekit.core.ha.failover.RuleScanner.Token;

/**
 * Reads the condition of a rule. {@code !} binds strongest, then {@code ==} and {@code !=}, then
 * {@code &&}, then {@code ||}. A resource alone means that it is up.
 */
final class ConditionParser {
    /** The maximum nesting depth of parentheses and negations. */
    private static final int DEPTH_MAX = 100;

    /**
     * How many operands a condition may have. Evaluation and printing call themselves for each
     * operand, so a longer condition could exhaust the stack.
     */
    private static final int OPERANDS_MAX = 500;

    private static final String OPERAND_EXPECTED =
            "a resource as in tcp.web, or one of init, down, up, unknown";

    private final RuleParser tokens;
    private int depth;
    private int operands;

    /** What stands on one side of an operator. */
    private sealed interface Operand {
        /** A resource, or {@code cluster()}. */
        record Resource(ResourcePattern pattern) implements Operand {}

        /** A state such as {@code down}, or a text between quotes. */
        record State(String value) implements Operand {}

        /** Something that is true or false by itself. */
        record Condition(Expression expression) implements Operand {}
    }

    ConditionParser(RuleParser tokens) {
        this.tokens = tokens;
    }

    /** Reads a whole condition. */
    Expression condition() throws Unreadable {
        Token first = tokens.peek();
        return truth(either(), first);
    }

    private Operand either() throws Unreadable {
        Token first = tokens.peek();
        Operand left = both();
        while (tokens.accept(Kind.SYMBOL, "||")) {
            Token second = tokens.peek();
            Expression right = truth(both(), second);
            left = new Operand.Condition(Expression.or(truth(left, first), right));
        }
        return left;
    }

    private Operand both() throws Unreadable {
        Token first = tokens.peek();
        Operand left = comparison();
        while (tokens.accept(Kind.SYMBOL, "&&")) {
            Token second = tokens.peek();
            Expression right = truth(comparison(), second);
            left = new Operand.Condition(Expression.and(truth(left, first), right));
        }
        return left;
    }

    private Operand comparison() throws Unreadable {
        Token first = tokens.peek();
        Operand left = operand();
        while (true) {
            Relation relation;
            if (tokens.accept(Kind.SYMBOL, "==")) {
                relation = Relation.EQUAL;
            } else if (tokens.accept(Kind.SYMBOL, "!=")) {
                relation = Relation.DIFFERENT;
            } else {
                return left;
            }
            Token second = tokens.peek();
            left = new Operand.Condition(compare(left, first, relation, operand(), second));
        }
    }

    private Expression compare(
            Operand left, Token first, Relation relation, Operand right, Token second)
            throws Unreadable {
        if (left instanceof Operand.State && !(right instanceof Operand.State)) {
            return compare(right, second, relation, left, first);
        }
        if (left instanceof Operand.Resource(var pattern)) {
            if (right instanceof Operand.State(var value)) {
                return new Compare(pattern, relation, value);
            }
            if (right instanceof Operand.Resource(var other)) {
                if (pattern.isWildcard() && other.isWildcard()) {
                    throw new Unreadable(
                            second, "one resource, because the other side means many", List.of());
                }
                return other.isWildcard()
                        ? new Expression.Match(other, relation, pattern)
                        : new Expression.Match(pattern, relation, other);
            }
        }
        return new Expression.Alike(truth(left, first), relation, truth(right, second));
    }

    private Operand operand() throws Unreadable {
        Token at = tokens.peek();
        if (++operands > OPERANDS_MAX || depth >= DEPTH_MAX) {
            throw new Unreadable(
                    at.offset(),
                    "a condition is too long",
                    "at most %d operands, and %d parentheses within each other"
                            .formatted(OPERANDS_MAX, DEPTH_MAX));
        }
        depth++;
        try {
            if (tokens.accept(Kind.SYMBOL, "!")) {
                Token negated = tokens.peek();
                return new Operand.Condition(new Expression.Not(truth(operand(), negated)));
            }
            if (tokens.accept(Kind.SYMBOL, "(")) {
                Operand inner = either();
                tokens.expect(Kind.SYMBOL, ")");
                return inner;
            }
            return atom(at);
        } finally {
            depth--;
        }
    }

    private Operand atom(Token at) throws Unreadable {
        if (at.kind() == Kind.QUOTED && !at.text().isBlank()) {
            return new Operand.State(tokens.take().text());
        }
        if (at.kind() != Kind.WORD) {
            throw new Unreadable(at, OPERAND_EXPECTED, List.of());
        }
        tokens.take();
        if (Expression.STATES.contains(at.text())) {
            return new Operand.State(at.text());
        }
        if (at.text().equals("cluster")) {
            tokens.expect(Kind.SYMBOL, "(");
            tokens.expect(Kind.SYMBOL, ")");
            return new Operand.Resource(ResourcePattern.CLUSTER);
        }
        ResourcePattern pattern = ResourcePattern.read(at.text());
        if (pattern == null) {
            throw new Unreadable(at, OPERAND_EXPECTED, Expression.STATES);
        }
        return new Operand.Resource(pattern);
    }

    /**
     * Takes an operand where only a condition makes sense: a resource alone means that it is up, a
     * state alone is an error.
     */
    private static Expression truth(Operand operand, Token at) throws Unreadable {
        return switch (operand) {
            case Operand.Condition(var expression) -> expression;
            case Operand.Resource(var pattern) ->
                    new Compare(pattern, Relation.EQUAL, Resources.UP);
            case Operand.State(var value) ->
                    throw new Unreadable(
                            at.offset(),
                            "found the state '" + value + "' where a condition belongs",
                            "a state is compared with a resource, as in tcp.web == " + value);
        };
    }
}
