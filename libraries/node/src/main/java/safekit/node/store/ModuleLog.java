package safekit.node.store;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.message.Level;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.problem.Problem;
import safekit.linux.file.FileTree;
import safekit.node.systemd.SystemJournal;

/** The log of one module. Thread-safe; writing returns at once. */
public final class ModuleLog implements AutoCloseable {
    static final List<String> SCHEMA =
            List.of(
                    "CREATE TABLE IF NOT EXISTS log(id INTEGER PRIMARY KEY AUTOINCREMENT,"
                            + " date INTEGER NOT NULL, level TEXT NOT NULL, origin TEXT NOT NULL,"
                            + " key INTEGER NOT NULL, text TEXT NOT NULL, cause INTEGER NOT NULL)");
    private static final String COLUMNS = "id, date, level, origin, key, text, cause";
    private static final String NORMAL = "level IN ('C','E','U','S')";

    /** At most so many lines about the other node's state are read for one transition. */
    private static final int MOST_REMOTE = 50;

    private static final int MAX_TEXT_LENGTH = 8000;

    private final Path file;
    private final Database database;
    private final SystemJournal journal;

    /**
     * The lines that led to one state of the module, oldest first.
     *
     * @param state id of the line that reports the state; 0 = there is none
     * @param chain all lines with the same cause, also those after the state
     * @param remote the last lines about the other node's state before it
     */
    public record Transition(long state, List<LogEntry> chain, List<LogEntry> remote) {
        /** For a log that reports no state. */
        public static final Transition NONE = new Transition(0, List.of(), List.of());
    }

    /**
     * Selects lines of a log.
     *
     * @param before only lines with smaller ids
     * @param after only lines with greater ids; when set, the oldest such lines are selected rather
     *     than the newest
     * @param text only lines that contain it, ignoring the case of ASCII letters
     * @param key only lines of this message
     * @param fromMicros only lines of this date or later
     * @param untilMicros only lines of this date or earlier
     */
    public record Selection(
            @Nullable Long before,
            @Nullable Long after,
            int limit,
            Set<Level> levels,
            String text,
            @Nullable Integer key,
            long fromMicros,
            long untilMicros) {

        /** Selects lines of any date. */
        public Selection(
                @Nullable Long before,
                @Nullable Long after,
                int limit,
                Set<Level> levels,
                String text,
                @Nullable Integer key) {
            this(before, after, limit, levels, text, key, Long.MIN_VALUE, Long.MAX_VALUE);
        }
    }

    /** Opens the log for writing. When the file cannot be written, lines are lost. */
    public ModuleLog(Path file) {
        this.file = file;
        journal = SystemJournal.of(FileTree.parent(file).getFileName().toString());
        database =
                new Database(
                        file,
                        SCHEMA,
                        connection ->
                                Retention.apply(
                                        connection,
                                        "log",
                                        Retention.cautiousNow(connection, "log")),
                        (connection, lines, why) ->
                                insert(
                                        connection,
                                        Dates.nowMicros(),
                                        Message.LINES_LOST.line(lines, why),
                                        0));
    }

    /** Writes a line with the current date. */
    public void write(LogLine line, long cause) {
        long date = Dates.nowMicros();
        database.offer(connection -> insert(connection, date, line, cause));
        journal.write(line, cause);
        StoreListeners.report(file, (to, module) -> to.logged(module, date, line, cause));
    }

    /** Waits until all lines that were written before are in the file. */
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

    /** Fails with the cause if this log, or the command log, exists and cannot be read. */
    public static void requireReadable(Path file) throws IOException {
        Database.requireReadable(file);
    }

    /** The last {@code count} lines, oldest first. */
    public static List<LogEntry> last(Path file, int count, boolean verbose) throws SQLException {
        String text =
                "SELECT %s FROM log %s ORDER BY id DESC LIMIT ?"
                        .formatted(COLUMNS, verbose ? "" : "WHERE " + NORMAL);
        return Sqlite.query(file, ModuleLog::entry, text, count).reversed();
    }

    /**
     * The lines after the one with this id, oldest first. It returns 1000 at most; call it again
     * with the last id for more.
     */
    public static List<LogEntry> after(Path file, long id, boolean verbose) throws SQLException {
        String text =
                "SELECT %s FROM log WHERE id > ? %s ORDER BY id LIMIT 1000"
                        .formatted(COLUMNS, verbose ? "" : "AND " + NORMAL);
        return Sqlite.query(file, ModuleLog::entry, text, id);
    }

    /** The line with this id, if the log still has it. */
    public static List<LogEntry> withId(Path file, long id) throws SQLException {
        return Sqlite.query(
                file, ModuleLog::entry, "SELECT %s FROM log WHERE id = ?".formatted(COLUMNS), id);
    }

    /** The selected lines, newest first. */
    public static List<LogEntry> select(Path file, Selection selection) throws SQLException {
        String levels = selection.levels().stream().map(Level::name).collect(Collectors.joining());
        String text =
                """
                SELECT %s FROM log WHERE id < ?1 AND id > ?2 AND instr(?3, level) > 0
                AND instr(lower(text), lower(?4)) > 0 AND (?5 < 0 OR key = ?5)
                AND date BETWEEN ?7 AND ?8
                ORDER BY id %s LIMIT ?6\
                """
                        .formatted(COLUMNS, selection.after() == null ? "DESC" : "ASC");
        List<LogEntry> entries =
                Sqlite.query(
                        file,
                        ModuleLog::entry,
                        text,
                        Objects.requireNonNullElse(selection.before(), Long.MAX_VALUE),
                        Objects.requireNonNullElse(selection.after(), 0L),
                        levels,
                        selection.text(),
                        Objects.requireNonNullElse(selection.key(), -1),
                        selection.limit(),
                        selection.fromMicros(),
                        selection.untilMicros());
        return selection.after() == null ? entries : entries.reversed();
    }

    /**
     * The last transition that began before a date, by its last state before that date.
     *
     * @param beforeMicros microseconds since 1970
     */
    public static Transition transition(Path file, long beforeMicros) throws SQLException {
        return transition(file, "date", beforeMicros);
    }

    /** The transition to the state that the module had when this line had been written. */
    public static Transition transitionAt(Path file, long id) throws SQLException {
        return transition(file, "id", id + 1);
    }

    /**
     * All queries must see the same lines. Between two connections, the log may be cleaned, or its
     * WAL may become unreadable on a full disk.
     */
    private static Transition transition(Path file, String column, long limit) throws SQLException {
        try (Connection connection = Sqlite.read(file)) {
            Sqlite.execute(connection, "BEGIN");
            return transition(connection, column, limit);
        }
    }

    private static Transition transition(Connection log, String column, long limit)
            throws SQLException {
        String before = "SELECT %s FROM log WHERE key = %d AND %s < ? ORDER BY id DESC LIMIT %d";
        int local = Message.LOCAL_STATE.key();
        var states =
                Sqlite.query(
                        log, ModuleLog::entry, before.formatted(COLUMNS, local, column, 1), limit);
        if (states.isEmpty()) {
            return Transition.NONE;
        }
        LogEntry state = states.getFirst();
        String following = "SELECT %s FROM log WHERE cause = ? ORDER BY id".formatted(COLUMNS);
        List<LogEntry> chain =
                state.cause() == 0
                        ? states
                        : Sqlite.query(log, ModuleLog::entry, following, state.cause());
        int remote = Message.REMOTE_STATE.key();
        long end = chain.getLast().id();
        var others =
                Sqlite.query(
                        log,
                        ModuleLog::entry,
                        before.formatted(COLUMNS, remote, "id", MOST_REMOTE),
                        end);
        return new Transition(state.id(), chain, others.reversed());
    }

    private static void insert(Connection connection, long date, LogLine line, long cause)
            throws SQLException {
        String insert =
                "INSERT INTO log(date, level, origin, key, text, cause) VALUES(?, ?, ?, ?, ?, ?)";
        String text = Retention.shorten(line.text(), MAX_TEXT_LENGTH);
        Sqlite.update(
                connection,
                insert,
                date,
                line.level().name(),
                line.origin(),
                line.key(),
                text,
                cause);
    }

    private static LogEntry entry(ResultSet row) throws SQLException {
        var line =
                new LogLine(
                        Level.valueOf(row.getString(3)),
                        row.getString(4),
                        row.getInt(5),
                        row.getString(6));
        return new LogEntry(row.getLong(1), row.getLong(2), line, row.getLong(7));
    }
}
