package safekit.node.admin.platform.proxy;

import java.io.IOException;
import java.util.List;
import safekit.core.diagnostics.message.CommandLogLine;
import safekit.core.diagnostics.problem.Problem;
import safekit.node.store.CommandLog;
import safekit.node.store.LogEntry;
import safekit.node.store.ModuleLog;

/** The logs and resources on the disk, as far as safeadmin reads and writes them itself. */
public interface Records {
    /**
     * Writes to the command log that a command begins.
     *
     * @param module may be empty
     */
    void commandStarted(CommandLog.Origin origin, String module, long entry, String text);

    /** Writes to the command log that the command has ended. */
    void commandEnded(CommandLog.Origin origin, long entry, int exitCode);

    /** Writes to the command log that modules of a node have changed. */
    void clusterEvent(CommandLogLine line);

    /** The last lines of the command log, oldest first. */
    List<CommandLog.Entry> commandLog(int count) throws IOException;

    /** What {@code safekit status} reports while the command log cannot be written. */
    default List<Problem> problems() {
        return List.of();
    }

    /** The last lines of a module's log, oldest first. */
    List<LogEntry> log(String module, int count, boolean verbose);

    /** The lines of a module's log after this one, oldest first, 1000 at most. */
    List<LogEntry> logAfter(String module, long id, boolean verbose);

    /** The id of the last line in a module's log; 0 when there is none. */
    default long lastLine(String module) {
        List<LogEntry> last = log(module, 1, true);
        return last.isEmpty() ? 0 : last.getFirst().id();
    }

    /**
     * The lines that led to the last state of the module before a date.
     *
     * @param beforeMicros microseconds since 1970
     */
    ModuleLog.Transition transition(String module, long beforeMicros);

    /** The resources of a stopped module, the main ones first. */
    List<Resource> resources(String module);

    /** Sets a resource of a stopped module. */
    void setResource(String module, String name, String value, String by);

    /**
     * Writes a line into the log of a stopped module.
     *
     * @param event true for {@code printe}, false for {@code printi}
     */
    void print(String module, boolean event, String text);

    /**
     * A resource.
     *
     * @param date printed as it is
     */
    record Resource(String name, String value, String date) {}
}
