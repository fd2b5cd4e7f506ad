package safekit.core.diagnostics.message;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Picks the lines of an application's log that explain a failure. Every role and every notification
 * target receives them, so lines that report no error are never picked.
 */
public final class ErrorLines {
    private static final int MAX_LINES = 3;
    private static final int MAX_LENGTH = 400;

    private static final String SEVERE_WORDS =
            "fatal|panic|emerg|crit(ical)?|\\w*error|\\w*exception|erreur|fehler";
    private static final Predicate<String> SEVERE = words(SEVERE_WORDS);
    private static final Predicate<String> FAILURE =
            words(
                    SEVERE_WORDS
                            + "|fail(ed|ure|s)?|cannot|can't|could not|couldn't|unable|invalid|unknown|bad"
                            + "|unrecognized|unexpected|denied|refused|missing|corrupt(ed)?|must be|no such"
                            + "|not found|does not exist|no space|in use|(line|ligne|zeile) \\d+");

    /** Routine messages, and lines that repeat a query or a setting, which may hold a secret. */
    private static final Predicate<String> IGNORED =
            Pattern.compile(
                            "(?i:[\\[:](note|notice|info|warn|warning)])|\\b(INFO|DEBUG|WARN|WARNING|STATEMENT)\\b"
                                    + "|statement: |>>> |system is (starting up|shutting down)|^pg_ctl: could not start"
                                    + "|^Error: \\S*/pg_ctl .* exited with status"
                                    + "|LOG: +(invalid record length|invalid magic number|unexpected pageaddr)")
                    .asPredicate();

    /** PostgreSQL puts two spaces after the severity; nginx and Apache name the client. */
    private static final Predicate<String> CLIENT =
            Pattern.compile(
                            "\\b(ERROR|ERREUR|FEHLER|D[EÉ]TAIL|CONTEXTE?|QUERY) ?: {2}|, client: |\\[client "
                                    + "|authentication failed for user|terminating connection")
                    .asPredicate();

    private static final Predicate<String> FROM_SYSTEMD =
            Pattern.compile("^\\S+ \\S+ systemd\\[1]: ").asPredicate();

    private static final Pattern JOURNAL_PREFIX =
            Pattern.compile("^\\d{4}-\\S+T\\S+ \\S+ \\S+\\[\\d+]: ");

    /** A timestamp with its zone and process id. pg_ctl writes its progress into the same line. */
    private static final Pattern TIMESTAMP =
            Pattern.compile(
                    "^(waiting for server to start)?\\.*\\d{4}[-/]\\d\\d[-/]\\d\\d[ T]+[\\d:.,+Z-]+"
                            + "( \\S+(?= \\[\\d+]))?( \\[\\d+])? ");

    /** The message of an uncaught exception may repeat a client's data. */
    private static final Pattern PHP_ERROR =
            Pattern.compile(
                    "(PHP (Parse|Fatal) error: ++(?!Uncaught (?!(Parse)?Error:)).*? in /\\S+?( on line |:)\\d+)");

    private static final Pattern COLOR = Pattern.compile("\\e\\[[\\d;]*m");

    private ErrorLines() {}

    private static Predicate<String> words(String alternatives) {
        // A file name such as /var/log/error.log is no error.
        return Pattern.compile("(?i)(?<![\\w/-])(" + alternatives + ")\\b(?!\\.\\w)").asPredicate();
    }

    /** The error lines of this log as one short line; empty if it has none. */
    public static String quote(String log) {
        List<String> errors = errors(log, FROM_SYSTEMD.negate());
        if (errors.isEmpty()) {
            errors = errors(log, FROM_SYSTEMD);
        }
        // The first severe error is usually the cause, and the line before it often has the
        // details.
        int last = Math.max(0, errors.size() - MAX_LINES);
        long beforeSevere = errors.stream().takeWhile(SEVERE.negate()).count();
        String text =
                errors.stream()
                        .skip(Math.clamp(beforeSevere - 1, 0, last))
                        .limit(MAX_LINES)
                        .collect(Collectors.joining(" / "));
        return text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH - 3) + "..." : text;
    }

    /** Whether a server's log line is about one client's request, whose data it may repeat. */
    public static boolean concernsClient(String line) {
        return CLIENT.test(line);
    }

    /**
     * Reduces a web server's line about a PHP script that does not compile or load to that error.
     */
    public static String withoutRequest(String line) {
        return PHP_ERROR
                .matcher(line)
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElse(line);
    }

    /** The line without colors and other control characters, which a terminal would execute. */
    public static String printable(String line) {
        return COLOR.matcher(line).replaceAll("").replaceAll("[\\p{Cc}&&[^\\t]]", " ");
    }

    private static List<String> errors(String log, Predicate<String> source) {
        return log.lines()
                .filter(source)
                .map(ErrorLines::message)
                .filter(FAILURE.and(IGNORED.negate()))
                .distinct()
                .toList();
    }

    private static String message(String line) {
        String logged = JOURNAL_PREFIX.matcher(printable(line)).replaceFirst("");
        return TIMESTAMP.matcher(logged).replaceFirst("").replaceAll("\\s+", " ").strip();
    }
}
