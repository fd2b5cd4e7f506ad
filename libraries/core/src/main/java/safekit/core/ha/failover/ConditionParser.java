package safekit.core.ha.failover;

import java.util.List;
import safekit.core.ha.failover.Expression.Compare;
import safekit.core.ha.failover.Expression.Relation;
import safekit.core.ha.failover.RuleParser.SyntaxError;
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
    Expression condition() throws SyntaxError {
        Token first = tokens.peek();
        return asCondition(disjunction(), first);
    }

    private Operand disjunction() throws SyntaxError {
        Token first = tokens.peek();
        Operand left = conjunction();
        while (tokens.accept(Kind.SYMBOL, "||")) {
            Token second = tokens.peek();
            Expression right = asCondition(conjunction(), second);
            left = new Operand.Condition(Expression.or(asCondition(left, first), right));
        }
        return left;
    }

    private Operand conjunction() throws SyntaxError {
        Token first = tokens.peek();
        Operand left = comparison();
        while (tokens.accept(Kind.SYMBOL, "&&")) {
            Token second = tokens.peek();
            Expression right = asCondition(comparison(), second);
            left = new Operand.Condition(Expression.and(asCondition(left, first), right));
        }
        return left;
    }

    private Operand comparison() throws SyntaxError {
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
            throws SyntaxError {
        if (left instanceof Operand.State && !(right instanceof Operand.State)) {
            return compare(right, second, relation, left, first);
        }
        if (left instanceof Operand.Resource(var pattern)) {
            if (right instanceof Operand.State(var value)) {
                return new Compare(pattern, relation, value);
            }
            if (right instanceof Operand.Resource(var other)) {
                if (pattern.isWildcard() && other.isWildcard()) {
                    throw new SyntaxError(
                            second, "one resource, because the other side means many", List.of());
                }
                return other.isWildcard()
                        ? new Expression.Match(other, relation, pattern)
                        : new Expression.Match(pattern, relation, other);
            }
        }
        return new Expression.Alike(asCondition(left, first), relation, asCondition(right, second));
    }

    private Operand operand() throws SyntaxError {
        Token at = tokens.peek();
        if (++operands > OPERANDS_MAX || depth >= DEPTH_MAX) {
            throw new SyntaxError(
                    at.offset(),
                    "a condition is too long",
                    "at most %d operands, and %d parentheses within each other"
                            .formatted(OPERANDS_MAX, DEPTH_MAX));
        }
        depth++;
        try {
            if (tokens.accept(Kind.SYMBOL, "!")) {
                Token negated = tokens.peek();
                return new Operand.Condition(new Expression.Not(asCondition(operand(), negated)));
            }
            if (tokens.accept(Kind.SYMBOL, "(")) {
                Operand inner = disjunction();
                tokens.expect(Kind.SYMBOL, ")");
                return inner;
            }
            return atom(at);
        } finally {
            depth--;
        }
    }

    private Operand atom(Token at) throws SyntaxError {
        if (at.kind() == Kind.QUOTED && !at.text().isBlank()) {
            return new Operand.State(tokens.take().text());
        }
        if (at.kind() != Kind.WORD) {
            throw new SyntaxError(at, OPERAND_EXPECTED, List.of());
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
            throw new SyntaxError(at, OPERAND_EXPECTED, Expression.STATES);
        }
        return new Operand.Resource(pattern);
    }

    /**
     * Takes an operand where only a condition makes sense: a resource alone means that it is up, a
     * state alone is an error.
     */
    private static Expression asCondition(Operand operand, Token at) throws SyntaxError {
        return switch (operand) {
            case Operand.Condition(var expression) -> expression;
            case Operand.Resource(var pattern) ->
                    new Compare(pattern, Relation.EQUAL, Resources.UP);
            case Operand.State(var value) ->
                    throw new SyntaxError(
                            at.offset(),
                            "found the state '" + value + "' where a condition belongs",
                            "a state is compared with a resource, as in tcp.web == " + value);
        };
    }
}
