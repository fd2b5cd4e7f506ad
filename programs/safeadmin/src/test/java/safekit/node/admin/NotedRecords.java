package safekit.node.admin;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import safekit.core.diagnostics.message.CommandLogLine;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.store.CommandLog;
import safekit.node.store.LogEntry;
import safekit.node.store.ModuleLog;

/**
 * Keeps only the command log: the text of each command that began, and the exit code of each that
 * ended.
 */
public final class NotedRecords implements Records {
    public final List<String> commands = new CopyOnWriteArrayList<>();

    public NotedRecords() {}

    @Override
    public void commandStarted(CommandLog.Origin origin, String module, long entry, String text) {
        commands.add(text);
    }

    @Override
    public void commandEnded(CommandLog.Origin origin, long entry, int exitCode) {
        commands.add("" + exitCode);
    }

    @Override
    public void clusterEvent(CommandLogLine line) {}

    @Override
    public List<CommandLog.Entry> commandLog(int count) {
        return List.of();
    }

    @Override
    public List<LogEntry> log(String module, int count, boolean verbose) {
        return List.of();
    }

    @Override
    public List<LogEntry> logAfter(String module, long id, boolean verbose) {
        return List.of();
    }

    @Override
    public ModuleLog.Transition transition(String module, long beforeMicros) {
        return ModuleLog.Transition.NONE;
    }

    @Override
    public List<Resource> resources(String module) {
        return List.of();
    }

    @Override
    public void setResource(String module, String name, String value, String by) {}

    @Override
    public void print(String module, boolean event, String text) {}
}
