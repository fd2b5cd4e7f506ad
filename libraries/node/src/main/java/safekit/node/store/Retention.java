package safekit.node.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import safekit.core.base.WallClock;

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
     * The present time for an expiry that nobody has asked for. A gap longer than the rows may live
     * can be a clock that is ahead, so it does not count until the rows after it expire too.
     */
    static long cautiousNow(Connection connection, String table) throws SQLException {
        long nowMicros = Dates.nowMicros();
        String text =
                """
                SELECT CASE WHEN coalesce(min(date) FILTER (WHERE date >= ?1), ?2) - max(date) FILTER (WHERE date < ?1) > ?3
                    THEN max(date) FILTER (WHERE date < ?1) ELSE ?2 END
                FROM %s
                """
                        .formatted(table);
        return Sqlite.query(
                        connection,
                        row -> row.getLong(1),
                        text,
                        nowMicros - MAX_AGE_MICROS,
                        nowMicros,
                        MAX_AGE_MICROS)
                .getFirst();
    }

    /** A row that follows a recent one is recent too, whatever a clock that was behind has said. */
    private static String expired(String table, long nowMicros) {
        return "(date < %2$d AND id < coalesce((SELECT min(id) FROM %1$s WHERE date BETWEEN %2$d AND %3$d), id + 1))"
                .formatted(
                        table,
                        nowMicros - MAX_AGE_MICROS,
                        nowMicros + WallClock.TOLERANCE.toNanos() / 1000);
    }

    /**
     * Like {@link #apply}, for the command log. A line makes way only for newer lines of its own
     * quota. Lines of earlier versions have no quota and stay until they expire.
     */
    static void applyToCommands(Connection connection, long nowMicros) throws SQLException {
        String text =
                """
                DELETE FROM command WHERE %s OR id IN (
                    SELECT id FROM (
                        SELECT id, row_number() OVER (PARTITION BY name ORDER BY id DESC) AS age
                        FROM quota)
                    WHERE age > ? AND id <= (SELECT max(id) FROM command) - ?)\
                """
                        .formatted(expired("command", nowMicros));
        Sqlite.update(connection, text, MAX_ROWS_PER_QUOTA, MAX_ROWS);
    }

    /**
     * Removes the rows that are too old or too many from a table that has the columns id and date.
     */
    static void apply(Connection connection, String table, long nowMicros) throws SQLException {
        String text =
                "DELETE FROM %s WHERE %s OR id <= (SELECT max(id) FROM %s) - ?"
                        .formatted(table, expired(table, nowMicros), table);
        Sqlite.update(connection, text, MAX_ROWS);
    }
}
