package safekit.node.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/** Keeps tables small: rows older than 30 days go, and the oldest ones above 100,000 rows. */
final class Retention {
    private static final long MAX_AGE_MICROS = Duration.ofDays(30).toNanos() / 1000;
    private static final long MAX_ROWS = 100_000;
    private static final long MAX_ROWS_PER_QUOTA = 10_000;

    private Retention() {}

    /** Cuts a text, so that the limit on rows also limits the size of a table. */
    static String shorten(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        // The end stays, because that is where a command's author is.
        int half = maxLength / 2;
        return text.substring(0, half) + " [...] " + text.substring(text.length() - half);
    }

    /**
     * Like {@link #apply}, for the command log. A line makes way only for newer lines of its own
     * quota. Lines of earlier versions have no quota and stay until they expire.
     */
    static void applyToCommands(Connection connection, long nowMicros) throws SQLException {
        String text =
                """
                DELETE FROM command WHERE date < ? OR id IN (
                    SELECT id FROM (
                        SELECT id, row_number() OVER (PARTITION BY name ORDER BY id DESC) AS age
                        FROM quota)
                    WHERE age > ? AND id <= (SELECT max(id) FROM command) - ?)""";
        Sqlite.update(connection, text, nowMicros - MAX_AGE_MICROS, MAX_ROWS_PER_QUOTA, MAX_ROWS);
    }

    /**
     * Removes the rows that are too old or too many from a table that has the columns id and date.
     */
    static void apply(Connection connection, String table, long nowMicros) throws SQLException {
        String text =
                "DELETE FROM %s WHERE date < ? OR id <= (SELECT max(id) FROM %s) - ?"
                        .formatted(table, table);
        Sqlite.update(connection, text, nowMicros - MAX_AGE_MICROS, MAX_ROWS);
    }
}
