package safekit.node.store;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import safekit.api.Caller;
import safekit.core.diagnostics.message.CommandLogLine;
import safekit.core.diagnostics.problem.Problem;
import safekit.node.systemd.SystemJournal;

/** The log of a node: one line for each command that changes something. Thread-safe. */
public final class CommandLog implements AutoCloseable {
    static final List<String> SCHEMA =
            List.of(
                    "CREATE TABLE IF NOT EXISTS command(id INTEGER PRIMARY KEY AUTOINCREMENT,"
                            + " date INTEGER NOT NULL, type TEXT NOT NULL, module TEXT NOT NULL,"
                            + " pid INTEGER NOT NULL, phase TEXT NOT NULL, text TEXT NOT NULL)",
                    // A table of its own, so that earlier versions can still use the file.
                    "CREATE TABLE IF NOT EXISTS quota(id INTEGER PRIMARY KEY, name TEXT NOT NULL)",
                    "CREATE INDEX IF NOT EXISTS quota_name ON quota(name, id DESC)",
                    "CREATE TRIGGER IF NOT EXISTS command_deleted AFTER DELETE ON command"
                            + " BEGIN DELETE FROM quota WHERE id = old.id; END");

    private static final int MAX_TEXT_LENGTH = 2000;

    /** A refused command may name any module. */
    private static final int MAX_MODULE_LENGTH = 256;

    /** The quota of the lines that safeadmin writes by itself. */
    private static final String EVENTS = "";

    private final Database database;
    private final SystemJournal journal = SystemJournal.of("");

    /**
     * Who has run what. Each pair has a quota of lines, so that a flood of commands displaces
     * neither another user's lines nor other commands of the same user.
     *
     * @param user the authenticated caller, never a name that the caller has chosen
     */
    public record Origin(String user, String operation) {
        /** A web user has one quota, from whatever address. */
        String quota() {
            int web = user.indexOf(Caller.AT_WEB);
            return operation + " " + (web < 0 ? user : user.substring(0, web) + Caller.AT_WEB);
        }
    }

    /**
     * A stored line.
     *
     * @param id grows from line to line
     * @param dateMicros microseconds since 1970
     */
    public record Entry(long id, long dateMicros, CommandLogLine line) {}

    /** Opens the log for writing. When the file cannot be written, lines are lost. */
    public CommandLog(Path file) {
        database =
                new Database(
                        file,
                        SCHEMA,
                        connection ->
                                Retention.applyToCommands(
                                        connection, Retention.cautiousNow(connection, "command")),
                        (connection, lines, why) ->
                                insert(
                                        connection,
                                        Dates.nowMicros(),
                                        CommandLogLine.lost(lines, why),
                                        EVENTS));
    }

    /** Writes an event of the cluster. */
    public void write(CommandLogLine line) {
        store(line, EVENTS);
    }

    /** Writes the start or end of a command, also to the system journal. */
    public void write(CommandLogLine line, Origin origin) {
        String text = Retention.shorten(line.text(), MAX_TEXT_LENGTH);
        String module = Retention.shorten(line.module(), MAX_MODULE_LENGTH);
        var limited = new CommandLogLine(line.type(), module, line.pid(), line.phase(), text);
        store(limited, origin.quota());
        journal.write(limited, origin.user());
    }

    private void store(CommandLogLine line, String quota) {
        long date = Dates.nowMicros();
        database.offer(connection -> insert(connection, date, line, quota));
    }

    /** Waits until all lines that were written before are in the file. */
    public boolean flush(long timeoutMillis) {
        return database.flush(timeoutMillis);
    }

    /** What {@code safekit status} reports while the file cannot be written. */
    public List<Problem> problems() {
        return database.problems("");
    }

    @Override
    public void close() {
        database.close();
    }

    /** The last lines, oldest first. */
    public static List<Entry> last(Path file, int count) throws SQLException {
        String text =
                "SELECT id, date, type, module, pid, phase, text FROM command ORDER BY id DESC LIMIT ?";
        return Sqlite.query(file, CommandLog::entry, text, count).reversed();
    }

    private static Entry entry(ResultSet row) throws SQLException {
        var line =
                new CommandLogLine(
                        row.getString(3),
                        row.getString(4),
                        row.getLong(5),
                        row.getString(6),
                        row.getString(7));
        return new Entry(row.getLong(1), row.getLong(2), line);
    }

    private static void insert(Connection connection, long date, CommandLogLine line, String quota)
            throws SQLException {
        String text =
                "INSERT INTO command(date, type, module, pid, phase, text) VALUES(?, ?, ?, ?, ?, ?)";
        Sqlite.update(
                connection,
                text,
                date,
                line.type(),
                line.module(),
                line.pid(),
                line.phase(),
                line.text());
        Sqlite.update(connection, "INSERT INTO quota VALUES(last_insert_rowid(), ?)", quota);
    }
}
