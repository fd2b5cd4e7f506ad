package safekit.node.admin.platform.proxy;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import safekit.core.diagnostics.message.CommandLogLine;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.problem.Problem;
import safekit.node.home.Home;
import safekit.node.store.CommandLog;
import safekit.node.store.Dates;
import safekit.node.store.LogEntry;
import safekit.node.store.ModuleLog;
import safekit.node.store.ResourceStore;

/** Reads and writes logs and resources for safeadmin, in SQLite files. */
public final class StoredRecords implements Records, AutoCloseable {
    private static final List<String> FIRST = List.of("state.local", "state.remote");

    private static final long FLUSH_MILLIS = 1000;

    private final Home home;
    private final CommandLog commands;

    /** Opens the command log of the node. */
    public StoredRecords(Home home) {
        this.home = home;
        commands = new CommandLog(home.nodeLog());
    }

    @Override
    public void commandStarted(CommandLog.Origin origin, String module, long entry, String text) {
        commands.write(CommandLogLine.started(module, entry, text), origin);
    }

    @Override
    public void commandEnded(CommandLog.Origin origin, long entry, int exitCode) {
        commands.write(CommandLogLine.ended(entry, exitCode), origin);
    }

    @Override
    public void clusterEvent(CommandLogLine line) {
        commands.write(line);
    }

    @Override
    public List<Problem> problems() {
        return commands.problems();
    }

    @Override
    public List<CommandLog.Entry> commandLog(int count) throws IOException {
        boolean _ = commands.flush(FLUSH_MILLIS);
        try {
            return CommandLog.last(home.nodeLog(), count);
        } catch (SQLException unreadable) {
            ModuleLog.requireReadable(home.nodeLog());
            return List.of();
        }
    }

    /** The last lines of a module's log; none when it cannot be read. */
    @Override
    public List<LogEntry> log(String module, int count, boolean verbose) {
        try {
            return ModuleLog.last(home.module(module).log(), count, verbose);
        } catch (SQLException unreadable) {
            return List.of();
        }
    }

    @Override
    public List<LogEntry> logAfter(String module, long id, boolean verbose) {
        try {
            return ModuleLog.after(home.module(module).log(), id, verbose);
        } catch (SQLException unreadable) {
            return List.of();
        }
    }

    @Override
    public ModuleLog.Transition transition(String module, long beforeMicros) {
        try {
            return ModuleLog.transition(home.module(module).log(), beforeMicros);
        } catch (SQLException unreadable) {
            return ModuleLog.Transition.NONE;
        }
    }

    /** The last values of a module's resources; none when they cannot be read. */
    @Override
    public List<Resource> resources(String module) {
        try {
            return ResourceStore.current(home.module(module).resources()).stream()
                    .sorted(Comparator.comparing(each -> !FIRST.contains(each.name())))
                    .map(each ->
                            new Resource(
                                    each.name(), each.value(), Dates.toSecond(each.dateMicros())))
                    .toList();
        } catch (SQLException unreadable) {
            return List.of();
        }
    }

    @Override
    public void setResource(String module, String name, String value, String by) {
        try (var store = new ResourceStore(home.module(module).resources())) {
            store.put(new ResourceStore.Assignment(name, value, Dates.nowMicros(), by));
        }
    }

    @Override
    public void print(String module, boolean event, String text) {
        Message message = event ? Message.PRINT_EVENT : Message.PRINT_INFO;
        try (var log = new ModuleLog(home.module(module).log())) {
            log.write(message.line(text), 0);
        }
    }

    @Override
    public void close() {
        commands.close();
    }
}
