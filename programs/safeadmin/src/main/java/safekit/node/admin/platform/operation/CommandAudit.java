package safekit.node.admin.platform.operation;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import safekit.api.Common;
import safekit.core.diagnostics.support.Redactor;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.store.CommandLog;

/** Writes the start, the author and the exit code of a command to the command log. Thread-safe. */
final class CommandAudit {
    private final Records records;

    /**
     * The process ids of the local commands that are running. A command such as {@code -E} runs its
     * steps as further commands with the same id, and these get no entries of their own.
     */
    private final Set<Long> running = ConcurrentHashMap.newKeySet();

    /** Web commands have no process, so numbers above all process ids pair their two lines. */
    private final AtomicLong webEntries = new AtomicLong(5_000_000);

    CommandAudit(Records records) {
        this.records = records;
    }

    /** Runs the command between its two lines in the log, and returns its exit code. */
    int run(Call call, IntSupplier command) {
        long pid = call.caller().isWebUser() ? webEntries.incrementAndGet() : call.get(Common.PID);
        boolean remote = call.author().contains("@");
        boolean tracked = !remote && pid != 0;
        if (tracked && !running.add(pid)) {
            return command.getAsInt();
        }
        String text =
                call.has(Common.COMMAND_LINE)
                        ? Redactor.maskSettings(call.get(Common.COMMAND_LINE))
                        : call.operation().name();
        String author = remote ? call.author() : call.caller().user();
        var origin = new CommandLog.Origin(call.caller().user(), call.operation().name());
        records.commandStarted(
                origin, call.arguments().moduleName(), pid, text + " (" + author + ")");
        int code = 1;
        try {
            code = command.getAsInt();
            return code;
        } finally {
            if (tracked) {
                running.remove(pid);
            }
            // The step that rolls a refused command back succeeds, but the command has failed.
            records.commandEnded(origin, pid, call.has(Common.ROLLBACK) ? Math.max(1, code) : code);
        }
    }
}
