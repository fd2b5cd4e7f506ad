package safekit.core.ha.failover;

/**
 * Cuts a text of the failover language into tokens. Labels, resources, states and actions are
 * words; words may contain dots and colons.
 */
final class RuleScanner {
    private static final String SYMBOLS = "()!=&|;<>?*\"'";
    private static final String COMMENT = "/*";
    private static final String COMMENT_END = "*/";

    /** The kinds of token. */
    enum Kind {
        WORD,
        /** A text between quotes, without the quotes. */
        QUOTED,
        SYMBOL,
        /** A comment or quoted text that does not end. */
        OPEN,
        END
    }

    /** A token and the offset of its first character. */
    record Token(Kind kind, String text, int offset) {
        boolean is(Kind other, String word) {
            return kind == other && text.equals(word);
        }

        /** The token as messages show it. */
        String shown() {
            return switch (kind) {
                case END -> "the rules end";
                case OPEN -> "found " + text;
                default -> "found '" + text + "'";
            };
        }
    }

    private final String text;
    private int at;

    RuleScanner(String text) {
        this.text = text;
    }

    /** The next token. At the end of the text each call returns {@link Kind#END}. */
    Token next() {
        while (at < text.length()) {
            if (Character.isWhitespace(text.charAt(at))) {
                at++;
            } else if (text.startsWith(COMMENT, at)) {
                int end = text.indexOf(COMMENT_END, at + COMMENT.length());
                if (end < 0) {
                    return open("a comment without */");
                }
                at = end + COMMENT_END.length();
            } else {
                return token();
            }
        }
        return new Token(Kind.END, "", at);
    }

    private Token token() {
        int begin = at;
        char first = text.charAt(at);
        if (first == '"') {
            int end = text.indexOf('"', at + 1);
            if (end < 0 || text.substring(at, end).contains("\n")) {
                return open("an unterminated string");
            }
            at = end + 1;
            return new Token(Kind.QUOTED, text.substring(begin + 1, end), begin);
        }
        if (SYMBOLS.indexOf(first) >= 0) {
            boolean compares = "!=".indexOf(first) >= 0 && text.startsWith("=", at + 1);
            at += compares || doubled() ? 2 : 1;
            return new Token(Kind.SYMBOL, text.substring(begin, at), begin);
        }
        while (at < text.length() && inWord()) {
            at++;
        }
        at += at > 0 && at < text.length() && wildcard() ? 1 : 0;
        return new Token(Kind.WORD, text.substring(begin, at), begin);
    }

    private boolean inWord() {
        char next = text.charAt(at);
        return !Character.isWhitespace(next)
                && SYMBOLS.indexOf(next) < 0
                && !text.startsWith(COMMENT, at);
    }

    /** Whether the word continues with the wildcard of {@code tcp.?} or {@code tcp.*}. */
    private boolean wildcard() {
        return text.charAt(at - 1) == '.' && "?*".indexOf(text.charAt(at)) >= 0;
    }

    private boolean doubled() {
        return text.startsWith("&&", at) || text.startsWith("||", at);
    }

    private Token open(String what) {
        int begin = at;
        at = text.length();
        return new Token(Kind.OPEN, what, begin);
    }
}
