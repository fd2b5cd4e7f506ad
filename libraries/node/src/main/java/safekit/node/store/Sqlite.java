package safekit.node.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;
import org.sqlite.SQLiteOpenMode;
import safekit.linux.file.CopyOnWrite;
import safekit.linux.file.FileTree;
import safekit.node.disk.PrivateFile;

/** Opens SQLite files so that a full disk causes errors, and never a crash. */
final class Sqlite {
    /** How SQLite reports that it cannot create or extend a file. */
    private static final Set<Integer> NO_SPACE =
            Set.of(
                    SQLiteErrorCode.SQLITE_FULL.code,
                    SQLiteErrorCode.SQLITE_IOERR.code,
                    SQLiteErrorCode.SQLITE_CANTOPEN.code);

    /** Converts the current row of a result. */
    interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    private Sqlite() {}

    /** Opens a connection for reading. The file must exist. */
    static Connection read(Path file) throws SQLException {
        if (Files.notExists(file)) {
            throw new SQLException(file + " does not exist");
        }
        var config = new SQLiteConfig();
        config.setBusyTimeout(2000);
        config.resetOpenMode(SQLiteOpenMode.CREATE);
        // After a crash, the first reader must roll the journal back.
        config.setReadOnly(Files.notExists(Path.of(file + "-journal")));
        Connection open = connect(config, file.toString());
        try {
            execute(open, "PRAGMA schema_version");
            return open;
        } catch (SQLException e) {
            open.close();
            if (!NO_SPACE.contains(kind(e))) {
                throw e;
            }
        }
        // There is no space for a WAL index or a rollback, so nobody can be writing either. The
        // file itself has all but the latest changes.
        config.setReadOnly(true);
        return connect(config, file.toUri() + "?immutable=1");
    }

    static void update(Connection connection, String text, Object... parameters)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(text)) {
            bind(statement, parameters);
            statement.executeUpdate();
        }
    }

    static <T> List<T> query(Path file, RowReader<T> reader, String text, Object... parameters)
            throws SQLException {
        try (Connection connection = read(file)) {
            return query(connection, reader, text, parameters);
        }
    }

    static <T> List<T> query(
            Connection connection, RowReader<T> reader, String text, Object... parameters)
            throws SQLException {
        var found = new ArrayList<T>();
        try (PreparedStatement statement = connection.prepareStatement(text)) {
            bind(statement, parameters);
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    found.add(reader.read(rows));
                }
            }
        }
        return found;
    }

    private static void bind(PreparedStatement statement, Object[] parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
    }

    static void execute(Connection connection, String text) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(text);
        }
    }

    /**
     * Connects. SQLite first loads its native code, which fails when the directory does not allow
     * programs.
     */
    private static Connection connect(SQLiteConfig config, String file) throws SQLException {
        try {
            return config.createConnection("jdbc:sqlite:" + file);
        } catch (LinkageError unusable) {
            throw new SQLException("SQLite's native code: " + unusable.getMessage(), unusable);
        }
    }

    /** Opens a connection for writing, and creates the file and its tables if they are missing. */
    static Connection write(Path file, List<String> schema) throws SQLException {
        boolean wal;
        try {
            PrivateFile.ensure(file); // A reader could hold SQLite's locks and block all writes.
            wal = !CopyOnWrite.endangersMappings(FileTree.parent(file));
        } catch (IOException e) {
            throw new SQLException("unable to open the database: " + e, e);
        }
        var config = new SQLiteConfig();
        config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL);
        config.setBusyTimeout(5000);
        Connection open = connect(config, file.toString());
        try (Statement statement = open.createStatement()) {
            setJournalMode(statement, wal);
            for (String line : schema) {
                statement.execute(line);
            }
        } catch (SQLException e) {
            open.close();
            throw e;
        }
        return open;
    }

    /**
     * SQLite maps the index of a WAL into memory. Where a full disk would turn that into SIGBUS, it
     * gets the slower rollback journal, which maps nothing.
     */
    private static void setJournalMode(Statement statement, boolean wal) throws SQLException {
        try {
            statement.execute("PRAGMA journal_mode = " + (wal ? "WAL" : "DELETE"));
        } catch (SQLException e) {
            // During an upgrade, a process of an earlier version may have the WAL open.
            if (wal || kind(e) != SQLiteErrorCode.SQLITE_BUSY.code) {
                throw e;
            }
        }
    }

    static boolean corrupt(SQLException e) {
        return kind(e) == SQLiteErrorCode.SQLITE_NOTADB.code
                || kind(e) == SQLiteErrorCode.SQLITE_CORRUPT.code;
    }

    /** The low byte of the result code; the other bytes say where SQLite met the error. */
    static int kind(SQLException e) {
        return e instanceof SQLiteException known ? known.getResultCode().code & 0xff : 0;
    }

    static void deleteJournals(Path file) throws IOException {
        for (String suffix : List.of("-wal", "-shm", "-journal")) {
            Files.deleteIfExists(file.resolveSibling(file.getFileName() + suffix));
        }
    }
}
