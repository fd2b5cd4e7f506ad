package safekit.node.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * Deletes rows from a database on request, and returns when they are gone. Another process may have
 * the database open. Ids are never used twice, because readers follow the logs by id.
 */
public final class Cleanup {
    public static final Cleanup COMMAND_LOG = new Cleanup(CommandLog.SCHEMA, "command");
    public static final Cleanup MODULE_LOG = new Cleanup(ModuleLog.SCHEMA, "log");
    public static final Cleanup RESOURCES = new Cleanup(ResourceStore.SCHEMA, "history");

    private final List<String> schema;
    private final String table;

    private Cleanup(List<String> schema, String table) {
        this.schema = schema;
        this.table = table;
    }

    /** Applies the {@link Retention} limits. */
    public void deleteExpired(Path file) throws IOException {
        if (Files.notExists(file)) {
            return;
        }
        try (Connection connection = open(file)) {
            if (this == COMMAND_LOG) {
                Retention.applyToCommands(connection, Dates.nowMicros());
            } else {
                Retention.apply(connection, table, Dates.nowMicros());
            }
        } catch (SQLException e) {
            throw failure(file, e);
        }
    }

    /**
     * Deletes the log or the history, and frees its disk space.
     *
     * @return false if the file is corrupt, and must be {@link #replace replaced} instead
     */
    public boolean empty(Path file) throws IOException {
        Files.deleteIfExists(file.resolveSibling(file.getFileName() + Database.CORRUPT));
        try (Connection connection = open(file);
                Statement statement = connection.createStatement()) {
            statement.execute("DELETE FROM " + table);
            statement.execute("VACUUM");
            statement.execute("PRAGMA wal_checkpoint(TRUNCATE)");
            return true;
        } catch (SQLException e) {
            if (Sqlite.corrupt(e)) {
                return false;
            }
            throw failure(file, e);
        }
    }

    /**
     * Replaces a file that nobody has open with an empty database. The last id of a corrupt file is
     * unknown, so the new ids continue from the time in milliseconds, which is greater.
     */
    public void replace(Path file) throws IOException {
        Sqlite.deleteJournals(file);
        Files.deleteIfExists(file);
        try (Connection connection = open(file);
                Statement statement = connection.createStatement()) {
            statement.execute(
                    "INSERT INTO sqlite_sequence(name, seq) VALUES('%s', %d)"
                            .formatted(table, Dates.nowMicros() / 1000));
        } catch (SQLException e) {
            throw failure(file, e);
        }
    }

    private Connection open(Path file) throws SQLException {
        Database.awaitThaw(file);
        return Sqlite.write(file, schema);
    }

    private static IOException failure(Path file, SQLException cause) {
        return new IOException(file + " cannot be cleaned: " + cause.getMessage(), cause);
    }
}
