package safekit.node.store;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import safekit.core.diagnostics.problem.Problem;

/**
 * The resources of a module with their history, or the list of a node's installed modules.
 * Thread-safe; writing returns at once.
 */
public final class ResourceStore implements AutoCloseable {
    static final List<String> SCHEMA =
            List.of(
                    "CREATE TABLE IF NOT EXISTS resource(name TEXT PRIMARY KEY,"
                            + " value TEXT NOT NULL, date INTEGER NOT NULL, setter TEXT NOT NULL)",
                    "CREATE TABLE IF NOT EXISTS history(id INTEGER PRIMARY KEY AUTOINCREMENT,"
                            + " name TEXT NOT NULL, value TEXT NOT NULL, date INTEGER NOT NULL,"
                            + " setter TEXT NOT NULL)",
                    "CREATE INDEX IF NOT EXISTS history_name ON history(name, id)");

    private final Path file;
    private final Database database;

    /**
     * A value that a resource was given.
     *
     * @param dateMicros microseconds since 1970
     * @param by who assigned it
     */
    public record Assignment(String name, String value, long dateMicros, String by) {}

    /** An assignment in the history; the ids grow from one to the next. */
    public record HistoryEntry(long id, Assignment assignment) {}

    /** Opens the store for writing. When the file cannot be written, values are lost. */
    public ResourceStore(Path file) {
        this.file = file;
        database =
                new Database(
                        file,
                        SCHEMA,
                        connection ->
                                Retention.apply(
                                        connection,
                                        "history",
                                        Retention.cautiousNow(connection, "history")),
                        Database.Losses.IGNORED);
    }

    /** Stores a value as the current one and in the history. */
    public void put(Assignment assignment) {
        database.offer(connection -> {
            insert(connection, "INSERT OR REPLACE INTO resource", assignment);
            insert(connection, "INSERT INTO history", assignment);
        });
        StoreListeners.report(file, (to, module) -> to.assigned(module, assignment));
    }

    /** Removes the resources of the previous run; their history stays. */
    public void clear() {
        database.offer(connection -> Sqlite.update(connection, "DELETE FROM resource"));
        StoreListeners.report(file, StoreListener::cleared);
    }

    /** Removes a resource; its history stays. */
    public void remove(String name) {
        database.offer(connection ->
                Sqlite.update(connection, "DELETE FROM resource WHERE name = ?", name));
        StoreListeners.report(file, (to, module) -> to.removed(module, name));
    }

    /** Waits until all values that were put before are in the file. */
    public boolean flush(long timeoutMillis) {
        return database.flush(timeoutMillis);
    }

    /** What {@code safekit status} reports while the file cannot be written. */
    public List<Problem> problems(String module) {
        return database.problems(module);
    }

    @Override
    public void close() {
        database.close();
    }

    /** The current values of all resources, by name. */
    public static List<Assignment> current(Path file) throws SQLException {
        String text = "SELECT name, value, date, setter FROM resource ORDER BY name";
        return Sqlite.query(file, ResourceStore::assignment, text);
    }

    /** The values that one resource had, oldest first. */
    public static List<Assignment> history(Path file, String name) throws SQLException {
        String text = "SELECT name, value, date, setter FROM history WHERE name=? ORDER BY id";
        return Sqlite.query(file, ResourceStore::assignment, text, name);
    }

    /**
     * The newest values of one resource with ids below {@code before}, newest first.
     *
     * @param by only those that this component assigned; empty for all
     */
    public static List<HistoryEntry> history(
            Path file, String name, String by, long before, int limit) throws SQLException {
        String text =
                "SELECT name, value, date, setter, id FROM history WHERE name = ?1"
                        + " AND (?2 = '' OR setter = ?2) AND id < ?3 ORDER BY id DESC LIMIT ?4";
        Sqlite.RowReader<HistoryEntry> entry =
                row -> new HistoryEntry(row.getLong(5), assignment(row));
        return Sqlite.query(file, entry, text, name, by, before, limit);
    }

    private static Assignment assignment(ResultSet row) throws SQLException {
        return new Assignment(row.getString(1), row.getString(2), row.getLong(3), row.getString(4));
    }

    private static void insert(Connection connection, String into, Assignment row)
            throws SQLException {
        String text = into + "(name, value, date, setter) VALUES(?, ?, ?, ?)";
        Sqlite.update(connection, text, row.name(), row.value(), row.dateMicros(), row.by());
    }
}
