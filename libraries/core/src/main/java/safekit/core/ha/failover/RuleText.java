package safekit.core.ha.failover;

import java.util.List;

/**
 * The statements in a text of one of the two rule languages, and what is wrong with the text.
 * Offsets count characters from 0.
 */
public record RuleText(List<Placed> statements, List<Problem> problems) {
    public RuleText {
        statements = List.copyOf(statements);
        problems = List.copyOf(problems);
    }

    /** A statement and the offset where it begins. */
    public record Placed(Statement statement, int offset) {}

    /**
     * Something in the text that cannot be understood, or was probably not meant.
     *
     * @param refused whether the text cannot be used; otherwise this is a warning
     * @param what what is wrong, as the beginning of a sentence
     * @param expected what would be right; may be empty
     * @param word a word that may be misspelt; may be empty
     * @param known the words that are right in its place
     */
    public record Problem(
            int offset,
            boolean refused,
            String what,
            String expected,
            String word,
            List<String> known) {
        public Problem {
            known = List.copyOf(known);
        }
    }
}
