package safekit.node.admin.support;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import safekit.core.diagnostics.message.CommandLogLine;
import safekit.core.diagnostics.message.LogLine;
import safekit.node.admin.monitoring.LogHandlers;
import safekit.node.home.ModuleHome;
import safekit.node.store.CommandLog;
import safekit.node.store.Dates;
import safekit.node.store.LogEntry;
import safekit.node.store.ModuleLog;
import safekit.node.store.ResourceStore;
import safekit.node.store.ResourceStore.Assignment;

/** Exports the logs and resources of a module and of its node into a dump, as text and CSV. */
record DatabaseExports(ModuleHome module, Path scratch, DumpFiles files) {
    /** About as many rows as fit into a file of a dump. */
    private static final int MAX_ROWS = 50_000;

    private interface Export {
        void from(Path copy) throws SQLException;
    }

    void start() {
        if (Files.notExists(module.log())) {
            files.omit("the module's log", "nothing has been written yet");
        } else {
            startLog();
        }
        start("the command log", module.home().nodeLog(), this::commands);
        start("the module's resources", module.resources(), this::resources);
    }

    private void start(String what, Path database, Export export) {
        files.start(
                what,
                () -> {
                    if (Files.notExists(database)) {
                        files.omit(what, "nothing has been written yet");
                    } else {
                        export.from(DatabaseCopy.of(database, scratch));
                    }
                });
    }

    /** A line as {@code safekit log} prints it. */
    static String line(LogEntry entry) {
        return entry.line().print(Dates.local(entry.dateMicros())) + "\n";
    }

    /** Each file has its own task, so that a slow machine delivers at least the short ones. */
    private void startLog() {
        TimeLimit.Pending<Path> copy = files.prepare(() -> DatabaseCopy.of(module.log(), scratch));
        TimeLimit.Pending<List<LogEntry>> verbose =
                files.prepare(() -> ModuleLog.last(copy.await(), MAX_ROWS, true));
        files.start("why.txt", () -> why(copy.await()));
        files.start(
                "log.txt", () -> addLog("log.txt", ModuleLog.last(copy.await(), MAX_ROWS, false)));
        files.start("logverbose.txt", () -> addLog("logverbose.txt", verbose.await()));
        String table = "csv/logverbose.csv";
        String header = "id,time,level,origin,key,cause,text";
        files.start(table, () -> addTable(table, header, verbose.await(), DatabaseExports::row));
    }

    private void why(Path copy) throws SQLException {
        ModuleLog.Transition last = ModuleLog.transition(copy, Long.MAX_VALUE);
        if (last.state() != 0) {
            files.add(
                    "why.txt",
                    String.join("\n", LogHandlers.explain(module.name(), last).lines()) + "\n");
        }
    }

    private static List<?> row(LogEntry entry) {
        LogLine line = entry.line();
        Instant time = Dates.instant(entry.dateMicros());
        return List.of(
                entry.id(),
                time,
                line.level(),
                line.origin(),
                line.key(),
                entry.cause(),
                line.text());
    }

    private void commands(Path copy) throws SQLException {
        List<CommandLog.Entry> entries = CommandLog.last(copy, MAX_ROWS);
        addText(
                "commandlog.txt",
                entries,
                each -> each.line().print(Dates.local(each.dateMicros())) + "\n");
        addTable(
                "csv/commandlog.csv",
                "id,time,type,module,pid,phase,text",
                entries,
                DatabaseExports::row);
    }

    private static List<?> row(CommandLog.Entry entry) {
        CommandLogLine line = entry.line();
        Instant time = Dates.instant(entry.dateMicros());
        return List.of(
                entry.id(),
                time,
                line.type(),
                line.module(),
                line.pid(),
                line.phase(),
                line.text());
    }

    private void resources(Path copy) throws SQLException {
        String header = "time,name,value,setter";
        List<Assignment> current = ResourceStore.current(copy);
        addTable("csv/resource.csv", header, current, DatabaseExports::row);
        var history = new ArrayList<Assignment>();
        for (Assignment each : current) {
            history.addAll(ResourceStore.history(copy, each.name()));
        }
        history.sort(Comparator.comparingLong(Assignment::dateMicros));
        List<Assignment> newest =
                history.subList(Math.max(0, history.size() - MAX_ROWS), history.size());
        addTable("csv/resourcelog.csv", header, newest, DatabaseExports::row);
    }

    private static List<?> row(Assignment each) {
        return List.of(Dates.instant(each.dateMicros()), each.name(), each.value(), each.by());
    }

    private void addLog(String name, List<LogEntry> entries) {
        addText(name, entries, DatabaseExports::line);
    }

    private <T> void addText(String name, List<T> rows, Function<T, String> line) {
        noteLimit(name, rows);
        files.add(name, rows.stream().map(line).collect(Collectors.joining()));
    }

    private <T> void addTable(
            String name, String header, List<T> rows, Function<T, List<?>> cells) {
        noteLimit(name, rows);
        files.addTable(name, header, rows.stream().map(cells).toList());
    }

    private void noteLimit(String name, List<?> rows) {
        if (rows.size() >= MAX_ROWS) {
            files.omitBeginning(name);
        }
    }
}
