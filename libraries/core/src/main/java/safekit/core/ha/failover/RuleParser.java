package safekit.core.ha.failover;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import safekit.core.ha.failover.RuleScanner.Kind;
import safekit.core.ha.failover.RuleScanner.Token;
import safekit.core.ha.failover.RuleText.Placed;
import safekit.core.ha.failover.RuleText.Problem;

/**
 * Reads the failover language. A statement that {@link Statement#text} has printed comes out the
 * same. After an error the parser continues behind the next semicolon, so that users see all errors
 * at once.
 */
public final class RuleParser {
    private static final int PROBLEMS_MAX = 20;
    private static final List<String> ACTIONS =
            Stream.of(RuleAction.values())
                    .filter(action -> action != RuleAction.wakeup)
                    .map(RuleAction::name)
                    .toList();
    private static final String ACTION_EXPECTED =
            "stop(), wait(), stopstart(), swap(), restart() or rfs.uptodate=up";

    private final RuleScanner scanner;
    private final List<Placed> statements = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    private Token token;

    /** Thrown where a statement cannot be understood. */
    static final class SyntaxError extends Exception {
        private static final long serialVersionUID = 1;
        private final transient Problem problem;

        SyntaxError(Token at, String expected, List<String> known) {
            this(new Problem(at.offset(), true, at.shown(), expected, at.text(), known));
        }

        SyntaxError(int offset, String what, String expected) {
            this(new Problem(offset, true, what, expected, "", List.of()));
        }

        private SyntaxError(Problem problem) {
            super(problem.what(), null, false, false);
            this.problem = problem;
        }
    }

    private RuleParser(String text) {
        scanner = new RuleScanner(text);
        token = scanner.next();
    }

    /** Reads a text and returns its statements and problems. */
    public static RuleText parse(String text) {
        RuleParser parser = new RuleParser(text);
        while (parser.token.kind() != Kind.END && parser.problems.size() < PROBLEMS_MAX) {
            parser.next();
        }
        return new RuleText(parser.statements, parser.problems);
    }

    private void next() {
        int offset = token.offset();
        try {
            statements.add(new Placed(statement(), offset));
        } catch (SyntaxError unreadable) {
            problems.add(unreadable.problem);
            while (token.kind() != Kind.END && !accept(Kind.SYMBOL, ";")) {
                take();
            }
        }
    }

    private Statement statement() throws SyntaxError {
        Token first = word(Statement.LABEL_EXPECTED + ", as in label: if (...) then restart();");
        boolean prefix = token.kind() == Kind.WORD && !token.text().startsWith(":");
        if (prefix && first.text().equals(Statement.DISABLE)) {
            String label = label(take());
            expect(Kind.SYMBOL, ";");
            return new Statement.Disable(label);
        }
        boolean checker = prefix && first.text().equals(Statement.CHECKER);
        String label = labelAndIf(checker ? take() : first);
        expect(Kind.SYMBOL, "(");
        Expression condition = new ConditionParser(this).condition();
        expect(Kind.SYMBOL, ")");
        expect(Kind.WORD, "then");
        Statement statement = action(label, checker, condition);
        expect(Kind.SYMBOL, ";");
        return statement;
    }

    /** Reads {@code label: if} with any blanks between. A label may contain colons itself. */
    private String labelAndIf(Token first) throws SyntaxError {
        boolean apart = token.kind() == Kind.WORD && token.text().startsWith(":");
        String words = first.text() + (apart ? take().text() : "");
        int colon = words.lastIndexOf(':');
        String behind = words.substring(colon + 1);
        if (colon <= 0 || !(behind.isEmpty() || behind.equals("if"))) {
            throw new SyntaxError(token, "':' after the label " + first.text(), List.of());
        }
        if (behind.isEmpty()) {
            expect(Kind.WORD, "if");
        }
        return label(new Token(Kind.WORD, words.substring(0, colon), first.offset()));
    }

    private static String label(Token word) throws SyntaxError {
        if (!Statement.LABEL.matcher(word.text()).matches()) {
            throw new SyntaxError(word, Statement.LABEL_EXPECTED, List.of());
        }
        return word.text();
    }

    private Statement action(String label, boolean checker, Expression condition)
            throws SyntaxError {
        Token action = word(ACTION_EXPECTED);
        if (action.text().equals(Assignment.RESOURCE) && !checker) {
            expect(Kind.SYMBOL, "=");
            expect(Kind.WORD, Resources.UP);
            return new Assignment(label, condition, Assignment.RESOURCE, Resources.UP);
        }
        if (!ACTIONS.contains(action.text())) {
            throw new SyntaxError(action, ACTION_EXPECTED, ACTIONS);
        }
        expect(Kind.SYMBOL, "(");
        expect(Kind.SYMBOL, ")");
        return new Rule(
                label,
                checker ? Rule.Group.CHECKER : Rule.Group.USER,
                condition,
                RuleAction.valueOf(action.text()));
    }

    // ---- tokens, also for ConditionParser

    Token peek() {
        return token;
    }

    Token take() {
        Token taken = token;
        token = scanner.next();
        return taken;
    }

    boolean accept(Kind kind, String text) {
        boolean there = token.is(kind, text);
        if (there) {
            take();
        }
        return there;
    }

    void expect(Kind kind, String text) throws SyntaxError {
        if (!accept(kind, text)) {
            throw new SyntaxError(token, "'" + text + "'", List.of(text));
        }
    }

    private Token word(String expected) throws SyntaxError {
        if (token.kind() != Kind.WORD) {
            throw new SyntaxError(token, expected, List.of());
        }
        return take();
    }
}
